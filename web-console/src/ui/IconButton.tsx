import type { Icon } from '@tabler/icons-react';

interface IconButtonProps {
  icon: Icon;
  name: string;
  disabled?: boolean;
  onClick?: () => void;
}

/** A button that shows only an icon, and its name as a tooltip. */
export function IconButton({ icon: Picture, name, ...rest }: IconButtonProps) {
  return (
    <button type="button" className="button icon" title={name} {...rest}>
      <Picture size={16} aria-hidden />
      <span className="hidden-text">{name}</span>
    </button>
  );
}

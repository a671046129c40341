import type { ButtonHTMLAttributes } from 'react';
import { type Right, useMissingRight } from '../api/right';

interface ActionProps extends Omit<ButtonHTMLAttributes<HTMLButtonElement>, 'type' | 'className'> {
  needs: Right;
  primary?: boolean;
  danger?: boolean;
}

/** Button for something that needs a right. Without it, the button stays focusable and says what is missing. */
export function Action({ needs, primary, danger, onClick, ...rest }: ActionProps) {
  const missing = useMissingRight(needs);
  return (
    <button
      {...rest}
      type="button"
      className={`button${primary ? ' primary' : ''}${danger ? ' danger' : ''}`}
      aria-disabled={missing !== undefined}
      title={missing ? `Missing right: ${missing}` : rest.title}
      onClick={missing ? undefined : onClick}
    />
  );
}

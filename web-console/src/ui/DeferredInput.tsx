import { useState } from 'react';
import { Input } from './Field';

export interface DeferredInputProps {
  value?: string;
  change: (value: string | undefined) => void;
  label?: string;
  placeholder?: string;
  type?: string;
  step?: string;
  'data-filter'?: boolean;
}

/** Filters make the node scan its log, so the value is applied on Enter or blur, not with every keystroke. */
export function DeferredInput({ value = '', change, label, placeholder = label, ...rest }: DeferredInputProps) {
  const [text, setText] = useState(value);
  const [known, setKnown] = useState(value);
  if (known !== value) {
    setKnown(value);
    setText(value);
  }
  const set = () => text !== value && change(text || undefined);
  return (
    <Input
      aria-label={label}
      placeholder={placeholder}
      value={text}
      change={setText}
      onBlur={set}
      onKeyDown={({ key }) => key === 'Enter' && set()}
      {...rest}
    />
  );
}

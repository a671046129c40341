import {
  createContext,
  type InputHTMLAttributes,
  type ReactNode,
  type TextareaHTMLAttributes,
  useContext,
  useId,
} from 'react';

/** Connects an input to its label and hint. */
export const FieldIds = createContext<{ id?: string; 'aria-describedby'?: string; 'aria-invalid'?: boolean }>({});

interface FieldProps {
  label: string;
  hint?: ReactNode;
  /** Why the input is invalid. Replaces the hint. */
  error?: string;
  children: ReactNode;
}

export function Field({ label, hint, error, children }: FieldProps) {
  const id = useId();
  const hintId = `${id}hint`;
  return (
    <div className="field">
      <label htmlFor={id}>{label}</label>
      <FieldIds
        value={{ id, 'aria-describedby': hint || error ? hintId : undefined, 'aria-invalid': error ? true : undefined }}
      >
        {children}
      </FieldIds>
      {error ? (
        <p id={hintId} className="invalid" role="alert">
          {error}
        </p>
      ) : (
        hint && <small id={hintId}>{hint}</small>
      )}
    </div>
  );
}

type InputProps = Omit<InputHTMLAttributes<HTMLInputElement>, 'onChange' | 'value'> & {
  value: string;
  change: (value: string) => void;
};

export function Input({ value, change, ...rest }: InputProps) {
  return (
    <input
      className="input"
      autoComplete="off"
      spellCheck={false}
      {...useContext(FieldIds)}
      value={value}
      onChange={(event) => change(event.target.value)}
      {...rest}
    />
  );
}

type ListFilterProps = Pick<InputProps, 'value' | 'change'> & { label?: string; hint?: string };

/** The search box above a list, which the key `/` focuses. */
export function ListFilter({ label = 'Filter by name', hint = label, ...rest }: ListFilterProps) {
  return (
    <div className="filter">
      <Input data-filter type="search" aria-label={label} placeholder={`${hint}  /`} {...rest} />
    </div>
  );
}

type TextAreaProps = Omit<TextareaHTMLAttributes<HTMLTextAreaElement>, 'onChange' | 'value'> & {
  value: string;
  change: (value: string) => void;
};

export function TextArea({ value, change, ...rest }: TextAreaProps) {
  return (
    <textarea
      className="input"
      spellCheck={false}
      {...useContext(FieldIds)}
      value={value}
      onChange={(event) => change(event.target.value)}
      {...rest}
    />
  );
}

interface CheckboxProps {
  checked: boolean;
  change: (checked: boolean) => void;
  children: ReactNode;
}

export function Checkbox({ checked, change, children }: CheckboxProps) {
  return (
    <label className="check">
      <input type="checkbox" checked={checked} onChange={(event) => change(event.target.checked)} />
      {children}
    </label>
  );
}

interface ChoiceProps<T extends string> {
  label: string;
  value: T;
  options: readonly (readonly [value: T, name: string])[];
  change: (value: T) => void;
}

/** Group of buttons to select one of a few options. */
export function Choice<T extends string>({ label, value, options, change }: ChoiceProps<T>) {
  return (
    <div className="choice" role="group" aria-label={label}>
      {options.map(([option, name]) => (
        <button key={option} type="button" aria-pressed={option === value} onClick={() => change(option)}>
          {name}
        </button>
      ))}
    </div>
  );
}

export function Select<T extends string>({ label, value, options, change }: ChoiceProps<T>) {
  return (
    <select
      {...useContext(FieldIds)}
      className="input"
      aria-label={label}
      value={value}
      onChange={(event) => change(event.target.value as T)}
    >
      {options.map(([option, name]) => (
        <option key={option} value={option}>
          {name}
        </option>
      ))}
    </select>
  );
}

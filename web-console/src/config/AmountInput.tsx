import { Field, Input, Select } from '../ui/Field';
import { type Amount, storedValue, type Units } from './units';

interface AmountInputProps {
  label: string;
  hint?: string;
  units: Units;
  amount: Amount;
  change: (amount: Amount) => void;
}

/** A duration or size: a number and its unit. */
export function AmountInput({ label, hint, units, amount, change }: AmountInputProps) {
  const isValid = amount.number === '' || storedValue(units, amount) !== undefined;
  return (
    <div className="pair">
      <Field
        label={label}
        hint={hint}
        error={isValid ? undefined : 'Enter a number such as 30 or 1.5, and choose its unit.'}
      >
        <Input inputMode="decimal" value={amount.number} change={(number) => change({ ...amount, number })} />
      </Field>
      <Field label="Unit">
        <Select
          label={`Unit of ${label}`}
          value={amount.unit}
          options={units.map(([name]) => [name, name] as const)}
          change={(unit) => change({ ...amount, unit })}
        />
      </Field>
    </div>
  );
}

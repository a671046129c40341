import { type ReactNode, useState } from 'react';
import type { Call, Schema } from '../api/client';
import { Checkbox, Field, Input, Select } from '../ui/Field';
import { groupDigits, plural } from '../ui/numbers';
import { PlanDialog } from '../ui/PlanDialog';
import { AmountInput } from './AmountInput';
import { amountOf, formatConfigValue, storedValue, unitsOf } from './units';

type Effect = Schema['RetentionEffect'];

interface ConfigDialogProps {
  entry: Schema['ConfigEntry'];
  /** The source of values that are set here. */
  source: string;
  /** What the user types to confirm that records are deleted. */
  confirm: string;
  /** Values are strings, which keeps all digits. null restores the default. */
  call: (body: { configs: Record<string, string | null> }, dryRun?: true) => Call<Schema['ConfigPage']>;
  /** Shown with a new value that deletes records. */
  warning?: ReactNode;
  close: () => void;
  children?: ReactNode;
}

const booleans = [
  ['true', 'true'],
  ['false', 'false'],
] as const;

const deletes = (effect?: Effect) =>
  effect !== undefined && effect.expiredRecords + effect.compactedRecords + effect.unavailablePartitions > 0;

/** Changes one configuration, after showing the records that this deletes. */
export function ConfigDialog({ entry, source, confirm, call, warning, close, children }: ConfigDialogProps) {
  const units = /^-?\d+$/.test(entry.value) ? unitsOf(entry.unit) : undefined;
  const [amount, setAmount] = useState(units ? amountOf(units, entry.value) : { number: entry.value, unit: '' });
  const [resets, setResets] = useState(false);
  const value = resets && entry.source === source ? null : units ? storedValue(units, amount) : amount.number;
  const setText = (number: string) => setAmount({ ...amount, number });
  const shown = (text = '') => formatConfigValue(entry, text) || 'empty';
  return (
    <PlanDialog<Schema['ConfigPage']>
      title={entry.name}
      action="Save"
      confirm={confirm}
      isDestructive={({ effect }) => deletes(effect)}
      isIncomplete={value === undefined}
      close={close}
      call={(dryRun) => call({ configs: { [entry.name]: value === undefined ? '' : value } }, dryRun || undefined)}
      plan={({ effect }) => (
        <>
          <Plan
            effect={effect}
            change={value === entry.value ? '' : `From ${shown(entry.value)} to ${shown(value ?? entry.defaultValue)}.`}
          />
          {deletes(effect) && warning}
        </>
      )}
    >
      <p>
        {entry.documentation}
        {entry.validValues && <span className="quiet"> Allowed values: {entry.validValues}.</span>}
      </p>
      {value !== null &&
        (units ? (
          <AmountInput label="Value" units={units} amount={amount} change={setAmount} />
        ) : (
          <Field label="Value">
            {entry.type === 'boolean' ? (
              <Select label="Value" value={amount.number} options={booleans} change={setText} />
            ) : (
              <Input value={amount.number} change={setText} />
            )}
          </Field>
        ))}
      {entry.source === source && (
        <Checkbox checked={resets} change={setResets}>
          Use the default: {shown(entry.defaultValue)}
        </Checkbox>
      )}
      {children}
    </PlanDialog>
  );
}

function Plan({ effect, change }: { effect?: Effect; change: string }) {
  if (!effect || !deletes(effect)) {
    return (
      change && <div className="notice ok">{`${change}${effect?.topics ? ' No stored record expires now.' : ''}`}</div>
    );
  }
  const { topics, records, expiredRecords, compactedRecords, unavailablePartitions } = effect;
  return (
    <div className="notice down" role="status">
      <span>{change}</span>
      {expiredRecords > 0 && (
        <strong>
          Up to {groupDigits(expiredRecords)} of {plural(records, 'record')}
          {topics > 1 && ` in ${plural(topics, 'topic')}`} will be deleted.
        </strong>
      )}
      {compactedRecords > 0 && (
        <strong>Of {plural(compactedRecords, 'record')}, only the newest for each key will stay.</strong>
      )}
      {unavailablePartitions > 0 && (
        <strong>The records of {plural(unavailablePartitions, 'unavailable partition')} could not be counted.</strong>
      )}
    </div>
  );
}

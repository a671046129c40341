import { useState } from 'react';
import { api, type Call, type Schema } from '../api/client';
import { useApiMutation } from '../api/mutation';
import { Curl } from '../ui/Curl';
import { Dialog } from '../ui/Dialog';
import { Field, Input } from '../ui/Field';
import { ProblemNotice } from '../ui/Problem';

const numbers = [
  ['recordsPerSecond', 'Records per second', 1, 20_000, '500'],
  ['valueBytes', 'Value size (bytes)', 50, 100_000, '200'],
  ['keys', 'Number of keys', 0, 1_000_000, '100'],
  ['producers', 'Producers', 1, 10, '2'],
  ['consumers', 'Consumers', 0, 10, '2'],
  ['ttlSeconds', 'Duration (seconds)', 1, 3600, '600'],
] as const;

export function DemoDialog({ close }: { close: () => void }) {
  const [topic, setTopic] = useState('demo');
  const [values, setValues] = useState<Record<string, string>>(
    Object.fromEntries(numbers.map(([name, , , , usual]) => [name, usual])),
  );
  const mutation = useApiMutation<Schema['DemoLoad']>(close);
  const body = { topic, ...Object.fromEntries(numbers.map(([name]) => [name, Number(values[name])])) };
  const call: Call<Schema['DemoLoad']> = (fetch) => api.POST('/api/v1/demo', { body, fetch });
  return (
    <Dialog title="Start demo load" close={close} submit={() => mutation.mutate(call)}>
      <Field label="Topic" hint="Created if it does not exist">
        <Input value={topic} change={setTopic} required />
      </Field>
      <div className="pair">
        {numbers.map(([name, label, min, max]) => (
          <Field key={name} label={label}>
            <Input
              type="number"
              min={min}
              max={max}
              required
              value={values[name] ?? ''}
              change={(value) => setValues({ ...values, [name]: value })}
            />
          </Field>
        ))}
      </div>
      <Curl of={call} />
      <ProblemNotice error={mutation.error} />
      <footer>
        <button type="button" className="button" onClick={close}>
          Cancel
        </button>
        <button type="submit" className="button primary" disabled={mutation.isPending}>
          Start
        </button>
      </footer>
    </Dialog>
  );
}

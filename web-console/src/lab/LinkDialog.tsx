import { useState } from 'react';
import { api, type Call, type Schema } from '../api/client';
import { useApiMutation } from '../api/mutation';
import { Curl } from '../ui/Curl';
import { Dialog } from '../ui/Dialog';
import { Checkbox, Field, Input, Select } from '../ui/Field';
import { ProblemNotice } from '../ui/Problem';

interface LinkDialogProps {
  nodes: number[];
  from: number;
  close: () => void;
}

export function LinkDialog({ nodes, from: first, close }: LinkDialogProps) {
  const [from, setFrom] = useState(String(first));
  const [to, setTo] = useState(String(nodes.find((node) => node !== first) ?? first));
  const [seconds, setSeconds] = useState('20');
  const [delay, setDelay] = useState('');
  const [loss, setLoss] = useState('');
  const [bothWays, setBothWays] = useState(true);
  const mutation = useApiMutation<Schema['Lab']>(close);
  const options = nodes.map((node) => [String(node), `Node ${node}`] as const);
  const call: Call<Schema['Lab']> = (fetch) =>
    api.PUT('/api/v1/lab/links/{from}/{to}', {
      params: { path: { from: Number(from), to: Number(to) } },
      body: {
        ttlSeconds: Number(seconds),
        ...(delay && { delayMs: Number(delay) }),
        ...(loss && { lossPercent: Number(loss) }),
        ...(bothWays && { bothWays }),
      },
      fetch,
    });
  return (
    <Dialog title="Disrupt a link" close={close} submit={() => mutation.mutate(call)}>
      <p>Without a delay or loss, the link drops all messages.</p>
      <div className="pair">
        <Field label="From">
          <Select label="From" value={from} options={options} change={setFrom} />
        </Field>
        <Field label="To">
          <Select label="To" value={to} options={options} change={setTo} />
        </Field>
        <Field label="Delay (ms)">
          <Input type="number" min={1} max={60000} value={delay} change={setDelay} />
        </Field>
        <Field label="Loss (%)">
          <Input type="number" min={1} max={100} value={loss} change={setLoss} />
        </Field>
        <Field label="Duration (seconds)">
          <Input type="number" min={1} max={3600} value={seconds} change={setSeconds} />
        </Field>
      </div>
      <Checkbox checked={bothWays} change={setBothWays}>
        Both directions
      </Checkbox>
      <Curl of={call} />
      <ProblemNotice error={mutation.error} />
      <footer>
        <button type="button" className="button" onClick={close}>
          Cancel
        </button>
        <button type="submit" className="button primary" disabled={mutation.isPending || from === to}>
          Disrupt
        </button>
      </footer>
    </Dialog>
  );
}

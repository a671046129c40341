import { useState } from 'react';
import { api, type Call, type Schema } from '../api/client';
import { useApiMutation } from '../api/mutation';
import { useServingNode } from '../api/serving';
import { useFeed } from '../live/feed';
import { Curl } from '../ui/Curl';
import { Dialog } from '../ui/Dialog';
import { Field, Input } from '../ui/Field';
import { plural } from '../ui/numbers';
import { ProblemNotice } from '../ui/Problem';
import { type Verb, verbs } from './verbs';

interface FaultDialogProps {
  verb: Verb;
  node: number;
  close: () => void;
}

export function FaultDialog({ verb, node, close }: FaultDialogProps) {
  const { name, text, lasts } = verbs.find(({ id }) => id === verb) as (typeof verbs)[number];
  const title = `${name}${verb === 'flip-bit' ? ' on' : ''} node ${node}`;
  const [seconds, setSeconds] = useState('20');
  const [delay, setDelay] = useState('200');
  const serves = useServingNode()?.self === node;
  const mutation = useApiMutation<Schema['Lab']>(close);
  const sample = useFeed().metrics.at(-1);
  const leads = sample?.nodes.find((each) => each.node === node)?.leaders ?? 0;
  const body = lasts
    ? { ttlSeconds: Number(seconds), ...(verb === 'slow-disk' && { delayMs: Number(delay) }) }
    : undefined;
  const call: Call<Schema['Lab']> = (fetch) =>
    api.POST('/api/v1/lab/nodes/{node}/{verb}', { params: { path: { node, verb } }, body, fetch });
  return (
    <Dialog title={title} close={close} submit={() => mutation.mutate(call)}>
      <p>{text}</p>
      <p className="quiet">
        Node {node} leads {plural(leads, 'partition')}
        {sample?.controller === node && ' and is the active controller'}.
        {serves &&
          verb !== 'flip-bit' &&
          ' It serves this page, which switches to another node if this one stops responding.'}
      </p>
      {lasts && (
        <div className="pair">
          <Field label="Duration (seconds)">
            <Input type="number" min={1} max={3600} value={seconds} change={setSeconds} />
          </Field>
          {verb === 'slow-disk' && (
            <Field label="Delay per write (ms)">
              <Input type="number" min={1} max={10000} value={delay} change={setDelay} />
            </Field>
          )}
        </div>
      )}
      <Curl of={call} />
      <ProblemNotice error={mutation.error} />
      <footer>
        <button type="button" className="button" onClick={close}>
          Cancel
        </button>
        <button type="submit" className="button primary" disabled={mutation.isPending}>
          {mutation.isPending ? 'Waiting…' : title}
        </button>
      </footer>
    </Dialog>
  );
}

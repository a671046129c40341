import { useNavigate } from '@tanstack/react-router';
import { useState } from 'react';
import { api, type Call, type Schema } from '../api/client';
import { useApiMutation } from '../api/mutation';
import { TopicInput } from '../topics/TopicInput';
import { Curl } from '../ui/Curl';
import { Dialog } from '../ui/Dialog';
import { Checkbox, Field, Input, Select } from '../ui/Field';
import { ProblemNotice } from '../ui/Problem';
import { useQueues } from './useQueues';

const starts = [
  ['earliest', 'The oldest record'],
  ['latest', 'The next new record'],
] as const;

export function CreateQueue({ close }: { close: () => void }) {
  const navigate = useNavigate();
  const [queue, setQueue] = useState('');
  const [topic, setTopic] = useState('');
  const [attempts, setAttempts] = useState('5');
  const [start, setStart] = useState('earliest');
  const [isOrdered, setOrdered] = useState(false);
  const mutation = useApiMutation<Schema['QueueInfo']>(
    () => void navigate({ to: '/queues/$queue', params: { queue }, search: { state: 'ready' } }),
  );
  // Needed to reject duplicate names, because the create request would update an existing queue.
  const queues = useQueues(2_000);
  const exists = queues.data?.items.some(({ name }) => name === queue);
  const configs = {
    'share.delivery.count.limit': Number(attempts),
    'share.auto.offset.reset': start,
    'queue.order': isOrdered ? 'key' : 'none',
  };
  const call: Call<Schema['QueueInfo']> = (fetch) =>
    api.PUT('/api/v1/queues/{queue}', { params: { path: { queue } }, body: { topics: [topic], configs }, fetch });
  return (
    <Dialog title="Create queue" close={close} submit={() => mutation.mutate(call)}>
      <Field label="Name" error={exists && mutation.isIdle ? 'A queue with this name exists.' : undefined}>
        <Input required maxLength={249} value={queue} change={setQueue} />
      </Field>
      <Field label="Topic" hint="An existing topic, whose records are the jobs">
        <TopicInput value={topic} change={setTopic} />
      </Field>
      <div className="pair">
        <Field label="Start with">
          <Select label="Start with" value={start} options={starts} change={setStart} />
        </Field>
        <Field label="Attempts" hint="After these, a job is dead">
          <Input type="number" required min={1} value={attempts} change={setAttempts} />
        </Field>
      </div>
      <Checkbox checked={isOrdered} change={setOrdered}>
        Run jobs with the same key one after the other
      </Checkbox>
      <Curl of={call} />
      <ProblemNotice error={mutation.error ?? queues.error} />
      <footer>
        <button type="button" className="button" onClick={close}>
          Cancel
        </button>
        <button type="submit" className="button primary" disabled={mutation.isPending || exists !== false}>
          Create
        </button>
      </footer>
    </Dialog>
  );
}

import { useState } from 'react';
import { api, type Schema } from '../api/client';
import { useApiQuery } from '../api/query';
import { AsyncContent } from '../ui/AsyncContent';
import { Field, Input } from '../ui/Field';
import { plural } from '../ui/numbers';
import { Panel } from '../ui/Panel';
import { type Change, ChangeButtons, ChangeDialog } from './changes';

/** Looks up one record by its address. */
export function JobPanel({ of: queue }: { of: Schema['QueueInfo'] }) {
  const [text, setText] = useState('');
  const [, topic, partition, offset] = /^([^:]+):(\d{1,9}):(\d{1,15})$/.exec(text.trim()) ?? [];
  return (
    <Panel title="Find a record">
      <Field label="Topic, partition and offset">
        <Input placeholder={`${queue.topics[0] ?? 'topic'}:0:42`} value={text} change={setText} />
      </Field>
      {topic && (
        <Job key={text} queue={queue.name} at={{ topic, partition: Number(partition), offset: Number(offset) }} />
      )}
    </Panel>
  );
}

function Job({ queue, at }: { queue: string; at: Schema['RecordAddress'] }) {
  const [change, setChange] = useState<Change>();
  const params = { path: { queue, ...at } };
  const query = useApiQuery(
    ['queue job', params],
    (fetch) => api.GET('/api/v1/queues/{queue}/jobs/{topic}/{partition}/{offset}', { params, fetch }),
    { everyMs: 2_000 },
  );
  return (
    <AsyncContent of={query}>
      {({ state, deliveryCount, reason }) => (
        <div className="bar" style={{ marginTop: 12 }}>
          <p role="status">
            It is {state}
            {deliveryCount !== undefined && ` after ${plural(deliveryCount, 'attempt')}`}.
            {reason && ` Last failure: ${reason}`}
          </p>
          <ChangeButtons queue={queue} state={state} body={{ records: [at] }} begin={setChange} />
          {change && <ChangeDialog queue={queue} change={change} close={() => setChange(undefined)} />}
        </div>
      )}
    </AsyncContent>
  );
}

import { Link } from '@tanstack/react-router';
import { useState } from 'react';
import { api, type Schema } from '../api/client';
import { useApiQuery } from '../api/query';
import { asText } from '../messages/incoming';
import { AsyncContent, EmptyState } from '../ui/AsyncContent';
import { Choice, Input } from '../ui/Field';
import { clock, grouped } from '../ui/numbers';
import { Panel } from '../ui/Panel';
import { type Change, ChangeButtons, ChangeDialog } from './changes';

export const states = ['ready', 'locked', 'delayed', 'dying', 'dead'] as const;

type State = (typeof states)[number];
type QueueRecord = Schema['QueueRecord'];

interface RecordsPanelProps {
  of: Schema['QueueInfo'];
  state: State;
  setState: (state: State) => void;
}

const SHOWN = 50;
const timeTitles: Record<State, string> = { ready: 'Since', locked: 'Until', delayed: 'Due', dying: 'Since', dead: 'Since' };

/** Lists the first records in one state. Those that no worker has can be changed, one at a time or all that are selected. */
export function RecordsPanel({ of: queue, state, setState }: RecordsPanelProps) {
  const [change, setChange] = useState<Change>();
  const [text, setText] = useState('');
  const key = text || undefined;
  const path = { queue: queue.name };
  const query = useApiQuery(
    ['queue records', queue.name, state, key],
    asText((fetch) => api.GET('/api/v1/queues/{queue}/records', { params: { path, query: { state, key, limit: SHOWN, maxValueBytes: 80 } }, fetch })),
    { everyMs: 2_000 },
  );
  const count = (one: State) => `${queue.estimated && one === 'ready' ? 'about ' : ''}${grouped(queue[one])} ${one}`;
  const options = states.filter((one) => one !== 'dying' || queue.dying > 0).map((one) => [one, count(one)] as const);
  const actions = (
    <>
      <Input type="search" aria-label="Only this key" placeholder="Only this key" style={{ width: 160 }} value={text} change={setText} />
      {queue[state] > 0 && <ChangeButtons queue={queue.name} state={state} body={state === 'dead' && !key ? { all: true } : { state, key }} begin={setChange} />}
    </>
  );
  const action = ({ topic, partition, offset }: QueueRecord) => <ChangeButtons queue={queue.name} state={state} body={{ records: [{ topic, partition, offset }] }} begin={setChange} />;
  return (
    <Panel title="Records" aside={<Choice label="State" value={state} options={options} change={setState} />} actions={actions} bare>
      <AsyncContent of={query}>
        {({ records, nextPageToken }) => (
          <>
            {records.length > 0 && <Rows records={records} state={state} action={state === 'locked' ? undefined : action} />}
            {records.length === 0 && !nextPageToken && <EmptyState title={`No ${state} records`} />}
            {nextPageToken && (
              <div className="notice">
                There may be more. <code>jofka queue peek</code> searches all records.
              </div>
            )}
          </>
        )}
      </AsyncContent>
      {change && <ChangeDialog queue={queue.name} change={change} close={() => setChange(undefined)} />}
    </Panel>
  );
}

function Rows({ records, state, action }: { records: QueueRecord[]; state: State; action?: (record: QueueRecord) => React.ReactNode }) {
  return (
    <div className="scroll" tabIndex={0} style={{ maxHeight: 380 }}>
      <table className="grid">
        <thead>
          <tr>
            <th>Record</th>
            <th>Key</th>
            <th>Value</th>
            <th className="number">Deliveries</th>
            <th>Last failure</th>
            <th>{timeTitles[state]}</th>
            {action && <th>Action</th>}
          </tr>
        </thead>
        <tbody>
          {records.map((record) => (
            <tr key={`${record.topic} ${record.partition} ${record.offset}`}>
              <td>
                <Link to="/topics/$topic/messages" params={{ topic: record.topic }} search={{ partition: String(record.partition), from: String(record.offset) }}>
                  {record.topic}:{record.partition}:{record.offset}
                </Link>
              </td>
              <td>{record.keyBase64 ? 'binary' : `${record.key ?? ''}`}</td>
              <td>{record.unreadable ?? (record.valueError && `Not decoded: ${record.valueError}`) ?? (record.valueBase64 ? 'binary' : `${record.value}${record.valueTruncated ? '…' : ''}`)}</td>
              <td className="number">{record.deliveryCount}</td>
              <td>{record.reason}</td>
              <td>{clock(record.lockedUntil ?? record.deliverAt ?? record.since ?? 0)}</td>
              {action && <td>{action(record)}</td>}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

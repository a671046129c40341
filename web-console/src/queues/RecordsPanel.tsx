import { Link } from '@tanstack/react-router';
import { useState } from 'react';
import { api, type Schema } from '../api/client';
import { useApiQuery } from '../api/query';
import { asText } from '../messages/incoming';
import { Action } from '../ui/Action';
import { AsyncContent, EmptyState } from '../ui/AsyncContent';
import { Choice } from '../ui/Field';
import { clock, grouped, plural } from '../ui/numbers';
import { Panel } from '../ui/Panel';
import { PlanDialog } from '../ui/PlanDialog';

export const states = ['ready', 'locked', 'delayed', 'dying', 'dead'] as const;

type State = (typeof states)[number];
type QueueRecord = Schema['QueueRecord'];

interface Change {
  verb: 'redrive' | 'discard';
  body: Schema['DeadRecords'];
}

interface RecordsPanelProps {
  of: Schema['QueueInfo'];
  state: State;
  setState: (state: State) => void;
}

const SHOWN = 50;
const timeTitles: Record<State, string> = { ready: 'Since', locked: 'Until', delayed: 'Due', dying: 'Since', dead: 'Since' };

/** Lists the first records in one state. Dead ones can be redriven or discarded. */
export function RecordsPanel({ of: queue, state, setState }: RecordsPanelProps) {
  const [change, setChange] = useState<Change>();
  const path = { queue: queue.name };
  const query = useApiQuery(
    ['queue records', queue.name, state],
    asText((fetch) => api.GET('/api/v1/queues/{queue}/records', { params: { path, query: { state, limit: SHOWN, maxValueBytes: 80 } }, fetch })),
    { everyMs: 2_000 },
  );
  const needs = ['read', 'group', queue.name] as const;
  const options = states.filter((one) => one !== 'dying' || queue.dying > 0).map((one) => [one, `${grouped(queue[one])} ${one}`] as const);
  const actions = state === 'dead' && queue.dead > 0 && (
    <>
      <Action needs={needs} primary onClick={() => setChange({ verb: 'redrive', body: { all: true } })}>
        Redrive all…
      </Action>
      <Action needs={needs} danger onClick={() => setChange({ verb: 'discard', body: { all: true } })}>
        Discard all…
      </Action>
    </>
  );
  const redrive = ({ topic, partition, offset }: QueueRecord) => (
    <Action needs={needs} onClick={() => setChange({ verb: 'redrive', body: { records: [{ topic, partition, offset }] } })}>
      Redrive…
    </Action>
  );
  return (
    <Panel title="Records" aside={<Choice label="State" value={state} options={options} change={setState} />} actions={actions} bare>
      <AsyncContent of={query}>
        {({ records }) =>
          records.length === 0 ? <EmptyState title={`No ${state} records`} /> : <Rows records={records} state={state} action={state === 'dead' ? redrive : undefined} />
        }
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

function ChangeDialog({ queue, change: { verb, body }, close }: { queue: string; change: Change; close: () => void }) {
  const discards = verb === 'discard';
  return (
    <PlanDialog<Schema['RecordCount']>
      title={`${discards ? 'Discard' : 'Redrive'} dead records of ${queue}`}
      action={discards ? 'Discard' : 'Redrive'}
      confirm={discards ? queue : undefined}
      close={close}
      call={(dryRun) => (fetch) => api.POST(`/api/v1/queues/{queue}/${verb}`, { params: { path: { queue }, query: { dryRun: dryRun || undefined } }, body, fetch })}
      plan={({ records }) => (
        <div className={`notice${discards ? ' down' : ''}`}>
          {discards ? `The queue forgets ${plural(records, 'record')}. The topic keeps them.` : `Workers get ${plural(records, 'record')} again.`}
        </div>
      )}
    />
  );
}

import { Link } from '@tanstack/react-router';
import { useState } from 'react';
import { api, type Schema } from '../api/client';
import { useApiQuery } from '../api/query';
import { DataText } from '../messages/DataText';
import { asText, contentOf, keyOf } from '../messages/incoming';
import { useView } from '../messages/view';
import { AsyncContent, EmptyState } from '../ui/AsyncContent';
import { Choice, Input } from '../ui/Field';
import { LongName } from '../ui/LongName';
import { formatTime, groupDigits } from '../ui/numbers';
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
const address = ({ topic, partition, offset }: QueueRecord) => `${topic}:${partition}:${offset}`;
const timeTitles: Record<State, string> = {
  ready: 'Since',
  locked: 'Until',
  delayed: 'Due',
  dying: 'Since',
  dead: 'Since',
};

/** Lists the records in one state, page by page. Those that no worker has can be changed, one at a time or all that are selected. */
export function RecordsPanel({ of: queue, state, setState }: RecordsPanelProps) {
  const [change, setChange] = useState<Change>();
  const [text, setText] = useState('');
  const key = text || undefined;
  const path = { queue: queue.name };
  const list = JSON.stringify([queue.name, state, key]);
  const [paging, setPaging] = useState({ list, tokens: [] as string[] });
  const tokens = paging.list === list ? paging.tokens : [];
  const pageToken = tokens.at(-1);
  const query = useApiQuery(
    ['queue records', list, pageToken],
    asText((fetch) =>
      api.GET('/api/v1/queues/{queue}/records', {
        params: { path, query: { state, key, limit: SHOWN, pageToken, maxValueBytes: 200 } },
        fetch,
      }),
    ),
    { everyMs: 2_000 },
  );
  const count = (one: State) =>
    `${queue.estimated && one === 'ready' ? 'about ' : ''}${groupDigits(queue[one])} ${one}`;
  const options = states.filter((one) => one !== 'dying' || queue.dying > 0).map((one) => [one, count(one)] as const);
  const actions = (
    <>
      <Input
        type="search"
        aria-label="Only this key"
        placeholder="Only this key"
        style={{ width: 160 }}
        value={text}
        change={setText}
      />
      {queue[state] > 0 && (
        <ChangeButtons
          queue={queue.name}
          state={state}
          body={state === 'dead' && !key ? { all: true } : { state, key }}
          begin={setChange}
        />
      )}
    </>
  );
  const action = ({ topic, partition, offset }: QueueRecord) => (
    <ChangeButtons
      queue={queue.name}
      state={state}
      body={{ records: [{ topic, partition, offset }] }}
      begin={setChange}
    />
  );
  return (
    <Panel
      title="Records"
      aside={<Choice label="State" value={state} options={options} change={setState} />}
      actions={actions}
      bare
    >
      <AsyncContent of={query}>
        {({ records, nextPageToken }) => (
          <>
            {records.length > 0 && (
              <Rows records={records} state={state} action={state === 'locked' ? undefined : action} />
            )}
            {records.length === 0 && (
              <EmptyState
                title={nextPageToken || pageToken ? `No ${state} records on this page` : `No ${state} records`}
              />
            )}
            {(nextPageToken || pageToken) && (
              <footer className="bar foot-bar">
                <span className="quiet">Page {tokens.length + 1}</span>
                <button
                  type="button"
                  className="button push"
                  disabled={!pageToken}
                  onClick={() => setPaging({ list, tokens: tokens.slice(0, -1) })}
                >
                  Previous page
                </button>
                <button
                  type="button"
                  className="button"
                  disabled={!nextPageToken}
                  onClick={() => nextPageToken && setPaging({ list, tokens: [...tokens, nextPageToken] })}
                >
                  Next page
                </button>
              </footer>
            )}
          </>
        )}
      </AsyncContent>
      {change && <ChangeDialog queue={queue.name} change={change} close={() => setChange(undefined)} />}
    </Panel>
  );
}

function Rows({
  records,
  state,
  action,
}: {
  records: QueueRecord[];
  state: State;
  action?: (record: QueueRecord) => React.ReactNode;
}) {
  return (
    <div className="scroll" tabIndex={0} style={{ maxHeight: 380 }}>
      <table className="grid">
        <thead>
          <tr>
            <th>Record</th>
            <th>Key</th>
            <th>Value</th>
            <th className="number">Attempts</th>
            <th>Last failure</th>
            <th>{timeTitles[state]} (UTC)</th>
            {action && <th>Action</th>}
          </tr>
        </thead>
        <tbody>
          {records.map((record) => (
            <tr key={address(record)}>
              <td className="short">
                <Link
                  to="/topics/$topic/messages"
                  title={address(record)}
                  aria-label={address(record)}
                  params={{ topic: record.topic }}
                  search={{
                    partition: String(record.partition),
                    from: String(record.offset),
                    record: `${record.partition}:${record.offset}`,
                  }}
                >
                  <LongName name={address(record)} />
                </Link>
              </td>
              <Contents record={record} />
              <td className="number">{record.deliveryCount}</td>
              <td className="reason">{record.reason}</td>
              <td>{formatTime(record.lockedUntil ?? record.deliverAt ?? record.since ?? 0)}</td>
              {action && <td>{action(record)}</td>}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

function Contents({ record }: { record: QueueRecord }) {
  const [view] = useView(record.topic);
  const problem = record.unreadable ?? (record.valueError && `Not decoded: ${record.valueError}`);
  return (
    <>
      <td className="one-line short">
        <DataText data={keyOf(record)} decoder={view.key} absent="none" />
      </td>
      <td className="one-line short">{problem ?? <DataText data={contentOf(record)} decoder={view.value} />}</td>
    </>
  );
}

import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { useState } from 'react';
import type { Schema } from '../api/client';
import { DataText } from '../messages/DataText';
import { Highlighted, Sought } from '../messages/Highlighted';
import { contentOf, keyOf } from '../messages/incoming';
import { useView } from '../messages/view';
import { AsyncContent, EmptyState } from '../ui/AsyncContent';
import { DeferredInput } from '../ui/DeferredInput';
import { Choice } from '../ui/Field';
import { LongName } from '../ui/LongName';
import { formatTime, groupDigits, plural } from '../ui/numbers';
import { Panel } from '../ui/Panel';
import { Time } from '../ui/Time';
import { type Change, ChangeButtons, ChangeDialog } from './changes';
import { type QueueRecord, readJobs } from './jobPages';

export const states = ['ready', 'locked', 'delayed', 'dying', 'dead'] as const;

type State = (typeof states)[number];

interface RecordsPanelProps {
  of: Schema['QueueInfo'];
  state: State;
  setState: (state: State) => void;
}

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
  const [key, setKey] = useState<string>();
  const [reason, setReason] = useState<string>();
  const [sought = '', setSought] = useState<string>();
  const filters = { state, key, reason };
  const list = JSON.stringify([queue.name, filters, sought]);
  const [paging, setPaging] = useState({ list, tokens: [] as string[] });
  const tokens = paging.list === list ? paging.tokens : [];
  const pageToken = tokens.at(-1);
  const query = useQuery({
    queryKey: ['queue records', list, pageToken],
    queryFn: ({ signal }) => readJobs(queue.name, filters, sought, pageToken, signal),
    refetchInterval: sought ? false : 2_000,
  });
  const [selection, setSelection] = useState({ list, addresses: new Set<string>() });
  // Only listed records count, so that a change never includes one that the user cannot see.
  const selected =
    query.data?.records.filter((record) => selection.list === list && selection.addresses.has(address(record))) ?? [];
  const select = (records: QueueRecord[]) => setSelection({ list, addresses: new Set(records.map(address)) });
  const count = (one: State) =>
    `${queue.estimated && one === 'ready' ? 'about ' : ''}${groupDigits(queue[one])} ${one}`;
  const options = states.filter((one) => one !== 'dying' || queue.dying > 0).map((one) => [one, count(one)] as const);
  const isFiltered = Boolean(key || reason);
  const buttons = { queue: queue.name, state, begin: setChange };
  const actions =
    selected.length > 0 ? (
      <ChangeButtons
        {...buttons}
        scope={`${selected.length} selected`}
        body={{ records: selected.map(({ topic, partition, offset }) => ({ topic, partition, offset })) }}
      />
    ) : (
      // The node cannot repeat a search for a text, so its results are changed by selecting them.
      queue[state] > 0 &&
      !sought && (
        <ChangeButtons
          {...buttons}
          scope={isFiltered ? 'all matching' : 'all'}
          body={state === 'dead' && !isFiltered ? { all: true } : filters}
        />
      )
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
      <div className="bar job-filters">
        <DeferredInput
          data-filter
          type="search"
          label="Contains"
          placeholder="Search keys, values and failures  /"
          value={sought}
          change={setSought}
        />
        <DeferredInput
          type="search"
          label="Only this failure"
          placeholder="Failure contains"
          value={reason}
          change={setReason}
        />
        <DeferredInput type="search" label="Only this key" placeholder="Key equals" value={key} change={setKey} />
      </div>
      <AsyncContent of={query}>
        {({ records, nextPageToken, scanned, partial = 0 }) => (
          <>
            {scanned !== undefined && (
              <p className="job-filters quiet" role="status">
                Found {groupDigits(records.length)} in {plural(scanned, 'record')}.
                {nextPageToken && ' The next page continues the search.'}
                {partial > 0 &&
                  ` ${plural(partial, 'value is', 'values are')} binary or too long to be searched in full.`}
              </p>
            )}
            {records.length > 0 && (
              <Sought value={sought}>
                <Rows
                  records={records}
                  state={state}
                  selected={selected}
                  select={select}
                  filter={setReason}
                  action={state === 'locked' ? undefined : action}
                />
              </Sought>
            )}
            {records.length === 0 && (
              <EmptyState
                title={`No ${isFiltered || sought ? 'matching ' : ''}${state} records${nextPageToken || pageToken ? ' on this page' : ''}`}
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

interface RowsProps {
  records: QueueRecord[];
  state: State;
  selected: QueueRecord[];
  select: (records: QueueRecord[]) => void;
  filter: (reason: string) => void;
  action?: (record: QueueRecord) => React.ReactNode;
}

/** The longest reason that the node accepts as a filter. */
const MAX_REASON = 256;

function Rows({ records, state, selected, select, filter, action }: RowsProps) {
  const hasTopics = records.some(({ topic }) => topic !== records[0]?.topic);
  const box = (name: string, some: QueueRecord[]) => (
    <label className="select-box">
      <input
        type="checkbox"
        aria-label={name}
        checked={some.every((each) => selected.includes(each))}
        onChange={({ target }) =>
          select(target.checked ? [...selected, ...some] : selected.filter((each) => !some.includes(each)))
        }
      />
    </label>
  );
  return (
    <div className="scroll" tabIndex={0} style={{ maxHeight: 'max(380px, 100dvh - 330px)' }}>
      <table className="grid compact jobs">
        <thead>
          <tr>
            {action && (
              <th>
                {box('Select all listed records', records)}
                <span className="hidden-text">Selection</span>
              </th>
            )}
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
              {action && <td>{box(`Select record ${address(record)}`, [record])}</td>}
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
                  {hasTopics ? (
                    <LongName name={address(record)} />
                  ) : (
                    <>
                      <span className="hidden-text">{record.topic}:</span>
                      {record.partition}:{record.offset}
                    </>
                  )}
                </Link>
              </td>
              <Contents record={record} />
              <td className="number">{record.deliveryCount}</td>
              <td className="reason">
                {record.reason && (
                  <button
                    type="button"
                    className="text"
                    title="List only the records with this failure"
                    onClick={() => filter(record.reason?.slice(0, MAX_REASON) ?? '')}
                  >
                    <Highlighted text={record.reason} />
                  </button>
                )}
              </td>
              <td>
                <Time text={formatTime(record.lockedUntil ?? record.deliverAt ?? record.since ?? 0)} />
              </td>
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
        <DataText data={keyOf(record)} decoder={view.key} absent="none" isKey />
      </td>
      <td className="one-line short">{problem ?? <DataText data={contentOf(record)} decoder={view.value} />}</td>
    </>
  );
}

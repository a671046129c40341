import { getRouteApi, Link } from '@tanstack/react-router';
import { useState } from 'react';
import { api, type Schema } from '../api/client';
import { Action } from '../ui/Action';
import { EmptyState } from '../ui/AsyncContent';
import { Chart } from '../ui/Chart';
import type { Column } from '../ui/columns';
import { LongName } from '../ui/LongName';
import { duration, groupDigits, abbreviate, plural } from '../ui/numbers';
import { PlanDialog } from '../ui/PlanDialog';
import { Table } from '../ui/Table';
import { withCurrentLag } from './trend';

type PartitionLag = Schema['PartitionLag'];

const route = getRouteApi('/groups/$group');

interface LagPanelProps {
  lag: Schema['GroupLag'];
  /** When the lag was fetched, in milliseconds since 1970. */
  at: number;
  samples: readonly Schema['LagSample'][];
}

/** Maximum gap in the chart. The node takes a sample every 5 seconds. */
const MAX_GAP_SECONDS = 15;

/** Shows the current lag of each partition and the recent trend of the group. */
export function LagPanel({ lag, at, samples }: LagPanelProps) {
  const { times, lags } = withCurrentLag(samples, lag.lagRecords, at);
  // Scale the bars to at least 100 records, so that records in transit do not look like a backlog.
  const maxLag = Math.max(100, ...lag.partitions.map(({ lagRecords = 0 }) => lagRecords));
  const { sort } = route.useSearch();
  const navigate = route.useNavigate();
  const [left, setLeft] = useState<string>();
  const topics = [...new Set(lag.partitions.map(({ topic }) => topic))];
  return (
    <section className="panel" aria-label="Consumer lag">
      <header>
        <h2>Consumer lag</h2>
        {lag.unavailablePartitions !== undefined && <span className="quiet">at least</span>}
        <strong>{groupDigits(lag.lagRecords)}</strong>
        <span className="quiet">records, {duration(lag.lagSeconds * 1000)}</span>
      </header>
      {samples.length > 0 && (
        <div className="charts">
          <Chart
            title="Last 10 minutes"
            times={times}
            unit={abbreviate}
            height={110}
            knownSeconds={MAX_GAP_SECONDS}
            lines={[{ name: 'records', colour: '--follower', values: lags }]}
          />
        </div>
      )}
      {topics.length === 0 && <EmptyState title="No committed offsets" />}
      {topics.map((topic) => {
        const partitions = lag.partitions.filter((each) => each.topic === topic);
        return (
          <div key={topic} className="topic-lag">
            <header className="bar">
              <h3>
                <Link to="/topics/$topic/messages" params={{ topic }} title={topic} aria-label={topic}>
                  <LongName name={topic} />
                </Link>
              </h3>
              {partitions.every(({ member }) => member === undefined) && (
                <Action needs={['delete', 'group', lag.group]} onClick={() => setLeft(topic)}>
                  Delete offsets…<span className="hidden-text"> of {topic}</span>
                </Action>
              )}
            </header>
            <Table
              label={`Lag in ${topic}`}
              rows={partitions}
              columns={lagColumns(maxLag)}
              rowKey={({ partition }) => String(partition)}
              sort={sort}
              setSort={(next) => void navigate({ search: { sort: next }, replace: true, resetScroll: false })}
            />
          </div>
        );
      })}
      {left && <DeleteOffsets group={lag.group} topic={left} close={() => setLeft(undefined)} />}
    </section>
  );
}

function numberColumn(
  id: 'committedOffset' | 'endOffset' | 'lagRecords',
  title: string,
  absent: string,
): Column<PartitionLag> {
  return {
    id,
    title,
    width: 'minmax(76px, 1fr)',
    number: true,
    wideOnly: id !== 'lagRecords',
    order: (row) => row[id] ?? -1,
    cell: (row) => (row[id] === undefined ? absent : groupDigits(row[id])),
  };
}

const lagColumns = (maxLag: number): Column<PartitionLag>[] => [
  {
    id: 'partition',
    title: 'Partition',
    width: '92px',
    order: ({ partition }) => partition,
    cell: ({ topic, partition, committedOffset }) => (
      <Link
        to="/topics/$topic/messages"
        params={{ topic }}
        title="Show the records from the position of the group"
        search={{ partition: String(partition), from: String(committedOffset ?? 'earliest') }}
      >
        Partition {partition}
      </Link>
    ),
  },
  numberColumn('committedOffset', 'Committed', 'none'),
  numberColumn('endOffset', 'Log end', 'no leader'),
  numberColumn('lagRecords', 'Lag', ''),
  {
    id: 'lagSeconds',
    title: 'Oldest unread',
    width: 'minmax(100px, 1fr)',
    number: true,
    order: ({ lagSeconds = 0 }) => lagSeconds,
    cell: ({ lagSeconds }) => (lagSeconds ? duration(lagSeconds * 1000) : ''),
  },
  {
    id: 'bar',
    title: 'Lag as a bar',
    head: <span className="hidden-text">Lag as a bar</span>,
    width: '1.5fr',
    wideOnly: true,
    largeOnly: true,
    cell: ({ lagRecords = 0 }) => <div className="meter" style={{ width: `${(100 * lagRecords) / maxLag}%` }} />,
  },
  {
    id: 'member',
    title: 'Member',
    width: 'minmax(80px, 2.5fr)',
    wideOnly: true,
    order: ({ member = '' }) => member,
    cell: ({ member }) => (
      <span className="quiet" title={member}>
        <LongName name={member ?? 'none'} />
      </span>
    ),
  },
];

function DeleteOffsets({ group, topic, close }: { group: string; topic: string; close: () => void }) {
  return (
    <PlanDialog<Schema['GroupOffsetPage']>
      title={`Delete the offsets of ${group} in ${topic}`}
      action="Delete offsets"
      confirm={group}
      close={close}
      call={(dryRun) => (fetch) =>
        api.DELETE('/api/v1/groups/{group}/offsets', {
          params: { path: { group }, query: { topics: [topic], dryRun: dryRun || undefined } },
          fetch,
        })
      }
      plan={({ total }) => (
        <div className="notice down">
          <strong>{plural(total, 'committed offset')} will be deleted.</strong>
          <span>
            The topic no longer counts for the lag of the group, which starts over if it reads the topic again. No
            records are deleted.
          </span>
        </div>
      )}
    />
  );
}

import { Link } from '@tanstack/react-router';
import { api, type Schema } from '../api/client';
import { useApiQuery } from '../api/query';
import { useQueues } from '../queues/useQueues';
import { LongName } from '../ui/LongName';
import { bytes, groupDigits, plural, abbreviate } from '../ui/numbers';
import type { Column } from '../ui/columns';
import { Pill } from '../ui/Pill';
import { Unknown } from '../ui/Unknown';
import { WhileKnown } from './WhileKnown';

type Topic = Schema['Topic'];

/** Lag of the slowest consumer group or, without one, the queues that read the topic. */
function Lag({ topic: { name, figures = {} } }: { topic: Topic }) {
  const { groups, lagRecords, lagGroup } = figures;
  const queues = useQueues().data?.items.filter(({ topics }) => topics.includes(name));
  if (groups === 0) {
    if (!queues) {
      return <Unknown />;
    }
    return queues.length === 0 ? (
      <span className="quiet">no readers</span>
    ) : (
      <Link
        to="/topics/$topic/groups"
        params={{ topic: name }}
        title={queues.map((queue) => `${queue.name}: ${groupDigits(queue.ready)} ready`).join(', ')}
      >
        {plural(queues.length, 'queue')}
      </Link>
    );
  }
  return lagRecords === undefined ? (
    <Unknown />
  ) : (
    <span
      title={`${groupDigits(lagRecords)} records, group ${lagGroup}${groups === 1 ? '' : `, the slowest of ${groups}`}`}
    >
      {abbreviate(lagRecords)}
    </span>
  );
}

export const topicColumns: Column<Topic>[] = [
  {
    id: 'name',
    title: 'Name',
    width: 'minmax(110px, 1fr)',
    order: (topic) => topic.name,
    cell: (topic) => (
      <Link to="/topics/$topic" params={{ topic: topic.name }} title={topic.name} aria-label={topic.name}>
        <LongName name={topic.name} />
      </Link>
    ),
  },
  {
    id: 'health',
    title: 'Health',
    width: '100px',
    order: (topic) => -topic.offlinePartitions * 1e6 - topic.underReplicatedPartitions,
    cell: (topic) => <TopicHealth topic={topic} />,
  },
  {
    id: 'records',
    title: 'Records',
    width: '60px',
    number: true,
    wideOnly: true,
    order: ({ figures }) => figures?.records ?? -1,
    cell: ({ figures }) =>
      figures?.records === undefined ? (
        <Unknown />
      ) : (
        <span title={`${groupDigits(figures.records)} offsets in use`}>{abbreviate(figures.records)}</span>
      ),
  },
  {
    id: 'rate',
    title: 'Records/s',
    width: '74px',
    number: true,
    largeOnly: true,
    order: ({ figures }) => figures?.recordsPerSecond ?? -1,
    cell: ({ figures }) =>
      figures?.recordsPerSecond === undefined ? <Unknown /> : abbreviate(figures.recordsPerSecond),
  },
  {
    id: 'size',
    title: 'Size',
    width: '62px',
    number: true,
    largeOnly: true,
    order: ({ figures }) => figures?.sizeBytes ?? -1,
    cell: ({ figures }) =>
      figures?.sizeBytes === undefined ? (
        <Unknown />
      ) : (
        <span title={`${groupDigits(figures.sizeBytes)} bytes per replica`}>{bytes(figures.sizeBytes)}</span>
      ),
  },
  {
    id: 'lag',
    title: 'Lag',
    width: '72px',
    number: true,
    wideOnly: true,
    order: ({ figures }) => figures?.lagRecords ?? -1,
    cell: (topic) => <Lag topic={topic} />,
  },
  {
    id: 'partitions',
    title: 'Partitions',
    width: '72px',
    number: true,
    wideOnly: true,
    order: (topic) => topic.partitions,
    cell: (topic) => groupDigits(topic.partitions),
  },
  {
    id: 'replicas',
    title: 'Replicas',
    width: '64px',
    number: true,
    largeOnly: true,
    order: (topic) => topic.replicationFactor,
    cell: (topic) => topic.replicationFactor,
  },
];

/** Warns if the cluster could replicate the topic. */
function SingleReplica({ topic }: { topic: string }) {
  const nodes = useApiQuery(['nodes'], (fetch) => api.GET('/api/v1/nodes', { fetch }), { everyMs: false });
  return (nodes.data?.items.filter(({ roles }) => roles.includes('broker')).length ?? 0) > 1 ? (
    <Pill
      tone="warning"
      title={`The loss of one disk destroys records. Add replicas with: jofka topic replicate ${topic} 3`}
    >
      One replica
    </Pill>
  ) : (
    <Pill tone="ok">In sync</Pill>
  );
}

export function TopicHealth({ topic }: { topic: Topic }) {
  return (
    <WhileKnown>
      <RecordedHealth topic={topic} />
    </WhileKnown>
  );
}

function RecordedHealth({ topic }: { topic: Topic }) {
  if (topic.offlinePartitions > 0) {
    return <Pill tone="down">{topic.offlinePartitions} offline</Pill>;
  }
  if (topic.replicationFactor === 1) {
    return <SingleReplica topic={topic.name} />;
  }
  return topic.underReplicatedPartitions > 0 ? (
    <Pill tone="warning" title="Under-replicated partitions">
      {topic.underReplicatedPartitions} lagging
    </Pill>
  ) : (
    <Pill tone="ok">In sync</Pill>
  );
}

import { IconPencilPlus } from '@tabler/icons-react';
import { getRouteApi, Link, Outlet } from '@tanstack/react-router';
import { api, type Call, type Schema } from '../api/client';
import { useApiQuery } from '../api/query';
import { useMissingRight } from '../api/right';
import { formatConfigValue, isUnlimited } from '../config/units';
import { Action } from '../ui/Action';
import { AsyncContent } from '../ui/AsyncContent';
import { ShowRequest } from '../ui/Curl';
import { bytes, duration, plural } from '../ui/numbers';
import { WaitingReaders } from '../transactions/WaitingReaders';
import { TopicHealth } from './topicColumns';
import { useTopicFigures } from './useTopics';

const route = getRouteApi('/topics/$topic');

const tabs = [
  ['/topics/$topic/messages', 'Messages'],
  ['/topics/$topic/partitions', 'Partitions'],
  ['/topics/$topic/groups', 'Consumers'],
  ['/topics/$topic/schemas', 'Schemas'],
  ['/topics/$topic/settings', 'Settings'],
] as const;

export function TopicLayout() {
  const { topic } = route.useParams();
  const call: Call<Schema['Topic']> = (fetch) =>
    api.GET('/api/v1/topics/{topic}', { params: { path: { topic } }, fetch });
  const query = useApiQuery(['topic', topic], call);
  const mayNotWrite = useMissingRight(['write', 'topic', topic]) !== undefined;
  return (
    <div className="page fill topic">
      <div className="head">
        <h1>{topic}</h1>
        {query.data && <TopicHealth topic={query.data} />}
        <div className="push bar">
          <ShowRequest of={[call]} />
          {query.data &&
            (mayNotWrite ? (
              <Action needs={['write', 'topic', topic]} primary>
                Produce
              </Action>
            ) : (
              <Link
                className="button primary"
                to="/topics/$topic/messages"
                params={{ topic }}
                search={{ produce: 'yes' }}
              >
                <IconPencilPlus size={16} aria-hidden /> Produce
              </Link>
            ))}
        </div>
      </div>
      {query.data && <Facts of={query.data} />}
      <WaitingReaders topic={topic} />
      <div className="tab-row">
        <nav className="tabs" aria-label={`Views of ${topic}`}>
          {tabs.map(([to, name]) => (
            <Link key={to} to={to} params={{ topic }}>
              {name}
            </Link>
          ))}
        </nav>
      </div>
      <AsyncContent of={query}>{() => <Outlet />}</AsyncContent>
    </div>
  );
}

/** What the topic holds, and how long it keeps it. What the user may not read is left out. */
function Facts({ of: { name: topic, partitions, replicationFactor } }: { of: Schema['Topic'] }) {
  const { records, sizeBytes } = useTopicFigures(topic) ?? {};
  const configs = useApiQuery(
    ['topic', topic, 'configs'],
    (fetch) => api.GET('/api/v1/topics/{topic}/configs', { params: { path: { topic } }, fetch }),
    { everyMs: 30_000 },
  );
  const config = (name: string) => configs.data?.items.find((each) => each.name === name)?.value ?? '';
  const policy = config('cleanup.policy');
  const limits = ['retention.ms', 'retention.bytes']
    .flatMap((name) => configs.data?.items.filter((each) => each.name === name && !isUnlimited(name, each.value)) ?? [])
    .map((entry) => formatConfigValue(entry, entry.value));
  const newest = useApiQuery(
    ['topic', topic, 'newest'],
    (fetch) =>
      api.GET('/api/v1/topics/{topic}/offsets', { params: { path: { topic }, query: { at: 'maxTimestamp' } }, fetch }),
    { everyMs: 15_000 },
  );
  const isKnown = newest.data?.offsets.every(({ problem }) => !problem);
  const ageMs =
    newest.dataUpdatedAt - Math.max(...(newest.data?.offsets.map(({ timestampMs = -Infinity }) => timestampMs) ?? []));
  const age = ageMs < 60_000 ? 'less than a minute' : duration(ageMs - (ageMs % 60_000));
  return (
    <p className="topic-facts">
      <span>
        {plural(partitions, 'partition')} × {plural(replicationFactor, 'replica')}
      </span>
      {Boolean(records) && (
        <span>
          about {plural(records ?? 0, 'record')}
          {isKnown && Number.isFinite(ageMs) && ageMs > -60_000 && `, the newest ${age} old`}
        </span>
      )}
      {sizeBytes !== undefined && (
        <span>
          Size <b>{bytes(sizeBytes)}</b>
        </span>
      )}
      {policy.includes('delete') && (
        <span>
          Retention <b>{limits.join(' or ') || 'no limit'}</b>
          {config('retention.bytes') !== '-1' && ' per partition'}
        </span>
      )}
      {policy && (
        <span>
          Cleanup <b>{policy.replace(/, ?/, ' and ')}</b>
        </span>
      )}
    </p>
  );
}

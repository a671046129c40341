import { IconPencilPlus } from '@tabler/icons-react';
import { getRouteApi, Link, Outlet } from '@tanstack/react-router';
import { api, type Call, type Schema } from '../api/client';
import { useApiQuery } from '../api/query';
import { useMissingRight } from '../api/right';
import { Action } from '../ui/Action';
import { AsyncContent } from '../ui/AsyncContent';
import { ShowRequest } from '../ui/Curl';
import { duration, plural } from '../ui/numbers';
import { WaitingReaders } from '../transactions/WaitingReaders';
import { TopicHealth } from './topicColumns';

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
    <div className="page fill">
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
      <WaitingReaders topic={topic} />
      <div className="tab-row">
        <nav className="tabs" aria-label={`Views of ${topic}`}>
          {tabs.map(([to, name]) => (
            <Link key={to} to={to} params={{ topic }}>
              {name}
            </Link>
          ))}
        </nav>
        {query.data && (
          <span className="quiet">
            {plural(query.data.partitions, 'partition')} × {plural(query.data.replicationFactor, 'replica')}
            <Contents topic={topic} />
          </span>
        )}
      </div>
      <AsyncContent of={query}>{() => <Outlet />}</AsyncContent>
    </div>
  );
}

/** How many records the topic has, and the age of the newest. */
function Contents({ topic }: { topic: string }) {
  const listed = useApiQuery(['topic', topic, 'figures'], (fetch) =>
    api.GET('/api/v1/topics', { params: { query: { namePrefix: topic, limit: 1, figures: true } }, fetch }),
  );
  const newest = useApiQuery(
    ['topic', topic, 'newest'],
    (fetch) =>
      api.GET('/api/v1/topics/{topic}/offsets', { params: { path: { topic }, query: { at: 'maxTimestamp' } }, fetch }),
    { everyMs: 15_000 },
  );
  const records = listed.data?.items[0]?.figures?.records;
  const isKnown = newest.data?.offsets.every(({ problem }) => !problem);
  const ageMs =
    newest.dataUpdatedAt - Math.max(...(newest.data?.offsets.map(({ timestampMs = -Infinity }) => timestampMs) ?? []));
  if (!records) {
    return null;
  }
  const age = ageMs < 60_000 ? 'less than a minute' : duration(ageMs - (ageMs % 60_000));
  return `, about ${plural(records, 'record')}${isKnown && Number.isFinite(ageMs) && ageMs > -60_000 ? `, the newest ${age} old` : ''}`;
}

import { IconPencilPlus } from '@tabler/icons-react';
import { getRouteApi, Link, Outlet } from '@tanstack/react-router';
import { api, type Call, type Schema } from '../api/client';
import { useApiQuery } from '../api/query';
import { useMissing } from '../api/right';
import { Action } from '../ui/Action';
import { AsyncContent } from '../ui/AsyncContent';
import { ShowRequest } from '../ui/Curl';
import { plural } from '../ui/numbers';
import { WaitingReaders } from '../transactions/WaitingReaders';
import { TopicHealth } from './topicColumns';

const route = getRouteApi('/topics/$topic');

const tabs = [
  ['/topics/$topic/messages', 'Messages'],
  ['/topics/$topic/partitions', 'Partitions'],
  ['/topics/$topic/groups', 'Groups'],
  ['/topics/$topic/schemas', 'Schemas'],
  ['/topics/$topic/configuration', 'Configuration'],
  ['/topics/$topic/settings', 'Settings'],
] as const;

export function TopicLayout() {
  const { topic } = route.useParams();
  const call: Call<Schema['Topic']> = (fetch) => api.GET('/api/v1/topics/{topic}', { params: { path: { topic } }, fetch });
  const query = useApiQuery(['topic', topic], call);
  const mayNotWrite = useMissing(['write', 'topic', topic]) !== undefined;
  return (
    <div className="page fill">
      <div className="head">
        <h1>{topic}</h1>
        {query.data && (
          <>
            <TopicHealth topic={query.data} />
            <span className="quiet">
              {plural(query.data.partitions, 'partition')} × {plural(query.data.replicationFactor, 'replica')}
            </span>
          </>
        )}
        <div className="push bar">
          <ShowRequest of={[call]} />
          {query.data &&
            (mayNotWrite ? (
              <Action needs={['write', 'topic', topic]} primary>
                Produce
              </Action>
            ) : (
              <Link className="button primary" to="/topics/$topic/messages" params={{ topic }} search={{ produce: 'yes' }}>
                <IconPencilPlus size={16} aria-hidden /> Produce
              </Link>
            ))}
        </div>
      </div>
      <WaitingReaders topic={topic} />
      <nav className="tabs" aria-label={`Views of ${topic}`}>
        {tabs.map(([to, name]) => (
          <Link key={to} to={to} params={{ topic }}>
            {name}
          </Link>
        ))}
      </nav>
      <AsyncContent of={query}>{() => <Outlet />}</AsyncContent>
    </div>
  );
}

import { IconPlus } from '@tabler/icons-react';
import { getRouteApi } from '@tanstack/react-router';
import { api } from '../api/client';
import { AsyncContent, EmptyState } from '../ui/AsyncContent';
import { ShowRequest } from '../ui/Curl';
import { Checkbox, ListFilter } from '../ui/Field';
import { groupDigits, plural } from '../ui/numbers';
import { matches } from '../ui/filter';
import { Table } from '../ui/Table';
import { CreateTopic } from './CreateTopic';
import { topicColumns } from './topicColumns';
import { useTopics } from './useTopics';

const route = getRouteApi('/topics');

export function TopicsScreen() {
  const { q = '', sort = 'name', internal, create } = route.useSearch();
  const navigate = route.useNavigate();
  const change = (search: object) => void navigate({ search: (before) => ({ ...before, ...search }), replace: true });
  const query = useTopics();
  const creation = (
    <button type="button" className="button primary" onClick={() => change({ create: 'yes' })}>
      <IconPlus size={16} aria-hidden /> Create topic
    </button>
  );
  return (
    <div className="page fill">
      <div className="head">
        <h1>Topics</h1>
        {query.data && (
          <span className="quiet">
            {groupDigits(query.data.total - (internal ? 0 : query.data.items.filter((topic) => topic.internal).length))}
          </span>
        )}
        <div className="push bar">
          <ShowRequest of={[(fetch) => api.GET('/api/v1/topics', { params: { query: { figures: true } }, fetch })]} />
          {creation}
        </div>
      </div>
      <div className="bar">
        <ListFilter value={q} change={(text) => change({ q: text })} />
        <Checkbox checked={internal === 'yes'} change={(on) => change({ internal: on ? 'yes' : undefined })}>
          Internal topics
        </Checkbox>
      </div>
      <section className="panel fill" aria-label="List of topics">
        <AsyncContent of={query}>
          {({ items }) => {
            const rows = items.filter((topic) => (internal || !topic.internal) && matches(topic.name, q));
            return (
              <Table
                label={`Topics, ${plural(rows.length, 'row')}`}
                rows={rows}
                columns={topicColumns}
                rowKey={(topic) => topic.name}
                sort={sort}
                setSort={(by) => change({ sort: by })}
                open={(topic) => void navigate({ to: '/topics/$topic', params: { topic: topic.name } })}
                empty={
                  q ? (
                    <EmptyState title={`No topics match “${q}”`} />
                  ) : (
                    <EmptyState title="No topics yet" action={creation}>
                      Producers write records to topics, and consumers read them.
                    </EmptyState>
                  )
                }
              />
            );
          }}
        </AsyncContent>
      </section>
      {create && <CreateTopic close={() => change({ create: undefined })} />}
    </div>
  );
}

import { useQuery } from '@tanstack/react-query';
import { getRouteApi } from '@tanstack/react-router';
import { api } from '../api/client';
import { allPages, PAGE } from '../api/pages';
import { AsyncContent, EmptyState } from '../ui/AsyncContent';
import { ShowRequest } from '../ui/Curl';
import { Input } from '../ui/Field';
import { grouped, plural } from '../ui/numbers';
import { Table } from '../ui/Table';
import { queueColumns } from './queueColumns';

const route = getRouteApi('/queues');

export function QueuesScreen() {
  const { q = '', sort = 'name' } = route.useSearch();
  const navigate = route.useNavigate();
  const change = (search: object) => void navigate({ search: (before) => ({ ...before, ...search }), replace: true });
  const query = useQuery({
    queryKey: ['queues'],
    refetchInterval: 2_000,
    queryFn: () => allPages((pageToken) => (fetch) => api.GET('/api/v1/queues', { params: { query: { limit: PAGE, pageToken } }, fetch })),
  });
  const empty = q ? (
    <EmptyState title={`No queues match “${q}”`} />
  ) : (
    <EmptyState title="No queues yet">
      Workers of a queue take single records of a topic and acknowledge each one. Create one with <code>jofka queue create QUEUE TOPIC</code>.
    </EmptyState>
  );
  return (
    <div className="page fill">
      <div className="head">
        <h1>Queues</h1>
        {query.data && <span className="quiet">{grouped(query.data.total)}</span>}
        <div className="push bar">
          <ShowRequest of={[(fetch) => api.GET('/api/v1/queues', { fetch })]} />
        </div>
      </div>
      <div className="filter">
        <Input data-filter type="search" aria-label="Filter by name" placeholder="Filter by name  /" value={q} change={(text) => change({ q: text })} />
      </div>
      <section className="panel fill" aria-label="List of queues">
        <AsyncContent of={query}>
          {({ items }) => {
            const rows = items.filter(({ name }) => name.toLowerCase().includes(q.toLowerCase()));
            return (
              <Table
                label={`Queues, ${plural(rows.length, 'row')}`}
                rows={rows}
                columns={queueColumns}
                rowKey={({ name }) => name}
                sort={sort}
                setSort={(by) => change({ sort: by })}
                open={({ name }) => void navigate({ to: '/queues/$queue', params: { queue: name } })}
                empty={empty}
              />
            );
          }}
        </AsyncContent>
      </section>
    </div>
  );
}

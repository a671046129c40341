import { IconPlus } from '@tabler/icons-react';
import { getRouteApi } from '@tanstack/react-router';
import { api } from '../api/client';
import { AsyncContent, EmptyState } from '../ui/AsyncContent';
import { ShowRequest } from '../ui/Curl';
import { ListFilter } from '../ui/Field';
import { groupDigits, plural } from '../ui/numbers';
import { matches } from '../ui/filter';
import { Table } from '../ui/Table';
import { CreateQueue } from './CreateQueue';
import { queueColumns } from './queueColumns';
import { useQueues } from './useQueues';

const route = getRouteApi('/queues');

export function QueuesScreen() {
  const { q = '', sort = 'name', create } = route.useSearch();
  const navigate = route.useNavigate();
  const change = (search: object) => void navigate({ search: (before) => ({ ...before, ...search }), replace: true });
  const query = useQueues(2_000);
  const creation = (
    <button type="button" className="button primary" onClick={() => change({ create: 'yes' })}>
      <IconPlus size={16} aria-hidden /> Create queue
    </button>
  );
  const empty = q ? (
    <EmptyState title={`No queues match “${q}”`} />
  ) : (
    <EmptyState title="No queues yet" action={creation}>
      Workers of a queue take single records of a topic and acknowledge each one.
    </EmptyState>
  );
  return (
    <div className="page fill">
      <div className="head">
        <h1>Queues</h1>
        {query.data && <span className="quiet">{groupDigits(query.data.total)}</span>}
        <div className="push bar">
          <ShowRequest of={[(fetch) => api.GET('/api/v1/queues', { fetch })]} />
          {creation}
        </div>
      </div>
      <ListFilter value={q} change={(text) => change({ q: text })} />
      <section className="panel fill" aria-label="List of queues">
        <AsyncContent of={query}>
          {({ items }) => {
            const rows = items.filter(({ name }) => matches(name, q));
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
      {create && <CreateQueue close={() => change({ create: undefined })} />}
    </div>
  );
}

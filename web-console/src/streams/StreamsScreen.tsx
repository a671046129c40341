import { useQuery } from '@tanstack/react-query';
import { getRouteApi } from '@tanstack/react-router';
import { api } from '../api/client';
import { allPages, PAGE_SIZE } from '../api/pages';
import { AsyncContent, EmptyState } from '../ui/AsyncContent';
import { ShowRequest } from '../ui/Curl';
import { ListFilter } from '../ui/Field';
import { groupDigits, plural } from '../ui/numbers';
import { matches } from '../ui/filter';
import { Table } from '../ui/Table';
import { streamsColumns } from './streamsColumns';

const route = getRouteApi('/streams');

export function StreamsScreen() {
  const { q = '', sort = 'application' } = route.useSearch();
  const navigate = route.useNavigate();
  const change = (search: object) => void navigate({ search: (before) => ({ ...before, ...search }), replace: true });
  const query = useQuery({
    queryKey: ['streams'],
    refetchInterval: 2_000,
    queryFn: () =>
      allPages(
        (pageToken) => (fetch) =>
          api.GET('/api/v1/streams', { params: { query: { limit: PAGE_SIZE, pageToken } }, fetch }),
      ),
  });
  return (
    <div className="page fill">
      <div className="head">
        <h1>Streams</h1>
        {query.data && <span className="quiet">{groupDigits(query.data.total)}</span>}
        <div className="push bar">
          <ShowRequest of={[(fetch) => api.GET('/api/v1/streams', { fetch })]} />
        </div>
      </div>
      <ListFilter value={q} change={(text) => change({ q: text })} />
      <section className="panel fill" aria-label="List of applications">
        <AsyncContent of={query}>
          {({ items }) => {
            const rows = items.filter(({ application }) => matches(application, q));
            return (
              <Table
                label={`Applications, ${plural(rows.length, 'row')}`}
                rows={rows}
                columns={streamsColumns}
                rowKey={({ application }) => application}
                sort={sort}
                setSort={(by) => change({ sort: by })}
                open={({ application }) => void navigate({ to: '/streams/$application', params: { application } })}
                empty={
                  q ? (
                    <EmptyState title={`No applications match “${q}”`} />
                  ) : (
                    <EmptyState title="No application runs">
                      Programs that use the Java library jofka-streams appear here while they run, with their topology,
                      tasks and tables.
                    </EmptyState>
                  )
                }
              />
            );
          }}
        </AsyncContent>
      </section>
    </div>
  );
}

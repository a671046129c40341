import { getRouteApi } from '@tanstack/react-router';
import { api } from '../api/client';
import { AsyncContent, EmptyState } from '../ui/AsyncContent';
import { ShowRequest } from '../ui/Curl';
import { ListFilter } from '../ui/Field';
import { groupDigits, plural } from '../ui/numbers';
import { matches } from '../ui/filter';
import { Table } from '../ui/Table';
import { groupColumns } from './groupColumns';
import { useGroups } from './useGroups';

const route = getRouteApi('/groups');

export function GroupsScreen() {
  const { q = '', sort = 'name' } = route.useSearch();
  const navigate = route.useNavigate();
  const change = (search: object) => void navigate({ search: (before) => ({ ...before, ...search }), replace: true });
  const query = useGroups(3_000);
  return (
    <div className="page fill">
      <div className="head">
        <h1>Groups</h1>
        {query.data && <span className="quiet">{groupDigits(query.data.total)}</span>}
        <div className="push bar">
          <ShowRequest of={[(fetch) => api.GET('/api/v1/groups', { params: { query: { figures: true } }, fetch })]} />
        </div>
      </div>
      <ListFilter value={q} change={(text) => change({ q: text })} />
      <section className="panel fill" aria-label="List of groups">
        <AsyncContent of={query}>
          {({ items }) => {
            const rows = items.filter(({ name }) => matches(name, q));
            return (
              <Table
                label={`Groups, ${plural(rows.length, 'row')}`}
                rows={rows}
                columns={groupColumns}
                rowKey={({ name }) => name}
                sort={sort}
                setSort={(by) => change({ sort: by })}
                open={({ name }) => void navigate({ to: '/groups/$group', params: { group: name } })}
                empty={
                  q ? (
                    <EmptyState title={`No groups match “${q}”`} />
                  ) : (
                    <EmptyState title="No groups yet">
                      Consumers in a group share the partitions of their topics. Start the demo load on the home page to
                      create a group.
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

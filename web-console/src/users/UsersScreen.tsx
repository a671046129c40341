import { useQuery } from '@tanstack/react-query';
import { getRouteApi, Link } from '@tanstack/react-router';
import { useState } from 'react';
import { api, type Schema } from '../api/client';
import { useApiMutation } from '../api/mutation';
import { allPages, PAGE_SIZE } from '../api/pages';
import { Action } from '../ui/Action';
import { AsyncContent, EmptyState } from '../ui/AsyncContent';
import type { Column } from '../ui/columns';
import { Curl, ShowRequest } from '../ui/Curl';
import { Dialog } from '../ui/Dialog';
import { ListFilter } from '../ui/Field';
import { groupDigits, plural } from '../ui/numbers';
import { ProblemNotice } from '../ui/Problem';
import { matches } from '../ui/filter';
import { Table } from '../ui/Table';
import { PasswordDialog } from './PasswordDialog';

type User = Schema['User'];

const route = getRouteApi('/users');

export function UsersScreen() {
  const { q = '', sort = 'name' } = route.useSearch();
  const navigate = route.useNavigate();
  const change = (search: object) => void navigate({ search: (before) => ({ ...before, ...search }), replace: true });
  const [open, setOpen] = useState<{ what: 'create' } | { what: 'password' | 'delete'; user: string }>();
  const close = () => setOpen(undefined);
  const query = useQuery({
    queryKey: ['users'],
    queryFn: () =>
      allPages(
        (pageToken) => (fetch) =>
          api.GET('/api/v1/users', { params: { query: { limit: PAGE_SIZE, pageToken } }, fetch }),
      ),
  });
  const columns: Column<User>[] = [
    {
      id: 'name',
      title: 'Name',
      width: 'minmax(90px, 2fr)',
      order: ({ name }) => name,
      cell: ({ name }) => <span title={name}>{name}</span>,
    },
    {
      id: 'mechanisms',
      title: 'SASL mechanisms',
      width: 'minmax(0, 3fr)',
      wideOnly: true,
      cell: ({ mechanisms }) => <span className="quiet">{mechanisms.join(', ')}</span>,
    },
    {
      id: 'access',
      title: 'Access',
      width: '54px',
      cell: ({ name }) => (
        <Link to="/access" search={{ q: `User:${name}` }} aria-label={`ACLs of ${name}`}>
          ACLs
        </Link>
      ),
    },
    {
      id: 'actions',
      title: 'Actions',
      width: '190px',
      cell: ({ name: user }) => (
        <div className="bar tight">
          <Action
            needs={['alter', 'cluster']}
            aria-label={`New password for ${user}`}
            onClick={() => setOpen({ what: 'password', user })}
          >
            New password
          </Action>
          <Action
            needs={['alter', 'cluster']}
            danger
            aria-label={`Delete ${user}`}
            onClick={() => setOpen({ what: 'delete', user })}
          >
            Delete
          </Action>
        </div>
      ),
    },
  ];
  return (
    <div className="page fill">
      <div className="head">
        <h1>Users</h1>
        {query.data && <span className="quiet">{groupDigits(query.data.total)}</span>}
        <div className="push bar">
          <ShowRequest of={[(fetch) => api.GET('/api/v1/users', { fetch })]} />
          <Action needs={['alter', 'cluster']} primary onClick={() => setOpen({ what: 'create' })}>
            Create user
          </Action>
        </div>
      </div>
      <ListFilter value={q} change={(text) => change({ q: text })} />
      <section className="panel fill" aria-label="List of users">
        <AsyncContent of={query}>
          {({ items }) => {
            const rows = items.filter(({ name }) => matches(name, q));
            return (
              <Table
                label={`Users, ${plural(rows.length, 'row')}`}
                rows={rows}
                columns={columns}
                rowKey={({ name }) => name}
                sort={sort}
                setSort={(by) => change({ sort: by })}
                empty={
                  q ? (
                    <EmptyState title={`No users match “${q}”`} />
                  ) : (
                    <EmptyState title="No users yet">
                      Users log in to the console, to the REST API and with Kafka clients.
                    </EmptyState>
                  )
                }
              />
            );
          }}
        </AsyncContent>
      </section>
      {open?.what === 'create' && <PasswordDialog users={query.data?.items.map(({ name }) => name)} close={close} />}
      {open?.what === 'password' && <PasswordDialog user={open.user} close={close} />}
      {open?.what === 'delete' && <DeleteDialog user={open.user} close={close} />}
    </div>
  );
}

function DeleteDialog({ user, close }: { user: string; close: () => void }) {
  const mutation = useApiMutation<unknown>(close);
  const call = (fetch?: (request: Request) => Promise<Response>) =>
    api.DELETE('/api/v1/users/{user}', { params: { path: { user } }, fetch });
  return (
    <Dialog title={`Delete ${user}`} close={close} submit={() => mutation.mutate(call)}>
      <p>
        All connections and sessions of this user end immediately. The ACLs stay, and would apply to a new user with
        this name.
      </p>
      <Curl of={call} />
      <ProblemNotice error={mutation.error} />
      <footer>
        <button type="button" className="button" onClick={close}>
          Cancel
        </button>
        <button type="submit" className="button danger" disabled={mutation.isPending}>
          Delete user
        </button>
      </footer>
    </Dialog>
  );
}

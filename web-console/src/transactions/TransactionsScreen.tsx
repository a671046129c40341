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
import { transactionColumns } from './transactionColumns';

const route = getRouteApi('/transactions');

export function TransactionsScreen() {
  const { q = '', sort = '-open' } = route.useSearch();
  const navigate = route.useNavigate();
  const change = (search: object) => void navigate({ search: (before) => ({ ...before, ...search }), replace: true });
  const query = useQuery({
    queryKey: ['transactions'],
    refetchInterval: 2_000,
    queryFn: () =>
      allPages(
        (pageToken) => (fetch) =>
          api.GET('/api/v1/transactions', { params: { query: { limit: PAGE_SIZE, pageToken } }, fetch }),
      ),
  });
  return (
    <div className="page fill">
      <div className="head">
        <h1>Transactions</h1>
        {query.data && <span className="quiet">{groupDigits(query.data.total)}</span>}
        <div className="push bar">
          <ShowRequest of={[(fetch) => api.GET('/api/v1/transactions', { fetch })]} />
        </div>
      </div>
      <ListFilter label="Filter by id" value={q} change={(text) => change({ q: text })} />
      <section className="panel fill" aria-label="List of transactions">
        <AsyncContent of={query}>
          {({ items }) => {
            const rows = items.filter(({ transaction }) => matches(transaction, q));
            return (
              <Table
                label={`Transactions, ${plural(rows.length, 'row')}`}
                rows={rows}
                columns={transactionColumns}
                rowKey={({ transaction }) => transaction}
                sort={sort}
                setSort={(by) => change({ sort: by })}
                open={({ transaction }) => void navigate({ to: '/transactions/$transaction', params: { transaction } })}
                empty={
                  q ? (
                    <EmptyState title={`No transactional ids match “${q}”`} />
                  ) : (
                    <EmptyState title="No transactions yet">
                      Producers with a transactional id write to several topics all or nothing. Readers of committed
                      records wait for open transactions.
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

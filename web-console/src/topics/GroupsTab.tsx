import { useQuery } from '@tanstack/react-query';
import { getRouteApi, Link } from '@tanstack/react-router';
import { api, run } from '../api/client';
import { queueColumns } from '../queues/queueColumns';
import { useQueues } from '../queues/useQueues';
import { Table } from '../ui/Table';
import { AsyncContent, EmptyState } from '../ui/AsyncContent';
import { duration, grouped, plural } from '../ui/numbers';

const route = getRouteApi('/topics/$topic/groups');

/** Maximum number of groups to show. Each one needs a request for its lag. */
const MOST = 100;

export function GroupsTab() {
  const { topic } = route.useParams();
  const query = useQuery({
    queryKey: ['readers', topic],
    refetchInterval: 5_000,
    queryFn: async () => {
      const groups = await run((fetch) => api.GET('/api/v1/groups', { params: { query: { limit: MOST } }, fetch }));
      const lags = await Promise.all(
        groups.items.map(({ name }) =>
          run((fetch) => api.GET('/api/v1/groups/{group}/lag', { params: { path: { group: name } }, fetch })),
        ),
      );
      return {
        beyond: groups.total - groups.items.length,
        readers: lags
          .map(({ group, partitions }) => ({
            group,
            partitions: partitions.filter((partition) => partition.topic === topic),
          }))
          .filter(({ partitions }) => partitions.length > 0),
      };
    },
  });
  const queues = useQueues(5_000).data?.items.filter(({ topics }) => topics.includes(topic)) ?? [];
  return (
    <>
      <section className="panel" aria-label={`Groups that read ${topic}`}>
        <AsyncContent of={query}>
          {({ readers, beyond }) => (
            <>
              {readers.length === 0 && (
                <EmptyState title="No consumer groups">
                  Groups that read this topic appear here with their lag.
                </EmptyState>
              )}
              {readers.length > 0 && (
                <div className="scroll" tabIndex={0}>
                  <table className="grid">
                    <thead>
                      <tr>
                        <th>Group</th>
                        <th className="number">Lag</th>
                        <th className="number">Lag (time)</th>
                        <th className="number">Partitions</th>
                      </tr>
                    </thead>
                    <tbody>
                      {readers.map(({ group, partitions }) => (
                        <tr key={group}>
                          <td>
                            <Link to="/groups/$group" params={{ group }}>
                              {group}
                            </Link>
                          </td>
                          <td className="number">
                            {grouped(partitions.reduce((sum, { lagRecords }) => sum + (lagRecords ?? 0), 0))}
                          </td>
                          <td className="number">
                            {duration(1000 * Math.max(...partitions.map(({ lagSeconds }) => lagSeconds ?? 0)))}
                          </td>
                          <td className="number">{partitions.length}</td>
                        </tr>
                      ))}
                    </tbody>
                  </table>
                </div>
              )}
              {beyond > 0 && <p className="notice">Not checked: {plural(beyond, 'more group')} in the cluster.</p>}
            </>
          )}
        </AsyncContent>
      </section>
      {queues.length > 0 && (
        <section className="panel fill" aria-label={`Queues that read ${topic}`}>
          <Table label="Queues" rows={queues} columns={queueColumns} rowKey={({ name }) => name} />
        </section>
      )}
    </>
  );
}

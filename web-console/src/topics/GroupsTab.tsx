import { getRouteApi, Link } from '@tanstack/react-router';
import { queueColumns } from '../queues/queueColumns';
import { useQueues } from '../queues/useQueues';
import { Table } from '../ui/Table';
import { AsyncContent, EmptyState } from '../ui/AsyncContent';
import { duration, groupDigits, plural } from '../ui/numbers';
import { useReaders } from './useReaders';

const route = getRouteApi('/topics/$topic/groups');

export function GroupsTab() {
  const { topic } = route.useParams();
  const query = useReaders(topic);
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
                            {groupDigits(partitions.reduce((sum, { lagRecords }) => sum + (lagRecords ?? 0), 0))}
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

import { getRouteApi } from '@tanstack/react-router';
import { useState } from 'react';
import { api, type Schema } from '../api/client';
import { allPages, PAGE_SIZE } from '../api/pages';
import { useQuery } from '@tanstack/react-query';
import { AsyncContent } from '../ui/AsyncContent';
import { Table } from '../ui/Table';
import { useBlockingTransactions, waitingPartitions } from '../transactions/waiting';
import { ElectDialog } from './ElectDialog';
import { partitionColumns } from './partitionColumns';

const route = getRouteApi('/topics/$topic/partitions');

export function PartitionsTab() {
  const { topic } = route.useParams();
  const [elect, setElect] = useState<Schema['Partition']>();
  const [sort, setSort] = useState('partition');
  const waiting = waitingPartitions(topic, useBlockingTransactions(topic));
  const query = useQuery({
    queryKey: ['partitions', topic],
    refetchInterval: 2_000,
    queryFn: () =>
      allPages(
        (pageToken) => (fetch) =>
          api.GET('/api/v1/topics/{topic}/partitions', {
            params: { path: { topic }, query: { limit: PAGE_SIZE, pageToken } },
            fetch,
          }),
      ),
  });
  return (
    <section className="panel fill" aria-label={`Partitions of ${topic}`}>
      <AsyncContent of={query}>
        {({ items }) => (
          <Table
            label="Partitions"
            rows={items}
            columns={partitionColumns(
              setElect,
              waiting,
              items.some(({ remoteBytes }) => remoteBytes !== undefined),
            )}
            rowKey={({ partition }) => String(partition)}
            sort={sort}
            setSort={setSort}
          />
        )}
      </AsyncContent>
      {elect && <ElectDialog partition={elect} close={() => setElect(undefined)} />}
    </section>
  );
}

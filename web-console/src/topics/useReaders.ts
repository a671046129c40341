import { useQuery } from '@tanstack/react-query';
import { api, run } from '../api/client';

/** Each group needs a request for its lag. */
export const MAX_GROUPS = 100;

/** The groups that read a topic, with their lag in its partitions, and the number of groups that were not asked. */
export const useReaders = (topic: string) =>
  useQuery({
    queryKey: ['readers', topic],
    refetchInterval: 5_000,
    queryFn: async () => {
      const groups = await run((fetch) =>
        api.GET('/api/v1/groups', { params: { query: { limit: MAX_GROUPS } }, fetch }),
      );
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

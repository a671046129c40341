import { useQuery } from '@tanstack/react-query';
import { api } from '../api/client';
import { allPages, PAGE_SIZE } from '../api/pages';

export function useQueues(everyMs = 10_000) {
  return useQuery({
    queryKey: ['queues'],
    refetchInterval: everyMs,
    // Each row of a list of topics uses this.
    staleTime: everyMs,
    queryFn: () =>
      allPages(
        (pageToken) => (fetch) =>
          api.GET('/api/v1/queues', { params: { query: { limit: PAGE_SIZE, pageToken } }, fetch }),
      ),
  });
}

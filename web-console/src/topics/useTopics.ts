import { useQuery } from '@tanstack/react-query';
import { allPages, PAGE_SIZE } from '../api/pages';
import { api } from '../api/client';

/** Fetches all topics. Large lists take hundreds of kilobytes, so they are refreshed less often. */
export function useTopics() {
  return useQuery({
    queryKey: ['topics'],
    refetchInterval: (query) => ((query.state.data?.total ?? 0) > 1_000 ? 30_000 : 5_000),
    queryFn: () =>
      allPages(
        (pageToken) => (fetch) =>
          api.GET('/api/v1/topics', { params: { query: { limit: PAGE_SIZE, pageToken, figures: true } }, fetch }),
      ),
  });
}

import { useQuery } from '@tanstack/react-query';
import { allPages, PAGE_SIZE } from '../api/pages';
import { api } from '../api/client';
import { useApiQuery } from '../api/query';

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

/** Only lists have figures. A topic comes first among the names that start with its own. */
export const useTopicFigures = (topic: string) =>
  useApiQuery(['topic', topic, 'figures'], (fetch) =>
    api.GET('/api/v1/topics', { params: { query: { namePrefix: topic, limit: 1, figures: true } }, fetch }),
  ).data?.items.find(({ name }) => name === topic)?.figures;

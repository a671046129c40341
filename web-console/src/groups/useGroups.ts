import { useQuery } from '@tanstack/react-query';
import { api } from '../api/client';
import { allPages, PAGE_SIZE } from '../api/pages';

export function useGroups(everyMs = 10_000) {
  return useQuery({
    queryKey: ['groups'],
    refetchInterval: everyMs,
    queryFn: () =>
      allPages(
        (pageToken) => (fetch) =>
          api.GET('/api/v1/groups', { params: { query: { limit: PAGE_SIZE, pageToken, figures: true } }, fetch }),
      ),
  });
}

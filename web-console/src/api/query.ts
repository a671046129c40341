import { keepPreviousData, type QueryKey, useQuery } from '@tanstack/react-query';
import { type Call, run } from './client';

interface QueryOptions {
  /** Refetch interval while the page is visible. Defaults to 5 s. */
  everyMs?: number | false;
  enabled?: boolean;
  /** How long a component that appears uses earlier data without asking again. */
  staleMs?: number;
  /** Keep the previous data while the key changes, for example while the user edits a filter. */
  keep?: boolean;
}

/** Fetches data and refreshes it regularly. Keeps the last data if the node stops responding. */
export function useApiQuery<T>(key: QueryKey, call: Call<T>, options: QueryOptions = {}) {
  return useQuery({
    queryKey: key,
    queryFn: () => run(call),
    refetchInterval: options.everyMs ?? 5_000,
    ...(options.staleMs && { staleTime: options.staleMs }),
    enabled: options.enabled ?? true,
    placeholderData: options.keep ? keepPreviousData : undefined,
  });
}

export type ApiQuery<T> = Pick<
  ReturnType<typeof useApiQuery<T>>,
  'data' | 'error' | 'isPending' | 'isFetching' | 'refetch' | 'dataUpdatedAt'
>;

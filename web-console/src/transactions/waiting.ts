import { useQuery } from '@tanstack/react-query';
import { api, run, type Schema } from '../api/client';

/** Readers hardly notice shorter transactions. */
const MIN_OPEN_MS = 10_000;
const MAX_TRANSACTIONS = 20;

/** Transactions that have been open for long: readers of committed records wait for them. */
export function useLongTransactions(enabled = true): Schema['Transaction'][] {
  const { data } = useQuery({
    queryKey: ['waiting'],
    enabled,
    refetchInterval: 5_000,
    queryFn: async () => {
      const query = { olderThanMs: MIN_OPEN_MS, limit: MAX_TRANSACTIONS };
      const { items } = await run((fetch) => api.GET('/api/v1/transactions', { params: { query }, fetch }));
      const described = await Promise.allSettled(
        items.map(({ transaction }) =>
          run((fetch) => api.GET('/api/v1/transactions/{transaction}', { params: { path: { transaction } }, fetch })),
        ),
      );
      return described
        .flatMap((one) => (one.status === 'fulfilled' ? [one.value] : []))
        .filter(({ startedAt }) => startedAt !== undefined);
    },
  });
  return data ?? [];
}

/** Those with records in this topic. */
export const useBlockingTransactions = (topic: string) =>
  useLongTransactions().filter(({ partitions = [] }) => partitions.some((one) => one.topic === topic));

/** The partitions of the topic whose readers wait. */
export const waitingPartitions = (topic: string, transactions: Schema['Transaction'][]) =>
  new Set(
    transactions.flatMap(({ partitions = [] }) =>
      partitions.filter((one) => one.topic === topic).flatMap((one) => one.partitions),
    ),
  );

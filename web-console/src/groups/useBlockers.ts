import { useQueries } from '@tanstack/react-query';
import { api, type Schema } from '../api/client';
import { allPages, PAGE_SIZE } from '../api/pages';
import { useLongTransactions, waitingPartitions } from '../transactions/waiting';
import { BEHIND_SECONDS, type Blocker } from './lagCause';

/** Each topic needs a request. */
const MAX_TOPICS = 5;

/** The partitions in which a group is behind because it has reached an open transaction. */
export function useBlockers(lag?: Schema['GroupLag']): Blocker[] {
  const behind = lag?.partitions.filter(({ lagSeconds = 0 }) => lagSeconds >= BEHIND_SECONDS) ?? [];
  const topics = [...new Set(behind.map(({ topic }) => topic))].slice(0, MAX_TOPICS);
  const described = useQueries({
    queries: topics.map((topic) => ({
      queryKey: ['topic', topic, 'stable offsets'],
      refetchInterval: 5_000,
      queryFn: () =>
        allPages(
          (pageToken) => (fetch) =>
            api.GET('/api/v1/topics/{topic}/partitions', {
              params: { path: { topic }, query: { limit: PAGE_SIZE, pageToken } },
              fetch,
            }),
        ),
    })),
  });
  const blocked = behind.filter(({ topic, partition, committedOffset = 0 }) => {
    const { highWatermark = 0, lastStableOffset = highWatermark } =
      described[topics.indexOf(topic)]?.data?.items.find((each) => each.partition === partition) ?? {};
    // The marker of the previous transaction may lie in between. A group beyond this offset reads uncommitted records.
    return lastStableOffset < highWatermark && [0, 1].includes(lastStableOffset - committedOffset);
  });
  const oldestFirst = useLongTransactions(blocked.length > 0).toSorted(
    (a, b) => Date.parse(a.startedAt ?? '') - Date.parse(b.startedAt ?? ''),
  );
  return blocked.map(({ topic, partition }) => ({
    topic,
    partition,
    transaction: oldestFirst.find((each) => waitingPartitions(topic, [each]).has(partition))?.transaction,
  }));
}

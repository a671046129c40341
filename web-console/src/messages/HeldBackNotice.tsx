import { useQuery } from '@tanstack/react-query';
import { useId } from 'react';
import { api } from '../api/client';
import { allPages, PAGE_SIZE } from '../api/pages';
import { plural } from '../ui/numbers';

/** The offsets that waited for open transactions when a read began. A new `read` asks again. */
export function useHeldBack(topic: string, partition?: number, read?: unknown): number {
  const { data } = useQuery({
    queryKey: ['held back', topic, useId(), read],
    queryFn: () =>
      allPages(
        (pageToken) => (fetch) =>
          api.GET('/api/v1/topics/{topic}/partitions', {
            params: { path: { topic }, query: { limit: PAGE_SIZE, pageToken } },
            fetch,
          }),
      ),
    staleTime: 'static',
    gcTime: 0,
  });
  return (data?.items ?? [])
    .filter((each) => partition === undefined || each.partition === partition)
    .reduce(
      (sum, { highWatermark = 0, lastStableOffset = highWatermark }) => sum + highWatermark - lastStableOffset,
      0,
    );
}

export function HeldBack({ offsets }: { offsets: number }) {
  return (
    offsets > 0 && (
      <div className="notice leader" role="status">
        The last {plural(offsets, 'offset')} of the topic cannot be read until an open transaction ends. Their records
        are not included.
      </div>
    )
  );
}

export const HeldBackNotice = ({ topic }: { topic: string }) => <HeldBack offsets={useHeldBack(topic)} />;

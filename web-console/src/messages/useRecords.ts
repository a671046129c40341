import { useInfiniteQuery, useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { readForward } from './forward';
import { readNewest } from './newest';
import { type Filters, filtered, type Place } from './place';
import { whileRepairing } from './unreadable';

/** Initial number of newest records to read: in total for all partitions, and per partition with a filter. */
const FIRST = 120;
const FIRST_FILTERED = 5_000;
const MOST = 1_000_000;

interface Wanted {
  topic: string;
  place: Place;
  partitions: number[];
  partition?: number;
  filters: Filters;
}

export function useNewest({ topic, place, partitions, partition, filters }: Wanted) {
  const searched = filtered(filters);
  const asked = partition === undefined ? partitions : [partition];
  const [reach, setReach] = useState(1);
  const first = searched ? FIRST_FILTERED : Math.max(10, Math.ceil(FIRST / Math.max(1, asked.length)));
  const window = Math.min(MOST, first * reach);
  const query = useQuery({
    queryKey: ['records', topic, 'newest', asked, window, filters],
    queryFn: () => readNewest(topic, asked, window, filters),
    enabled: place.kind === 'newest',
    placeholderData: (before) => before,
    refetchInterval: ({ state }) => whileRepairing(state.data?.unreadable),
  });
  return { query, further: () => setReach(reach * 5), window };
}

export function useForward({ topic, place, partition, filters }: Wanted) {
  return useInfiniteQuery({
    queryKey: ['records', topic, place, partition, filters],
    queryFn: ({ pageParam }) => readForward(topic, place, partition, filters, pageParam),
    initialPageParam: undefined as string | undefined,
    getNextPageParam: (last) => last.next,
    refetchInterval: ({ state }) => whileRepairing(state.data?.pages.at(-1)?.unreadable),
    enabled: place.kind !== 'newest' && place.kind !== 'live',
  });
}

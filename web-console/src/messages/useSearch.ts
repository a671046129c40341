import { useQuery } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import { append, type SearchResult, PAGE_SIZE, readPage, type Search } from './search';
import { whileRepairing } from './unreadable';

interface Run {
  search: Search;
  found: SearchResult;
  /** Pages are read until this many records are found. 0 after Stop or an error. */
  goal: number;
  error?: Error;
}

/** Reads page after page. Only the first is a query, so a refetch starts the search again instead of repeating every page. */
export function useSearch(search: Search) {
  const [later, setLater] = useState<{ first?: Run; run: Run }>();
  const latest = (first?: Run) => (later && later.first === first ? later.run : first);
  const query = useQuery<Run>({
    queryKey: ['records', search],
    queryFn: async () => ({ search, found: await readPage(search), goal: PAGE_SIZE }),
    refetchInterval: ({ state }) => whileRepairing(latest(state.data)?.found.unreadable),
    refetchOnWindowFocus: false,
    // Keep existing results after a new login instead of searching again.
    refetchOnReconnect: ({ state }) => state.data === undefined,
    structuralSharing: false,
    gcTime: 0,
  });
  const first = query.data;
  const run = latest(first);
  const running = run !== undefined && !run.found.atEnd && !run.found.stalled && run.found.records.length < run.goal;
  useEffect(() => {
    let current = true;
    if (running) {
      void readPage(run.search, run.found.next)
        .then(
          (page) => ({ found: append(run.found, page) }),
          (error: Error) => ({ error, goal: 0 }),
        )
        .then((change) => current && setLater({ first, run: { ...run, ...change } }));
    }
    return () => {
      current = false;
    };
  }, [first, run, running]);
  const aim = (goal: number) =>
    run && setLater({ first, run: { search, found: { ...run.found, stalled: false }, goal } });
  return {
    query: { ...query, data: run },
    running,
    /** Why a later page failed. */
    error: run?.error ?? null,
    stop: () => aim(0),
    resume: () => aim((run?.found.records.length ?? 0) + PAGE_SIZE),
  };
}

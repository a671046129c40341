import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { api, Failure, run } from '../api/client';
import { useApiQuery } from '../api/query';
import { useMissingRight } from '../api/right';
import { useGroups } from '../groups/useGroups';
import { useFeed, WATCH } from '../live/feed';
import { useQueues } from '../queues/useQueues';
import { plural } from '../ui/numbers';
import {
  type Finding,
  backupFindings,
  groupFindings,
  nodeFindings,
  queueFindings,
  rejectionFindings,
  resilienceFindings,
} from './findings';

const REFETCH_MS = 10_000;

/** Fetching the lag in seconds takes one request per group, so it is limited to the groups with the largest lag. */
const MAX_QUERIED_GROUPS = 40;

function useLags() {
  const groups = useGroups(REFETCH_MS);
  // The lag of a new group is not measured yet.
  const unread = (groups.data?.items ?? [])
    .filter(({ type, figures }) => type !== 'share' && figures?.lagRecords !== 0)
    .sort((a, b) => (b.figures?.lagRecords ?? 0) - (a.figures?.lagRecords ?? 0));
  const asked = unread.slice(0, MAX_QUERIED_GROUPS);
  const lags = useQuery({
    queryKey: ['lags', groups.dataUpdatedAt],
    enabled: groups.data !== undefined,
    placeholderData: keepPreviousData,
    gcTime: 0,
    queryFn: async () => {
      const answers = [];
      // One after the other, which leaves the browser's connections to the rest of the page.
      for (const { name, members } of asked) {
        const lag = await run((fetch) =>
          api.GET('/api/v1/groups/{group}/lag', { params: { path: { group: name } }, fetch }),
        ).catch(ignoreDeleted);
        answers.push(...(lag ? [{ ...lag, members }] : []));
      }
      return answers;
    },
  });
  return { data: lags.data, error: groups.error ?? lags.error, unasked: unread.length - asked.length };
}

function ignoreDeleted(error: unknown): undefined {
  if (!(error instanceof Failure && error.problem?.status === 404)) {
    throw error;
  }
}

/** What needs attention, most urgent first, and what could not be checked. */
export function useFindings() {
  const missing = useMissingRight(WATCH);
  const options = { everyMs: REFETCH_MS, enabled: !missing };
  const { metrics, events } = useFeed();
  const sample = metrics.at(-1);
  const lags = useLags();
  const queues = useQueues(REFETCH_MS);
  // Part of the query key, so that an outdated result is not shown after a node fails or recovers.
  const health = [sample?.nodes.map(({ answers, fenced }) => [answers, fenced]), Boolean(sample?.underReplicated)];
  const resilience = useApiQuery(['resilience', health], (fetch) => api.GET('/api/v1/resilience', { fetch }), options);
  const backups = useApiQuery(['backups'], (fetch) => api.GET('/api/v1/backups/status', { fetch }), options);
  const now = Date.now();
  const all = [
    ...(sample ? nodeFindings(sample) : []),
    ...queueFindings(queues.data?.items ?? []),
    ...groupFindings(lags.data ?? []),
    ...rejectionFindings(events, now),
    ...(resilience.data ? resilienceFindings(resilience.data) : []),
    ...(backups.data ? backupFindings(backups.data, now) : []),
  ];
  const sources = Object.entries({ groups: lags, queues, ...(!missing && { resilience, backups }) });
  const of = (wanted: Finding['level']) => all.filter(({ level }) => level === wanted);
  return {
    problems: [...of('urgent'), ...of('warning')],
    facts: of('fact'),
    isLoading: (!missing && !sample) || sources.some(([, { data, error }]) => !data && !error),
    unchecked: [
      ...(missing ? ['nodes, disks, rejected records and backups, for lack of a right'] : []),
      ...sources.flatMap(([name, { error }]) => (error ? [`${name} (${error.message})`] : [])),
      ...(lags.unasked > 0 ? [`${plural(lags.unasked, 'group')} with fewer unread records`] : []),
    ],
  };
}

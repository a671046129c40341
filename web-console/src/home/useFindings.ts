import { useQuery } from '@tanstack/react-query';
import { api } from '../api/client';
import { allPages, PAGE_SIZE } from '../api/pages';
import { useApiQuery } from '../api/query';
import { useMissingRight } from '../api/right';
import { useFeed, WATCH } from '../live/feed';
import { useQueues } from '../queues/useQueues';
import {
  type Finding,
  backupFindings,
  groupFindings,
  nodeFindings,
  queueFindings,
  rejectionFindings,
  resilienceFindings,
  uncheckedGroups,
} from './findings';

const REFETCH_MS = 10_000;

const MAX_NAMED_GROUPS = 3;

const useLags = () =>
  useQuery({
    queryKey: ['groups', 'lag'],
    refetchInterval: REFETCH_MS,
    queryFn: () =>
      allPages(
        (pageToken) => (fetch) =>
          api.GET('/api/v1/groups', { params: { query: { limit: PAGE_SIZE, pageToken, lag: true } }, fetch }),
      ),
  });

/** What needs attention, most urgent first, what is still loading, and what could not be checked. */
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
    ...groupFindings(lags.data?.items ?? []),
    ...rejectionFindings(events, now),
    ...(resilience.data ? resilienceFindings(resilience.data) : []),
    ...(backups.data ? backupFindings(backups.data, now) : []),
  ];
  const sources = Object.entries({ groups: lags, queues, ...(!missing && { resilience, backups }) });
  const unknown = uncheckedGroups(lags.data?.items ?? []).map(({ name }) => name);
  const others = unknown.length > MAX_NAMED_GROUPS ? ` and ${unknown.length - MAX_NAMED_GROUPS} more` : '';
  const of = (wanted: Finding['level']) => all.filter(({ level }) => level === wanted);
  return {
    problems: [...of('urgent'), ...of('warning')],
    facts: of('fact'),
    loading: [
      ...(!missing && !sample ? ['nodes'] : []),
      ...sources.flatMap(([name, { data, error }]) => (data || error ? [] : [name])),
    ],
    unchecked: [
      ...(missing ? ['nodes, disks, rejected records and backups, for lack of a right'] : []),
      ...sources.flatMap(([name, { error }]) => (error ? [`${name} (${error.message})`] : [])),
      ...(unknown.length > 0
        ? [`groups whose lag is unknown (${unknown.slice(0, MAX_NAMED_GROUPS).join(', ')}${others})`]
        : []),
    ],
  };
}

import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { api, Failure, run } from '../api/client';
import { useApiQuery } from '../api/query';
import { useMissing } from '../api/right';
import { useGroups } from '../groups/useGroups';
import { useFeed, WATCH } from '../live/feed';
import { useQueues } from '../queues/useQueues';
import { plural } from '../ui/numbers';
import { type Finding, ofBackups, ofGroups, ofNodes, ofQueues, ofRejections, ofResilience } from './findings';

const EVERY_MS = 10_000;

/** The age of a group's unread records takes a request, so only the groups with the most are asked. */
const MAX_ASKED_GROUPS = 40;

function useLags() {
  const groups = useGroups(EVERY_MS);
  // The lag of a new group is not measured yet.
  const unread = (groups.data?.items ?? [])
    .filter(({ type, figures }) => type !== 'share' && figures?.lagRecords !== 0)
    .sort((a, b) => (b.figures?.lagRecords ?? 0) - (a.figures?.lagRecords ?? 0));
  const asked = unread.slice(0, MAX_ASKED_GROUPS);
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
  const missing = useMissing(WATCH);
  const options = { everyMs: EVERY_MS, enabled: !missing };
  const { metrics, events } = useFeed();
  const sample = metrics.at(-1);
  const lags = useLags();
  const queues = useQueues(EVERY_MS);
  // An answer from before a node failed or came back must not stand beside that news.
  const health = [sample?.nodes.map(({ answers, fenced }) => [answers, fenced]), Boolean(sample?.underReplicated)];
  const resilience = useApiQuery(['resilience', health], (fetch) => api.GET('/api/v1/resilience', { fetch }), options);
  const backups = useApiQuery(['backups'], (fetch) => api.GET('/api/v1/backups/status', { fetch }), options);
  const now = Date.now();
  const all = [
    ...(sample ? ofNodes(sample) : []),
    ...ofQueues(queues.data?.items ?? []),
    ...ofGroups(lags.data ?? []),
    ...ofRejections(events, now),
    ...(resilience.data ? ofResilience(resilience.data) : []),
    ...(backups.data ? ofBackups(backups.data, now) : []),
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

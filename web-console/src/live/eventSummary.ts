import type { ClusterEvent } from './feed';

/** Partition changes within this time are combined. */
const MERGE_WINDOW_MS = 1_500;

/** Events that are left out, because the events that follow them say the same. */
const omitted = new Set(['lab.asked', 'lab.flipped']);

interface EventSummary {
  id: number;
  at: string;
  type: string;
  node: number;
  sentence: string;
  details?: ClusterEvent['details'];
}

/** Summarizes events. A node failure changes hundreds of partitions, which become one sentence. */
export function summarizeEvents(events: readonly ClusterEvent[]): EventSummary[] {
  const summaries: EventSummary[] = [];
  const open = new Map<string, { place: number; events: ClusterEvent[] }>();
  for (const event of events) {
    const kind = kindOf(event);
    if (!kind) {
      if (!omitted.has(event.type)) {
        summaries.push(event);
      }
      continue;
    }
    const run = open.get(kind);
    if (run && Date.parse(event.at) - Date.parse(run.events[0]?.at ?? '') <= MERGE_WINDOW_MS) {
      run.events.push(event);
    } else {
      open.set(kind, { place: summaries.push(event) - 1, events: [event] });
    }
    const { place, events: together } = open.get(kind) as { place: number; events: ClusterEvent[] };
    const first = together[0] as ClusterEvent;
    summaries[place] = together.length === 1 ? first : { ...first, sentence: summary(kind, together) };
  }
  return summaries;
}

function kindOf({ type, details }: ClusterEvent): string | undefined {
  if (type === 'partition.leader') {
    return type;
  }
  if (type !== 'partition.isr') {
    return undefined;
  }
  return size(details?.isr) < size(details?.before) ? 'fewer' : 'more';
}

/** Number of elements in a list that is formatted like [1, 2]. */
const size = (list: unknown) => String(list).match(/\d+/g)?.length ?? 0;

function summary(kind: string, events: ClusterEvent[]): string {
  if (kind !== 'partition.leader') {
    return `The ISR of ${events.length} partitions ${kind === 'fewer' ? 'shrank' : 'grew'}`;
  }
  const leaders = new Map<unknown, number>();
  for (const { details } of events) {
    leaders.set(details?.leader, (leaders.get(details?.leader) ?? 0) + 1);
  }
  return [...leaders]
    .map(([leader, led]) => {
      const partitions = led === 1 ? 'partition' : 'partitions';
      return leader === undefined || leader === -1
        ? `${led} ${partitions} offline`
        : `Node ${leader} leads ${led} more ${partitions}`;
    })
    .join('. ');
}

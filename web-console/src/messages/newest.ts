import { api, run, type Schema } from '../api/client';
import { type Filters, filterQuery } from './place';
import { damageOf, type Unreadable } from './unreadable';

export type LogRecord = Schema['LogRecord'];

/** Options for values in lists. The node truncates them, so that no record is too large for the browser. */
export const PREVIEW = { format: 'text', maxValueBytes: 2_048 } as const;

/** Number of partitions to read concurrently. Browsers allow only six connections to a node. */
const AT_ONCE = 4;
const PAGE = 1_000;

interface Newest {
  records: LogRecord[];
  /** Whether there are no older records. */
  complete: boolean;
  scanned: number;
  unreadable: Unreadable[];
}

/** Returns the matches among the last `window` records of each partition, newest first. */
export async function readNewest(topic: string, partitions: number[], window: number, filters: Filters): Promise<Newest> {
  const found: Newest = { records: [], complete: true, scanned: 0, unreadable: [] };
  const waiting = [...partitions];
  const reader = async () => {
    for (let partition = waiting.shift(); partition !== undefined; partition = waiting.shift()) {
      const end = await readEnd(topic, partition, window, filters);
      found.records.push(...end.records);
      found.complete &&= end.complete;
      found.scanned += end.scanned;
      found.unreadable.push(...end.unreadable);
    }
  };
  await Promise.all(Array.from({ length: AT_ONCE }, reader));
  found.records.sort(newestFirst);
  return found;
}

async function readEnd(topic: string, partition: number, window: number, filters: Filters): Promise<Newest> {
  const records: LogRecord[] = [];
  let from = `-${window}`;
  let first = -1;
  for (;;) {
    const page = await run((fetch) =>
      api.GET('/api/v1/topics/{topic}/partitions/{partition}/records', {
        params: {
          path: { topic, partition },
          query: { offset: from, maxRecords: PAGE, ...PREVIEW, ...filterQuery(filters) },
        },
        fetch,
      }),
    ).catch((error) => damageOf(partition, error));
    if (Array.isArray(page)) {
      return { records, complete: false, scanned: first < 0 ? 0 : Number(from) - first, unreadable: page };
    }
    first = first < 0 ? Math.max(page.logStartOffset, page.highWatermark - window) : first;
    records.push(...page.records);
    // A page also ends at a byte limit. The next one continues with newer records.
    if (page.nextOffset >= page.highWatermark || String(page.nextOffset) === from) {
      return { records, complete: first <= page.logStartOffset, scanned: page.highWatermark - first, unreadable: [] };
    }
    from = String(page.nextOffset);
  }
}

function newestFirst(a: LogRecord, b: LogRecord): number {
  return (b.timestampMs ?? 0) - (a.timestampMs ?? 0) || a.partition - b.partition || b.offset - a.offset;
}

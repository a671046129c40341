import { api, run } from '../api/client';
import { type LogRecord, PREVIEW } from './newest';
import { type Filters, filterQuery, type Place } from './place';
import { damageOf, type Unreadable } from './unreadable';

interface Slice {
  records: LogRecord[];
  /** Position of the next page. Undefined at the end of the log. */
  next?: string;
  unreadable?: Unreadable[];
}

const PAGE = 200;

/** Reads a page of records in log order, from one partition or all. */
export async function readForward(
  topic: string,
  place: Place,
  partition: number | undefined,
  filters: Filters,
  next?: string,
): Promise<Slice> {
  const query = { maxRecords: PAGE, ...PREVIEW, ...filterQuery(filters) };
  if (partition === undefined) {
    const from = place.kind === 'time' ? place.at : 'earliest';
    const page = await run((fetch) =>
      api.GET('/api/v1/topics/{topic}/records', {
        params: { path: { topic }, query: { ...query, ...(next ? { cursor: next } : { from }) } },
        fetch,
      }),
    );
    return { records: page.records, next: page.atEnd ? undefined : page.cursor, unreadable: page.unavailable };
  }
  const start = next
    ? { offset: next }
    : place.kind === 'time'
      ? { at: place.at }
      : { offset: place.kind === 'offset' ? place.offset : 'earliest' };
  const page = await run((fetch) =>
    api.GET('/api/v1/topics/{topic}/partitions/{partition}/records', {
      params: { path: { topic, partition }, query: { ...query, ...start } },
      fetch,
    }),
  ).catch((error) => damageOf(partition, error));
  if (Array.isArray(page)) {
    return { records: [], unreadable: page };
  }
  return { records: page.records, next: page.nextOffset < page.highWatermark ? String(page.nextOffset) : undefined };
}

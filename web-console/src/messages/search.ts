import { api, type Call, run, type Schema } from '../api/client';
import { asText, type LogRecord, PREVIEW } from './incoming';
import { type Filters, filterQuery, type Place } from './place';
import { damageOf, type Unreadable } from './unreadable';

/** A read of one partition or all, with or without filters. */
export interface Search {
  topic: string;
  place: Place;
  partition?: number;
  filters: Filters;
  /** Time bounds. `since` applies to a read that starts with the newest records. */
  since?: string;
  until?: string;
}

/** The result of one page, or of all pages so far. */
export interface Found {
  records: LogRecord[];
  progress: Schema['SearchProgress'];
  /** Position of the next page. */
  next?: string;
  atEnd: boolean;
  /** Whether the last page ended where it started. Asking again at once would not help. */
  stalled?: boolean;
  unreadable: Unreadable[];
}

export const PAGE = 200;

/** How long the node scans for one page. This sets how often the progress changes, and how soon a stopped search ends. */
const SCAN_MS = 500;

const NO_PROGRESS = { scanned: 0, remaining: 0, failed: 0 };

export function pageCall({ topic, place, partition, filters, since, until }: Search, next?: string): Call<Schema['TopicRecordPage'] | Schema['RecordPage']> {
  const newest = place.kind === 'newest';
  const time = newest ? since : place.kind === 'time' ? place.at : undefined;
  const query = { ...filterQuery(filters), order: newest ? ('newest' as const) : undefined, to: until, maxRecords: PAGE, timeoutMs: SCAN_MS, ...PREVIEW };
  if (partition === undefined) {
    const start = next ? { cursor: next } : { from: time };
    return (fetch) => api.GET('/api/v1/topics/{topic}/records', { params: { path: { topic }, query: { ...query, ...start } }, fetch });
  }
  const start = { offset: next ?? (place.kind === 'offset' ? place.offset : undefined), at: newest || !next ? time : undefined };
  return (fetch) => api.GET('/api/v1/topics/{topic}/partitions/{partition}/records', { params: { path: { topic, partition }, query: { ...query, ...start } }, fetch });
}

export async function readPage(search: Search, next?: string): Promise<Found> {
  const page = await run(asText(pageCall(search, next))).catch((error) => damageOf(search.partition, error));
  if (Array.isArray(page)) {
    return { records: [], progress: NO_PROGRESS, next, atEnd: false, unreadable: page };
  }
  const { records, progress = NO_PROGRESS } = page;
  return 'cursor' in page
    ? { records, progress, next: page.cursor, atEnd: page.atEnd, unreadable: page.unavailable ?? [] }
    : { records, progress, next: String(page.nextOffset), atEnd: page.atEnd ?? page.nextOffset >= page.highWatermark, unreadable: [] };
}

export function append(found: Found, page: Found): Found {
  return {
    ...page,
    records: page.records.length > 0 ? [...found.records, ...page.records] : found.records,
    stalled: page.next === found.next || (page.unreadable.length > 0 && page.records.length + page.progress.scanned === 0),
    progress: {
      scanned: found.progress.scanned + page.progress.scanned,
      remaining: page.progress.remaining,
      failed: found.progress.failed + page.progress.failed,
      firstFailure: found.progress.firstFailure ?? page.progress.firstFailure,
    },
  };
}

import { api, type Call, run, type Schema } from '../api/client';
import { asText, type LogRecord } from './incoming';
import { allOf, type Filters, filterQuery, type StartPosition } from './place';
import { damageOf, type Unreadable } from './unreadable';
import type { Preview } from './view';

/** A read of one partition or all, with or without filters. */
export interface Search {
  topic: string;
  place: StartPosition;
  partition?: number;
  filters: Filters;
  /** Time bounds. `since` applies to a read that starts with the newest records. */
  since?: string;
  until?: string;
  preview?: Preview;
}

/** The result of one page, or of all pages so far. */
export interface SearchResult {
  records: LogRecord[];
  progress: Schema['SearchProgress'];
  /** Position of the next page. */
  next?: string;
  atEnd: boolean;
  /** Whether the last page ended where it started. Asking again at once would not help. */
  stalled?: boolean;
  unreadable: Unreadable[];
}

export const PAGE_SIZE = 200;

/** How long the node scans for one page. This sets how often the progress changes, and how soon a stopped search ends. */
const SCAN_MS = 500;

const NO_PROGRESS = { scanned: 0, remaining: 0, failed: 0 };

export function pageCall(
  { topic, place, partition, filters, since, until, preview }: Search,
  next?: string,
): Call<Schema['TopicRecordPage'] | Schema['RecordPage']> {
  const newest = place.kind === 'newest';
  const time = newest ? since : place.kind === 'time' ? place.at : undefined;
  const query = {
    ...filterQuery(filters),
    order: newest ? ('newest' as const) : undefined,
    to: until,
    maxRecords: PAGE_SIZE,
    timeoutMs: SCAN_MS,
    // The list says itself what an open transaction holds back.
    isolation: 'readCommitted' as const,
    ...preview,
  };
  if (partition === undefined) {
    const start = next ? { cursor: next } : { from: time };
    return (fetch) =>
      api.GET('/api/v1/topics/{topic}/records', { params: { path: { topic }, query: { ...query, ...start } }, fetch });
  }
  const start = {
    offset: next ?? (place.kind === 'offset' ? place.offset : undefined),
    at: newest || !next ? time : undefined,
  };
  return (fetch) =>
    api.GET('/api/v1/topics/{topic}/partitions/{partition}/records', {
      params: { path: { topic, partition }, query: { ...query, ...start } },
      fetch,
    });
}

/** The same search as the parameters of a copy, which always reads all partitions. */
export function copyQuery(
  { place, partition, filters, since, until }: Search,
  ...conditions: (string | false | undefined)[]
) {
  const where = allOf(
    partition !== undefined && `partition == ${partition}`,
    place.kind === 'offset' && `offset >= ${place.offset}`,
    filters.where,
    ...conditions,
  );
  const from = place.kind === 'newest' ? since : place.kind === 'time' ? place.at : undefined;
  return { ...filterQuery({ ...filters, where }), ...(from && { from }), ...(until && { to: until }) };
}

export async function readPage(search: Search, next?: string): Promise<SearchResult> {
  const page = await run(asText(pageCall(search, next))).catch((error) => damageOf(search.partition, error));
  if (Array.isArray(page)) {
    return { records: [], progress: NO_PROGRESS, next, atEnd: false, unreadable: page };
  }
  const { records, progress = NO_PROGRESS } = page;
  return 'cursor' in page
    ? { records, progress, next: page.cursor, atEnd: page.atEnd, unreadable: page.unavailable ?? [] }
    : {
        records,
        progress,
        next: String(page.nextOffset),
        atEnd: page.atEnd ?? page.nextOffset >= page.highWatermark,
        unreadable: [],
      };
}

export function append(found: SearchResult, page: SearchResult): SearchResult {
  return {
    ...page,
    records: page.records.length > 0 ? [...found.records, ...page.records] : found.records,
    stalled:
      page.next === found.next || (page.unreadable.length > 0 && page.records.length + page.progress.scanned === 0),
    progress: addProgress(found.progress, page.progress),
  };
}

export function addProgress(
  before: SearchResult['progress'],
  page: SearchResult['progress'],
): SearchResult['progress'] {
  return {
    scanned: before.scanned + page.scanned,
    remaining: page.remaining,
    failed: before.failed + page.failed,
    firstFailure: before.firstFailure ?? page.firstFailure,
  };
}

import { api, run, type Schema } from '../api/client';
import { decode } from '../messages/decoders';
import { asText, contentOf, keyOf } from '../messages/incoming';
import { withoutEscapes } from '../messages/jsonTree';
import { splitAtMatches } from '../messages/matches';

export type QueueRecord = Schema['QueueRecord'];

export interface JobFilters {
  state: 'ready' | 'locked' | 'delayed' | 'dying' | 'dead';
  key?: string;
  reason?: string;
}

export interface JobPage {
  records: QueueRecord[];
  nextPageToken?: string;
  /** How many records a search has looked at, and how many of the others it could not read in full. */
  scanned?: number;
  partial?: number;
}

const SHOWN = 50;
const SCANNED_AT_ONCE = 200;
const MAX_REQUESTS = 10;
const SEARCHED_BYTES = 65_536;

const contains = (record: QueueRecord, sought: string) =>
  [decode('auto', keyOf(record))?.text, decode('auto', contentOf(record))?.text, record.reason].some((text = '') =>
    [text, withoutEscapes(text)].some((each) => splitAtMatches(each, sought).length > 1),
  );

/** The node filters by key and reason. The search for a text reads its pages until enough records match. */
export async function readJobs(
  queue: string,
  filters: JobFilters,
  sought: string,
  first?: string,
  signal?: AbortSignal,
): Promise<JobPage> {
  const read = (limit: number, maxValueBytes: number, pageToken?: string) =>
    run<Schema['QueueRecordPage']>(
      asText((fetch) =>
        api.GET('/api/v1/queues/{queue}/records', {
          params: { path: { queue }, query: { ...filters, limit, pageToken, maxValueBytes } },
          fetch,
        }),
      ),
    );
  if (!sought) {
    return read(SHOWN, 200, first);
  }
  const found = { records: [] as QueueRecord[], nextPageToken: first, scanned: 0, partial: 0 };
  for (let request = 0; request < MAX_REQUESTS && found.records.length < SHOWN && !signal?.aborted; request++) {
    const { records, nextPageToken } = await read(SCANNED_AT_ONCE, SEARCHED_BYTES, found.nextPageToken);
    for (const record of records) {
      if (contains(record, sought)) {
        found.records.push(record);
      } else if (record.valueTruncated || record.valueError || record.unreadable || record.valueBase64) {
        found.partial++;
      }
    }
    found.scanned += records.length;
    found.nextPageToken = nextPageToken;
    if (!nextPageToken) {
      break;
    }
  }
  return found;
}

import { api, type Call, type Schema, send } from '../api/client';
import { jsonTokens } from '../files/rawJson';
import { bytesOf, type Data } from './decoders';
import type { Preview } from './view';

export type LogRecord = Schema['LogRecord'];

type Stored = Pick<LogRecord, 'key' | 'keyBase64' | 'value' | 'valueBase64'>;

export const recordKey = ({ partition, offset }: Pick<LogRecord, 'partition' | 'offset'>) => `${partition}:${offset}`;
export const keyOf = ({ key, keyBase64 }: Stored): Data => ({ text: key, base64: keyBase64 });
export const contentOf = ({ value, valueBase64 }: Stored): Data => ({ text: value, base64: valueBase64 });
export const isDecoded = (record: LogRecord) => record.valueSchemaId !== undefined && !record.valueError;
export const sizeOf = (record: LogRecord) => record.valueSizeBytes ?? bytesOf(contentOf(record)).length;

export function readOne(
  topic: string,
  { partition, offset }: Pick<LogRecord, 'partition' | 'offset'>,
  options: Partial<Preview> = {},
): Call<Schema['RecordPage']> {
  return (fetch) =>
    api.GET('/api/v1/topics/{topic}/partitions/{partition}/records', {
      params: { path: { topic, partition }, query: { offset: String(offset), maxRecords: 1, ...options } },
      fetch,
    });
}

/** Turns the keys and values in a response into strings with their JSON text, because JSON.parse would round numbers. */
export function quoteData(json: string): string {
  let out = '';
  let copied = 0;
  let previous = '';
  let start = -1;
  let depth = 0;
  for (const [token, index] of jsonTokens(json)) {
    if (start < 0) {
      start = token === ':' && (previous === '"key"' || previous === '"value"') ? index + 1 : -1;
    } else if (depth === 0 && (token === ',' || token === '}')) {
      if (previous !== 'null' && !previous.startsWith('"')) {
        out += json.slice(copied, start) + JSON.stringify(json.slice(start, index));
        copied = index;
      }
      start = -1;
    } else {
      depth += '{['.includes(token) ? 1 : '}]'.includes(token) ? -1 : 0;
    }
    previous = token;
  }
  return out + json.slice(copied);
}

/** Wraps a read, so that its keys and values are text, also if the node has decoded them. */
export function asText<T>(call: Call<T>): Call<T> {
  return (fetch = send) =>
    call(async (request) => {
      const response = await fetch(request);
      return response.status === 200 ? new Response(quoteData(await response.text())) : response;
    });
}

/** The subjects that usually have the schema of a key or value: that of its topic, or of the topic of a dead letter. */
export const subjectsOf = (topic: string, { origin }: LogRecord, part: 'key' | 'value') =>
  [topic, ...(origin ? [origin.topic] : [])].map((name) => `${name}-${part}`);

import type { paths } from '../../target/generated/schema';
import { api, type Call, type Schema } from '../api/client';

export type LoadQuery = NonNullable<paths['/api/v1/topics/{topic}/records/file']['post']['parameters']['query']>;

/** Of a larger file, the preview has only the start. The node still checks all of it before it stores anything. */
export const CHECKED_BYTES = 16 << 20;

/** A large file takes as long as it needs. */
export const LOAD_TIMEOUT_MS = 24 * 3_600_000;

export function loadCall(topic: string, file: Blob, query: LoadQuery, key?: string): Call<Schema['LoadResult']> {
  return (fetch) =>
    api.POST('/api/v1/topics/{topic}/records/file', {
      params: { path: { topic }, query, header: { 'Idempotency-Key': key } },
      headers: { 'Content-Type': 'application/octet-stream' },
      body: '',
      bodySerializer: () => file,
      fetch,
    });
}

export function previewCall(topic: string, file: File, query: LoadQuery) {
  const maxRecords = file.size > CHECKED_BYTES ? 100 : undefined;
  return loadCall(topic, file.slice(0, CHECKED_BYTES), { ...query, dryRun: true, maxRecords });
}

/** The fields of the dialog by the parameters that they set. */
export const labels = {
  format: 'Format',
  encoding: 'Encoding',
  keyField: 'Key',
  delimiter: 'Separator',
  headerLine: 'Header line',
  columns: 'Column names',
  quotes: 'Quotes are text',
  null: 'Text for no value',
  decimalSeparator: 'Decimal separator',
  dateOrder: 'Date order',
  timeZone: 'Time zone',
  repartition: 'Let the keys choose their partitions',
  valueMessage: 'Value message',
  valueSchemaId: 'Value schema',
  encode: 'Value schema',
} as const;

export const EMPTY_IS_NULL = 'Empty cells have no value';

/** A message of the node with fields in place of its parameters. */
export function withLabels(message: string): string {
  return message
    .replace('add ?null with an empty text', `choose “${EMPTY_IS_NULL}”`)
    .replace(/\b([Aa])dd (?=\?)/g, (_, first) => (first === 'A' ? 'Set ' : 'set '))
    .replace(/(?<=^|[ (])\?(\w+)(?:=([\w-]+))?/g, (whole, name: string, value = '') => {
      const label = (labels as Record<string, string | undefined>)[name];
      const choice = name === 'encode' ? ' to None' : /^(true|false|)$/.test(value) ? '' : ` to ${value}`;
      return label ? `“${label}”${choice}` : whole;
    });
}

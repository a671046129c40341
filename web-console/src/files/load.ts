import type { paths } from '../../target/generated/schema';
import { api, type Call, Failure, type Schema, suggestedControls } from '../api/client';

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

export const formats = [
  ['csv', 'CSV or TSV'],
  ['values', 'JSON values'],
  ['json', 'JSON dump of records'],
  ['lines', 'Lines of text'],
  ['whole', 'One record'],
] as const;

/** The fields of the dialog by the parameters that they set. */
export const labels = {
  format: 'Format',
  encoding: 'Encoding',
  keyField: 'Key',
  delimiter: 'Separator',
  headerLine: 'Header line',
  columns: 'Column names',
  quotes: 'Quotes are text',
  drop: 'Header and columns',
  rename: 'Header and columns',
  null: 'Text for no value',
  decimalSeparator: 'Decimal separator',
  dateOrder: 'Date order',
  timeZone: 'Time zone',
  repartition: 'Partitions',
  'repartition=true': 'Partitions: The keys choose',
  'repartition=false': 'Partitions: As in the file',
  acceptDoubtful: 'Accept doubtful content',
  valueMessage: 'Value message',
  valueSchemaId: 'Value schema',
  'encode=false': 'Value schema: None',
} as const;

const controls: Record<string, string | undefined> = {
  ...labels,
  ...Object.fromEntries(formats.map(([format, label]) => [`format=${format}`, `${labels.format}: ${label}`])),
};

export const withControls = (text: string, suggestions?: string[]) => text + suggestedControls(suggestions, controls);

/** Why a file cannot be loaded, and which controls may help. */
export function explain(error: Error): string {
  const problem = error instanceof Failure ? error.problem : undefined;
  const invalid = problem?.errors?.[0];
  const label = controls[invalid?.pointer.slice(1) ?? ''];
  return withControls(label ? `${label}: ${invalid?.detail}` : error.message, problem?.suggestions);
}

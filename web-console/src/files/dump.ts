import type { Schema } from '../api/client';
import { JsonText } from '../messages/outgoing';
import { plain, rawItems, rawMembers } from './rawJson';

type Stored = Schema['LogRecord'];
type Input = Schema['RecordInput'];

export const COLUMNS = [
  'topic',
  'partition',
  'offset',
  'timestamp',
  'key',
  'value',
  'headers',
  'tombstone',
  'keyBase64',
  'valueBase64',
];

/** Matches spreadsheet formulas, also after leading apostrophes, so that an import can always remove exactly one. */
const FORMULA = /^'*([\t\r\n]|\s*[-=+@＝＋－＠])/;

function cell(text: string): string {
  return /^(-?\d+(\.\d+)?([eE][+-]?\d+)?|\w*)$/.test(text)
    ? text
    : `"${FORMULA.test(text) ? "'" : ''}${text.replaceAll('"', '""')}"`;
}

/** Replaces a key or value that is text by its bytes, if `wanted` says so. */
export function withBytes<T extends Input | Stored>(
  record: T,
  wanted: (part: 'key' | 'value', text: string) => boolean,
): T {
  const result = { ...record };
  for (const part of ['key', 'value'] as const) {
    const text = record[part];
    if (typeof text === 'string' && wanted(part, text)) {
      delete result[part];
      result[`${part}Base64`] = btoa(
        Array.from(new TextEncoder().encode(text), (byte) => String.fromCharCode(byte)).join(''),
      );
    }
  }
  return result;
}

/** Avro and Protobuf are often valid UTF-8, but a CSV file cannot hold their control characters. */
const CONTROL = /[^\P{Cc}\t\r\n]/u;

/** A record, read as text, in the CSV of the command line. Text that a spreadsheet would run gets an apostrophe. */
export function csvRow(topic: string, stored: Stored): string {
  const record = withBytes(stored, (_, text) => CONTROL.test(text));
  const time = (record.timestampMs ?? -1) < 0 ? '' : new Date(record.timestampMs ?? 0).toISOString();
  const tombstone = record.value === null && record.valueBase64 === undefined;
  const cells = [
    topic,
    record.partition,
    record.offset,
    time,
    record.key,
    record.value,
    record.headers && JSON.stringify(record.headers),
  ];
  return `${[...cells, tombstone ? 'true' : '', record.keyBase64, record.valueBase64].map((value) => cell(String(value ?? ''))).join(',')}\r\n`;
}

export function unescaped(text: string): string {
  return text.startsWith("'") && FORMULA.test(text) ? text.slice(1) : text;
}

export function fromCsvRow(row: string[]): Input {
  const [, partition, , timestamp, key, value = '', headers, tombstone, keyBase64, valueBase64] = row.map(unescaped);
  return {
    ...(partition && { partition: Number(partition) }),
    ...(timestamp && { timestamp }),
    ...(keyBase64 ? { keyBase64 } : key && { key }),
    ...(valueBase64 ? { valueBase64 } : { value: tombstone?.toLowerCase() === 'true' ? null : value }),
    ...(headers && { headers: headersOf(headers) }),
  };
}

/** Parses headers, including kcat's flat array of alternating names and values. */
function headersOf(json: string): Input['headers'] {
  const items = JSON.parse(json) as unknown[] | null;
  return typeof items?.[0] === 'string'
    ? items.flatMap((name, at) => (at % 2 === 0 ? [{ name: String(name), value: items[at + 1] }] : []))
    : ((items ?? undefined) as Input['headers']);
}

const RENAMED: Record<string, string> = { payload: 'value', ts: 'timestampMs' };
const IGNORED = ['topic', 'offset', 'tstype', 'broker', 'keyError', 'valueError'];
const KEPT = [
  'keyBase64',
  'valueBase64',
  'partition',
  'timestamp',
  'timestampMs',
  'keySchemaId',
  'keyMessage',
  'valueSchemaId',
  'valueMessage',
];

/** Parses one JSON value of a CLI, REST or kcat dump. It may hold one record, a page of records, or none. */
export function fromJson(json: string): Input[] {
  const members = rawMembers(json);
  if (members.has('records') || members.has('cursor')) {
    return rawItems(members.get('records') ?? '[]').flatMap(fromJson);
  }
  if (!json.startsWith('{')) {
    throw new Error('A record must be a JSON object. Choose the format "JSON values".');
  }
  const entries = [...members]
    .filter(([name]) => !IGNORED.includes(name))
    .map(([given, raw]) => {
      const name = RENAMED[given] ?? given;
      if (name === 'key' || name === 'value') {
        return [name, members.has(`${name}SchemaId`) ? new JsonText(raw) : plain(raw)];
      }
      if (name !== 'headers' && !KEPT.includes(name)) {
        throw new Error(
          `A record has no member "${name}". To store each object as a value, choose the format "JSON values".`,
        );
      }
      return [name, name === 'headers' ? headersOf(raw) : JSON.parse(raw)];
    });
  return [Object.fromEntries(entries)];
}

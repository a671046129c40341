import type { Schema } from '../api/client';
import { jsonOrString, JsonText } from '../messages/outgoing';
import { COLUMNS, fromCsvRow, fromJson, unescaped, withBytes } from './dump';
import { plain, rawMembers, valuesOf } from './rawJson';
import { tableOf } from './table';

type Input = Schema['RecordInput'];

export type Format = 'csv' | 'values' | 'json' | 'lines';

export interface Loaded {
  /** A cell whose point may separate thousands. */
  ambiguous?: string;
  records: Input[];
  /** Columns or members that can be the key. */
  fields: string[];
  headerRow?: number;
  /** Whether these are stored records, which keep their bytes and schemas. */
  isDump?: boolean;
}

/** Whether the node encodes keys and values with a schema. */
type Typed = Record<'key' | 'value', boolean>;

const UNTYPED: Typed = { key: false, value: false };

export function formatOf(name: string, text: string): Format {
  if (/\.[ct]sv(\.gz)?$/i.test(name)) {
    return 'csv';
  }
  if (!/^\s*(\{\s*["}]|\[\s*[{["\]])/.test(text)) {
    return 'lines';
  }
  return /"partition":[\s\S]*"offset":/.test(text.slice(0, 1_000)) ? 'json' : 'values';
}

function ofTable(text: string, keyField: string, given?: number): Loaded {
  const { names, rows, headerRow, ambiguous } = tableOf(text, given);
  if (names.join() === COLUMNS.join()) {
    return { records: rows.map(fromCsvRow), fields: [], headerRow, isDump: true };
  }
  const records = rows.map((cells) => {
    const row = cells.map(unescaped);
    const key = row[names.indexOf(keyField)];
    return {
      ...(key && { key }),
      value: `{${names.map((name, at) => `${JSON.stringify(name)}:${JSON.stringify(row[at] ?? '')}`).join(',')}}`,
    };
  });
  return { records, fields: names, headerRow, ambiguous };
}

function ofValues(text: string, keyField: string, typed: Typed): Loaded {
  const values = valuesOf(text);
  const records = values.map((value, at) => {
    const key = keyField ? rawMembers(value).get(keyField) : 'null';
    if (key === undefined) {
      throw new Error(`Value ${at + 1} has no member "${keyField}" for the key.`);
    }
    return { key: typed.key && key !== 'null' ? new JsonText(key) : plain(key), value };
  });
  return { records, fields: [...rawMembers(values[0] ?? '').keys()] };
}

/** Without a schema, values are strings, which the node stores unchanged. Throws if anything in the text is invalid. */
export function recordsOf(text: string, format: Format, keyField = '', headerRow?: number, typed = UNTYPED): Loaded {
  const loaded = parse(text, format, keyField, headerRow, typed);
  if (loaded.isDump) {
    return { ...loaded, records: loaded.records.map((record) => withBytes(record, (part) => typed[part])) };
  }
  return typed.value
    ? { ...loaded, records: loaded.records.map((record) => ({ ...record, value: jsonOrString(String(record.value)) })) }
    : loaded;
}

function parse(text: string, format: Format, keyField: string, headerRow: number | undefined, typed: Typed): Loaded {
  switch (format) {
    case 'csv':
      return ofTable(text, keyField, headerRow);
    case 'values':
      return ofValues(text, keyField, typed);
    case 'json':
      return { records: valuesOf(text).flatMap(fromJson), fields: [], isDump: true };
    default:
      return {
        records: (text ? text.replace(/\r?\n$/, '').split(/\r?\n/) : []).map((value) => ({ value })),
        fields: [],
      };
  }
}

/** Drops the partition of records with a key, since the partition count may differ. Keyless records stay together. */
export function withTargetPartition({ partition, ...record }: Input, partitions: number): Input {
  const hasKey = (record.key ?? record.keyBase64 ?? null) !== null;
  return hasKey || partition === undefined ? record : { ...record, partition: partition % partitions };
}

/** Cuts records into requests of about 500 kB. */
export function* requestsOf(records: Input[]): Generator<Input[]> {
  let from = 0;
  let size = 0;
  for (const [at, record] of records.entries()) {
    size += JSON.stringify(record).length;
    if (size > 500_000 || at - from === 999 || at === records.length - 1) {
      yield records.slice(from, at + 1);
      from = at + 1;
      size = 0;
    }
  }
}

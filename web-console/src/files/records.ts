import type { Schema } from '../api/client';
import { COLUMNS, fromCsvRow, fromJson } from './dump';
import { plain, rawMembers, valuesOf } from './rawJson';
import { tableOf } from './table';

type Input = Schema['RecordInput'];

export type Format = 'csv' | 'values' | 'json' | 'lines';

export interface Loaded {
  records: Input[];
  /** Columns or members that can be the key. */
  fields: string[];
  headerRow?: number;
}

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
  const { names, rows, headerRow } = tableOf(text, given);
  if (names.join() === COLUMNS.join()) {
    return { records: rows.map(fromCsvRow), fields: [], headerRow };
  }
  const records = rows.map((row) => {
    const key = row[names.indexOf(keyField)];
    return { ...(key && { key }), value: `{${names.map((name, at) => `${JSON.stringify(name)}:${JSON.stringify(row[at] ?? '')}`).join(',')}}` };
  });
  return { records, fields: names, headerRow };
}

function ofValues(text: string, keyField: string): Loaded {
  const values = valuesOf(text);
  const records = values.map((value, at) => {
    const key = keyField ? rawMembers(value).get(keyField) : 'null';
    if (key === undefined) {
      throw new Error(`Value ${at + 1} has no member "${keyField}" for the key.`);
    }
    return { key: plain(key), value };
  });
  return { records, fields: [...rawMembers(values[0] ?? '').keys()] };
}

/** Values are strings, which the node stores unchanged. Throws if anything in the text is invalid. */
export function recordsOf(text: string, format: Format, keyField = '', headerRow?: number): Loaded {
  switch (format) {
    case 'csv':
      return ofTable(text, keyField, headerRow);
    case 'values':
      return ofValues(text, keyField);
    case 'json':
      return { records: valuesOf(text).flatMap(fromJson), fields: [] };
    default:
      return { records: (text ? text.replace(/\r?\n$/, '').split(/\r?\n/) : []).map((value) => ({ value })), fields: [] };
  }
}

/** Keys choose their partitions, since the topic may have another number of them. Records without one stay together. */
export function placed({ partition, ...record }: Input, partitions: number): Input {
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

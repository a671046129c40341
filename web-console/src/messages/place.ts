import { type Decoder, encode, toHex, inputFormatOf } from './decoders';

/** Start position of a read. In the URL, `from` is absent for the newest records. */
export type StartPosition =
  | { kind: 'newest' }
  | { kind: 'earliest' }
  | { kind: 'live' }
  | { kind: 'time'; at: string }
  | { kind: 'offset'; offset: string };

export function parseStartPosition(from?: string): StartPosition {
  if (!from) {
    return { kind: 'newest' };
  }
  if (from === 'live' || from === 'earliest') {
    return { kind: from };
  }
  return /^\d+$/.test(from) ? { kind: 'offset', offset: from } : { kind: 'time', at: from };
}

export interface Filters {
  where?: string;
  key?: string;
  text?: string;
  header?: string;
  pointer?: string;
  equals?: string;
}

/** Query parameters of the REST API for the filters. */
export function filterQuery({ where, key, text, header, pointer, equals }: Filters) {
  return {
    ...(where && { where }),
    ...(key && { keyEquals: key }),
    ...(text && { contains: text }),
    ...(header && { headerEquals: header }),
    ...(pointer && equals !== undefined && { jsonPointer: pointer, equals }),
  };
}

export const hasFilters = (filters: Filters) => Object.keys(filterQuery(filters)).length > 0;

/** Combines conditions into one filter expression with &&. */
export function allOf(...conditions: (string | false | undefined)[]): string | undefined {
  const given = conditions.filter((each) => typeof each === 'string' && each !== '');
  return given.length > 1 ? given.map((each) => `(${each})`).join(' && ') : given[0] || undefined;
}

/** The expression for a key or value with the bytes that a decoder shows as this text. Throws if there are none. */
export const bytesFilter = (part: 'key' | 'value', decoder: Decoder, text: string) =>
  `${part} != null && bytes(${part}) == b"${toHex(encode(inputFormatOf(decoder), text)).replace(/../g, '\\x$&')}"`;

/** The node compares keys as text, so a key that the browser decodes becomes an expression. */
export function withDecoder(filters: Filters, decoder: Decoder): { filters: Filters; error?: string } {
  if (!filters.key || inputFormatOf(decoder) === 'text') {
    return { filters };
  }
  try {
    return {
      filters: { ...filters, key: undefined, where: allOf(bytesFilter('key', decoder, filters.key), filters.where) },
    };
  } catch (invalid) {
    return { filters, error: `Keys are shown as ${decoder}. ${(invalid as Error).message}` };
  }
}

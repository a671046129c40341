/** Start position of a read. In the URL, `from` is absent for the newest records. */
export type Place =
  | { kind: 'newest' }
  | { kind: 'earliest' }
  | { kind: 'live' }
  | { kind: 'time'; at: string }
  | { kind: 'offset'; offset: string };

export function placeOf(from?: string): Place {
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

export const filtered = (filters: Filters) => Object.keys(filterQuery(filters)).length > 0;

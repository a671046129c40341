import type { RecordInput } from './schemas.js';

export interface Header {
  name: string;
  value: string | Uint8Array | null;
}

type PlainMembers = 'partition' | 'timestampMs' | 'delayMs' | `${'key' | 'value'}${'SchemaId' | 'Message'}`;

/** A string is stored as its text, a `Uint8Array` as its bytes, and anything else as JSON. */
export interface OutgoingRecord extends Pick<RecordInput, PlainMembers> {
  key?: unknown;
  /** `null` is a tombstone, and `undefined` is an error. */
  value: NonNullable<unknown> | null;
  headers?: Readonly<Record<string, Header['value'] | undefined>> | readonly Header[];
  /** Queues deliver the record at this time. */
  deliverAt?: Date | string;
}

/** Below the node's limit for a whole request. It also ends the walk through a circular value. */
const MAX_DEPTH = 500;
const LONE_SURROGATE = /\p{Surrogate}/u;

export function toBase64(bytes: Uint8Array): string {
  let binary = '';
  for (let from = 0; from < bytes.length; from += 8192) {
    binary += Reflect.apply(String.fromCharCode, null, bytes.subarray(from, from + 8192));
  }
  return btoa(binary);
}

export const utf8Length = (text: string) =>
  /[\u0080-\uffff]/.test(text) ? new TextEncoder().encode(text).length : text.length;

const kindOf = (value: unknown) => Object.prototype.toString.call(value).slice(8, -1);

function numberToJson(value: number): string {
  if (!Number.isFinite(value)) {
    throw new TypeError(`JSON cannot hold ${value}.`);
  }
  // A larger number cannot be meant as an integer of 64 bits.
  if (Math.abs(value) > Number.MAX_SAFE_INTEGER && Math.abs(value) <= 2 ** 64) {
    throw new TypeError(`The number ${value} may have been rounded. Use a bigint or a string.`);
  }
  return String(value);
}

function objectToJson(value: object, depth: number): string {
  if (depth > MAX_DEPTH) {
    throw new TypeError(`The value is circular, or has more than ${MAX_DEPTH} levels.`);
  }
  if (ArrayBuffer.isView(value)) {
    throw new TypeError('JSON cannot hold bytes. Send them as the whole value, or encode them as a string.');
  }
  if (Array.isArray(value)) {
    return `[${Array.from(value, (item) => toJson(item, depth + 1)).join(',')}]`;
  }
  if (kindOf(value) === 'Date' && Number.isNaN(Number(value))) {
    throw new TypeError('JSON cannot hold an invalid date.');
  }
  if ('toJSON' in value && typeof value.toJSON === 'function') {
    return toJson(value.toJSON(), depth + 1);
  }
  if ('rawJSON' in value && (JSON as { isRawJSON?(value: object): boolean }).isRawJSON?.(value)) {
    return String(value.rawJSON);
  }
  if (kindOf(value) !== 'Object') {
    throw new TypeError(`JSON cannot hold a value of the type ${kindOf(value)}.`);
  }
  const members = Object.entries(value).filter(([, member]) => member !== undefined);
  return `{${members.map(([name, member]) => `${toJson(name)}:${toJson(member, depth + 1)}`).join(',')}}`;
}

/** Like `JSON.stringify`, but writes all digits of a bigint, and throws where that would change or drop data. */
function toJson(value: unknown, depth = 0): string {
  switch (typeof value) {
    case 'string':
      if (LONE_SURROGATE.test(value)) {
        throw new TypeError('A string has a lone surrogate, for example half of an emoji, which UTF-8 cannot hold.');
      }
      return JSON.stringify(value);
    case 'number':
      return numberToJson(value);
    case 'bigint':
    case 'boolean':
      return String(value);
    case 'object':
      return value === null ? 'null' : objectToJson(value, depth);
    default:
      throw new TypeError(`JSON cannot hold a value of the type ${typeof value}.`);
  }
}

function member(name: 'key' | 'value', data: unknown): Record<string, unknown> {
  if (ArrayBuffer.isView(data)) {
    return { [`${name}Base64`]: toBase64(new Uint8Array(data.buffer, data.byteOffset, data.byteLength)) };
  }
  return kindOf(data) === 'ArrayBuffer' ? member(name, new Uint8Array(data as ArrayBuffer)) : { [name]: data };
}

function listHeaders(headers: NonNullable<OutgoingRecord['headers']>): object[] {
  if (Array.isArray(headers)) {
    return headers.map(({ name, value }: Header) => ({ name, ...member('value', value) }));
  }
  if (kindOf(headers) !== 'Object') {
    throw new TypeError(`Headers must be an array or a plain object, not of the type ${kindOf(headers)}.`);
  }
  return Object.entries(headers).flatMap(([name, value]) =>
    value === undefined ? [] : [{ name, ...member('value', value) }],
  );
}

/** Returns the record as an element of a produce request. The node rejects members that it does not know. */
export function encodeRecord({ key, value, headers, ...others }: OutgoingRecord): string {
  if (value === undefined) {
    throw new TypeError('The value is undefined. Use null for a tombstone.');
  }
  return toJson({
    ...others,
    ...member('key', key),
    ...member('value', value),
    headers: headers && listHeaders(headers),
  });
}

import { expect, test } from 'vitest';
import { decodeRecord, type IncomingRecord } from './incoming.js';
import { parseExactly } from './numbers.js';
import { encodeRecord, type OutgoingRecord } from './outgoing.js';

const circular: Record<string, unknown> = {};
circular.self = circular;

test.each<[OutgoingRecord, string]>([
  [{ value: null, key: undefined }, '{"value":null}'],
  [{ value: { id: 2n ** 63n, gone: undefined, far: 1e300 } }, '{"value":{"id":9223372036854775808,"far":1e+300}}'],
  [{ key: Buffer.from('..ab').subarray(2), value: new ArrayBuffer(1) }, '{"keyBase64":"YWI=","valueBase64":"AA=="}'],
  [{ value: '😀\\ud83d', deliverAt: new Date(0) }, '{"deliverAt":"1970-01-01T00:00:00.000Z","value":"😀\\\\ud83d"}'],
  [
    { value: 1, headers: { a: 'b', c: new Uint8Array([255]), d: undefined } },
    '{"value":1,"headers":[{"name":"a","value":"b"},{"name":"c","valueBase64":"/w=="}]}',
  ],
])('record %# is encoded exactly', (record, json) => {
  expect(encodeRecord(record)).toBe(json);
});

test.each<[string, string]>([
  ['9007199254740991', 'number'],
  ['0.30000000000000004', 'number'],
  ['1e+300', 'number'],
  ['9007199254740992', 'bigint'],
  ['-123456789012345678901234567890', 'bigint'],
  ['"9007199254740993"', 'string'],
  ['1.000000000000000001', 'object'],
  ['1e400', 'object'],
  ['1e-400', 'object'],
])('%s is read as a %s, and sent as it was', (json, type) => {
  const record = `{"value":{"n":${json}}}`;
  const read = parseExactly(record) as { value: { n: unknown } };
  expect(typeof read.value.n).toBe(type);
  expect(encodeRecord(read)).toBe(record);
});

test.each([
  { key: '', value: '[7]', headers: [{ name: 'a', value: null }] },
  { key: 7, value: null, headers: [] },
  { key: null, value: { cents: 1 }, valueSchemaId: 3, valueMessage: 'Refund', headers: [] },
])('record %# is sent as it was read', (members) => {
  const raw = { topic: 't', partition: 0, offset: 1, timestampMs: 2, ...members };
  const read = decodeRecord(raw as Parameters<typeof decodeRecord>[0], {}) as IncomingRecord<OutgoingRecord['value']>;
  expect(JSON.parse(encodeRecord(read))).toEqual(raw);
});

test.each([
  [undefined, 'tombstone'],
  [{ id: 2 ** 53 }, 'rounded'],
  [[Number.NaN], 'NaN'],
  [[undefined], 'undefined'],
  [{ file: Buffer.from('a') }, 'bytes'],
  [new Map([[1, 2]]), 'Map'],
  [Promise.resolve(1), 'Promise'],
  [new Date(Number.NaN), 'invalid date'],
  [{ '\ud83d': 1 }, 'surrogate'],
  [circular, 'circular'],
])('value %# is rejected instead of being changed', (value, message) => {
  expect(() => encodeRecord({ value } as OutgoingRecord)).toThrow(message);
});

import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { bodyOf } from '../messages/outgoing';
import { COLUMNS, csvRow } from './dump';
import { formatOf, withTargetPartition, recordsOf, requestsOf } from './records';
import { textOf } from './text';

const values = (text: string) => recordsOf(text, 'csv').records.map(({ value }) => value);

test.each([
  'id,total\n007,"1,5"\n',
  'id;total\r\n007;1,5\r\n;\r\n',
  'sep=|\nid|total\n007|1,5',
  'Orders\t\n\t\nid\ttotal\n007\t1,5\nid\ttotal\n',
])('a table is found in %j', (text) => {
  expect(values(text)).toEqual(['{"id":"007","total":"1,5"}']);
});

test.each([
  ['id,note\n1,"open\n2,b\n', 'quote'],
  ['1,a\n2,b\n', 'looks like data'],
  ['name,city\nann,Rome,IT\nbob,Oslo,NO\n', 'fewer cells'],
  ['id,id\n1,2\n', 'Two columns'],
  ['id,note\n1,a\n2,b\n3,c,d\n', 'Row 4 has more cells'],
])('%j is refused with its cause', (text, cause) => {
  expect(() => values(text)).toThrow(cause);
});

test('numbers keep their digits, and a member can be the key', () => {
  const text = '[\n {"id": 9007199254740993, "note": "a, ]"}\n]';
  expect(formatOf('export.json', text)).toBe('values');
  expect(recordsOf(text, 'values', 'id').records).toEqual([
    { key: '9007199254740993', value: '{"id":9007199254740993,"note":"a, ]"}' },
  ]);
  expect(() => recordsOf('{"a":1}\n{"a":\n', 'values')).toThrow('Line 2');
});

test('dumps of kcat and REST give their records', () => {
  const text =
    '{"partition":4,"offset":0,"ts":5,"tstype":"create","headers":["h","1"],"key":null,"payload":"v"}\n{"cursor":"c","atEnd":true}\n';
  expect(formatOf('dump', text)).toBe('json');
  const records = recordsOf(text, 'json').records.map((record) => withTargetPartition(record, 3));
  expect(records).toEqual([
    { partition: 1, timestampMs: 5, headers: [{ name: 'h', value: '1' }], key: null, value: 'v' },
  ]);
});

test('a saved column loses the apostrophe that marks it as text', () => {
  expect(recordsOf(`phone,n\n"'+49 30",1\n`, 'csv').records[0]?.value).toBe('{"phone":"+49 30","n":"1"}');
});

test.each(['=1+1', "'=1", '@x', ' -a', '-5', 'a"b\nc'])('saved text %j is no formula and comes back', (value) => {
  const row = csvRow('t', { partition: 0, offset: 1, timestampMs: 0, value });
  expect(row).not.toMatch(/,"\s*[-=+@]/);
  expect(recordsOf(`${COLUMNS.join()}\r\n${row}`, 'csv').records[0]?.value).toBe(value);
});

test('gzip and UTF-16 are read, and another encoding is not guessed', async () => {
  expect(await textOf(new Blob([gzipSync(Buffer.from('\ufeffö', 'utf16le'))]), 'utf-8')).toBe('ö');
  await expect(textOf(new Blob([Buffer.from('ö', 'latin1')]), 'utf-8')).rejects.toThrow('not UTF-8');
});

test('requests contain every record once', () => {
  const records = Array.from({ length: 2_001 }, (_, at) => ({ value: `${at}` }));
  expect([...requestsOf(records)].map((part) => part.length)).toEqual([1_000, 1_000, 1]);
});

const typed = { key: true, value: true };

test.each([
  ['values', '{"id":9007199254740993}', '{"key":9007199254740993,"value":{"id":9007199254740993}}'],
  ['values', '{"id":"18"}', '{"key":"18","value":{"id":"18"}}'],
  ['csv', 'id,total\n007,1.50', '{"key":"007","value":{"id":"007","total":"1.50"}}'],
  ['lines', '[1.50]\n1},{"value":2', '{"value":[1.50]},{"value":"1},{\\"value\\":2"}'],
  ['json', '{"value":{"total":1.50},"valueSchemaId":3}', '{"value":{"total":1.50},"valueSchemaId":3}'],
] as const)('a typed topic gets %s %j as JSON with all digits', (format, text, sent) => {
  expect(bodyOf(recordsOf(text, format, 'id', undefined, typed))).toBe(`{"records":[${sent}]}`);
});

test('dumps of Avro that is valid UTF-8 keep their bytes', async () => {
  const record = { partition: 0, offset: 0, value: '\0\0\0\0\x01\x04ö' };
  for (const [format, file] of [
    ['json', JSON.stringify(record)],
    ['csv', `${COLUMNS.join()}\r\n${csvRow('t', record)}`],
  ] as const) {
    const { records } = recordsOf(await textOf(new Blob([file]), 'utf-8'), format, '', undefined, typed);
    expect(records).toEqual([{ partition: 0, valueBase64: Buffer.from(record.value).toString('base64') }]);
  }
});

import { expect, test } from 'vitest';
import { quoteData } from './incoming';

test.each([
  '9007199254740993',
  '12.50',
  'false',
  '[]',
  ' { "value" : 1E400, "key": [null, "}\\",", {"value":"x"}] }\n',
])('%j stays as it is written', (data) => {
  const page = `{"records":[{"key":${data},"offset":1,"value":${data}},{"value":${data},"valueSchemaId":7}],"atEnd":true}`;
  expect(JSON.parse(quoteData(page))).toEqual({
    records: [
      { key: data, offset: 1, value: data },
      { value: data, valueSchemaId: 7 },
    ],
    atEnd: true,
  });
});

test('strings, tombstones and headers are unchanged', () => {
  const record = '{"key":"\\"value\\":1,","value":null,"headers":[{"name":"value","value":"key"},{"name":"key"}]}';
  expect(quoteData(record)).toBe(record);
});

import { expect, test } from 'vitest';
import { parseHeaders } from './headers';

test('a value can contain colons, or be missing', () => {
  expect(parseHeaders('source: web\n\n  at: 12:30 \nempty:\nflag').headers).toEqual([
    { name: 'source', value: 'web' },
    { name: 'at', value: '12:30' },
    { name: 'empty', value: '' },
    { name: 'flag' },
  ]);
});

test('a JSON object is read as headers, and its numbers keep their digits', () => {
  expect(parseHeaders('{"source":"web","id":9007199254740993,"flag":null}').headers).toEqual([
    { name: 'source', value: 'web' },
    { name: 'id', value: '9007199254740993' },
    { name: 'flag' },
  ]);
});

test.each(['{"source":web}', '["source"]', '"source": "web"', 'source=web'])('%s is rejected', (text) => {
  expect(parseHeaders(text).error).toContain('JSON object');
});

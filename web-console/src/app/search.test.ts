import { expect, test } from 'vitest';
import { parseSearchParams, formatSearchParams, stringParams } from './search';

test('a URL keeps strings that look like numbers, and stays readable', () => {
  const search = { record: '2:9007199254740993', at: '2026-01-01T00:00:00.000Z', key: 'a&b=c d', q: '' };
  const text = formatSearchParams(search);
  expect(text).toBe('?record=2:9007199254740993&at=2026-01-01T00:00:00.000Z&key=a%26b%3Dc+d');
  expect(parseSearchParams(text)).toEqual({ record: search.record, at: search.at, key: search.key });
});

test('unknown parameters are dropped', () => {
  expect(stringParams('q')({ q: 5, other: 'x' })).toEqual({ q: '5' });
  expect(formatSearchParams({ q: undefined })).toBe('');
});

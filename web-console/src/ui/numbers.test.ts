import { expect, test } from 'vitest';
import { bytes, formatTime, duration, groupDigits, plural, abbreviate } from './numbers';

const plain = (text: string) => text.replaceAll('\u202f', ' ');

test('digits are grouped without losing precision', () => {
  expect(plain(groupDigits(9_007_199_254_740_993n))).toBe('9 007 199 254 740 993');
  expect(plain(groupDigits(-1234))).toBe('-1 234');
  expect(groupDigits(999)).toBe('999');
});

test('short numbers switch to the next unit at 1000', () => {
  expect([0, 7, 999, 1000, 12_345, 999_600].map(abbreviate).map(plain)).toEqual([
    '0',
    '7',
    '999',
    '1.0 k',
    '12 k',
    '1.0 M',
  ]);
  expect([999, 1500, 10_000_000].map(bytes).map(plain)).toEqual(['999 B', '1.5 kB', '10 MB']);
});

test('durations have at most two units', () => {
  expect([0, 1.25, 12, 999.6, 6200, 59_960, 200_000, 7_500_000, 3_600_000].map(duration).map(plain)).toEqual([
    '0 ms',
    '1.3 ms',
    '12 ms',
    '1.0 s',
    '6.2 s',
    '1 min',
    '3 min 20 s',
    '2 h 5 min',
    '1 h',
  ]);
});

test('times have one format, whatever their day', () => {
  expect(formatTime(Date.UTC(2026, 0, 2, 3, 4, 5, 6), 'ms')).toBe('2026-01-02 03:04:05.006');
  expect(formatTime('2026-01-01T03:04:05Z')).toBe('2026-01-01 03:04:05');
  expect(formatTime(Date.now())).toMatch(/^\d{4}-\d\d-\d\d \d\d:\d\d:\d\d$/);
  expect(formatTime(9e18)).toBe('9000000000000000000');
});

test('one is singular', () => {
  expect([plural(1, 'node'), plural(2, 'node'), plural(0, 'reply', 'replies')]).toEqual([
    '1 node',
    '2 nodes',
    '0 replies',
  ]);
});

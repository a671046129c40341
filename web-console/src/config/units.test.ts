import { expect, test } from 'vitest';
import { amountOf, durationUnits, formatConfigValue, storedValue } from './units';

test('durations and sizes are shown exactly, in their largest unit', () => {
  const entries = [
    ['retention.ms', '2592000000', 'milliseconds'],
    ['segment.ms', '3600000', 'milliseconds'],
    ['flush.ms', '90000', 'milliseconds'],
    ['segment.bytes', '1073741824', 'bytes'],
    ['retention.bytes', '-1', 'bytes'],
    ['local.retention.ms', '-2', 'milliseconds'],
    ['min.insync.replicas', '60000'],
  ] as const;
  expect(entries.map(([name, value, unit]) => formatConfigValue({ name, unit }, value))).toEqual([
    '30 days',
    '1 hour',
    '90 seconds',
    '1 GiB',
    'no limit',
    '-2',
    '60000',
  ]);
});

test('an amount gives the value that it was made of', () => {
  for (const value of ['9223372036854775807', '604800000', '0', '-1']) {
    expect(storedValue(durationUnits, amountOf(durationUnits, value))).toBe(value);
  }
});

test('numbers that countries read differently are rejected', () => {
  const hours = (number: string) => storedValue(durationUnits, { number, unit: 'hours' });
  expect(['1.5', '1,5', '1.000', '30d', ''].map(hours)).toEqual([
    '5400000',
    undefined,
    undefined,
    undefined,
    undefined,
  ]);
});

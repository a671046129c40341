import { expect, test } from 'vitest';
import { trendOf, withCurrentLag } from './trend';

test('a small change in lag is steady', () => {
  expect(trendOf({ lagRecords: 9, lagChange: 9 })).toBe('steady');
  expect(trendOf({ lagRecords: 1_000, lagChange: 90 })).toBe('steady');
  expect(trendOf({ lagRecords: 1_000, lagChange: 150 })).toBe('rises');
  expect(trendOf({ lagRecords: 0, lagChange: -500 })).toBe('falls');
});

test('an unknown lag has no trend', () => {
  expect(trendOf()).toBeUndefined();
  expect(trendOf({ lagRecords: 5 })).toBeUndefined();
});

test('the chart ends with the current lag, even if the browser clock is behind', () => {
  const samples = [{ at: '2026-01-01T00:00:05Z', lagRecords: 7 }];
  const at = Date.parse('2026-01-01T00:00:05Z') / 1000;
  expect(withCurrentLag(samples, 3, (at + 4) * 1000)).toEqual({ times: [at, at + 4], lags: [7, 3] });
  expect(withCurrentLag(samples, 3, (at - 60) * 1000).times).toEqual([at, at + 1]);
});

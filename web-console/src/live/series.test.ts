import { expect, test } from 'vitest';
import { indexAfter, lastMinutes, Series } from './series';

const sample = (id: number) => ({ id, at: new Date(id * 1000).toISOString() });
const ids = (series: Series<ReturnType<typeof sample>>) => series.items.map(({ id }) => id);

test('the series keeps only the newest samples', () => {
  const series = new Series<ReturnType<typeof sample>>(3);
  series.take([1, 2].map(sample));
  series.take([3, 4].map(sample));
  expect(ids(series)).toEqual([2, 3, 4]);
});

test('older samples that arrive late are sorted in without duplicates', () => {
  const series = new Series<ReturnType<typeof sample>>(9);
  series.take([sample(5)]);
  series.take([2, 3, 5].map(sample));
  series.take([]);
  expect(ids(series)).toEqual([2, 3, 5]);
  expect(series.lastId).toBe(5);
});

test('the last minutes end with the newest sample, whatever the time between samples', () => {
  const samples = [0, 30, 55, 60, 115, 120].map(sample);
  expect(lastMinutes(samples, 1).map(({ id }) => id)).toEqual([115, 120]);
  expect(lastMinutes([], 1)).toEqual([]);
});

test('finds the index of a time', () => {
  const samples = [1, 2, 3].map(sample);
  expect([500, 1000, 2500, 3000, 9000].map((time) => indexAfter(samples, time))).toEqual([0, 1, 2, 3, 3]);
});

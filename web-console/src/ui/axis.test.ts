import { expect, test } from 'vitest';
import { DURATION_STEPS, durationLabels } from './axis';

test('the labels of a duration axis are whole numbers of one unit', () => {
  expect(durationLabels([0, 30_000, 60_000, 90_000]).join().replaceAll('\u202f', ' ')).toBe('0 s,30 s,60 s,90 s');
  for (const step of DURATION_STEPS.slice(0, 35)) {
    expect(durationLabels([step, 2 * step]).join()).toMatch(/^\d{1,3}\u202f(\w+),\d{1,4}\u202f\1$/);
  }
});

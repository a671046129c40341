import { expect, test } from 'vitest';
import { withGaps } from './gaps';

test('the line breaks where samples are missing', () => {
  expect(
    withGaps(
      [1, 2, 9],
      [
        [5, 6, 7],
        [1, null, 3],
      ],
      3,
    ),
  ).toEqual([
    [1, 2, 3, 9],
    [5, 6, null, 7],
    [1, null, null, 3],
  ]);
});

test('a longer sampling interval is not a gap', () => {
  expect(withGaps([0, 5, 10], [[1, 2, 3]], 15)).toEqual([
    [0, 5, 10],
    [1, 2, 3],
  ]);
});

import { expect, test } from 'vitest';
import { letterOf, strips } from './strips';

test('letters continue with AA after Z', () => {
  expect([0, 25, 26, 51, 52, 701, 702].map(letterOf)).toEqual(['A', 'Z', 'AA', 'AZ', 'BA', 'ZZ', 'AAA']);
});

test('a partition shows its current member before its target member', () => {
  const member = { protocol: 'consumer', memberEpoch: 2 };
  const { topics } = strips([
    {
      ...member,
      member: 'one',
      assignment: [{ topic: 'orders', partitions: [1, 0] }],
      target: [{ topic: 'orders', partitions: [0] }],
    },
    { ...member, member: 'two', assignment: [], target: [{ topic: 'orders', partitions: [1, 2] }] },
  ]);
  expect(topics).toEqual([
    {
      topic: 'orders',
      boxes: [
        { partition: 0, member: 'one', letter: 'A', coming: false },
        { partition: 1, member: 'one', letter: 'A', coming: false },
        { partition: 2, member: 'two', letter: 'B', coming: true },
      ],
    },
  ]);
});

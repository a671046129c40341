import { expect, test } from 'vitest';
import type { Schema } from '../api/client';
import { lagCause } from './lagCause';

const lag = (...seconds: number[]) =>
  ({
    lagSeconds: Math.max(...seconds),
    partitions: seconds.map((lagSeconds, partition) => ({
      topic: 'orders',
      partition,
      lagSeconds,
      committedOffset: 3,
      member: 'a',
    })),
  }) as Schema['GroupLag'];

test('records in transit need no explanation', () => {
  expect(lagCause(lag(0, 5), 0)).toBeUndefined();
});

test('missing members, one partition and many partitions are told apart', () => {
  expect(lagCause(lag(600, 0), 0)).toContain('has no members');
  expect(lagCause(lag(0, 600), 1)).toContain('Only partition 1 of orders');
  expect(lagCause(lag(600, 600, 0), 1)).toContain('2 partitions of 3 are behind');
});

test('an open transaction is named instead of the member', () => {
  const blocker = { topic: 'orders', partition: 1, transaction: 'billing-1' };
  expect(lagCause(lag(0, 600), 1, [blocker])).toContain(
    'partition 1 of orders, the group waits for the open transaction billing-1',
  );
  expect(lagCause(lag(600, 600), 1, [blocker])).toContain('1 of the 2 partitions');
  expect(lagCause(lag(600, 600), 0, [blocker])).toContain('start its consumers');
});

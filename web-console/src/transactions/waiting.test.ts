import { expect, test } from 'vitest';
import type { Schema } from '../api/client';
import { remainingMs, openDurationMs } from './transactionColumns';
import { waitingPartitions } from './waiting';

const open: Schema['Transaction'] = {
  transaction: 'billing-1',
  state: 'ongoing',
  producerId: 7,
  producerEpoch: 0,
  startedAt: '2026-01-01T00:00:00Z',
  timesOutAt: '2026-01-01T00:01:00Z',
  partitions: [
    { topic: 'orders', partitions: [0, 2] },
    { topic: 'invoices', partitions: [1] },
  ],
};

test('an open transaction has an age and some time left', () => {
  const now = Date.parse('2026-01-01T00:00:40Z');
  expect([openDurationMs(open, now), remainingMs(open, now)]).toEqual([40_000, 20_000]);
  expect(remainingMs(open, now + 60_000)).toBe(0);
  expect(openDurationMs({ ...open, startedAt: undefined }, now)).toBeUndefined();
});

test('readers wait only in the partitions of the transaction', () => {
  expect(waitingPartitions('orders', [open])).toEqual(new Set([0, 2]));
  expect(waitingPartitions('others', [open]).size).toBe(0);
});

import { expect, test } from 'vitest';
import { partitionHealth } from './partitionHealth';

test('the worst state of a partition is named', () => {
  expect(partitionHealth({ controller: 1, offline: 2, underReplicated: 3 })).toEqual({ bad: true, more: '2 offline' });
  expect(partitionHealth({ controller: 1, offline: 0, underReplicated: 3 }).more).toBe('3 under-replicated');
  expect(partitionHealth({ controller: 0, offline: 0, underReplicated: 0 }).more).toBe('all in sync');
});

test('without a controller, the partitions are not said to be in sync', () => {
  expect(partitionHealth({ offline: 0, underReplicated: 0 })).toEqual({ bad: true, more: 'state unknown' });
});

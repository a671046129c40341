import { expect, test } from 'vitest';
import { summarizeEvents } from './eventSummary';
import type { ClusterEvent } from './feed';

const at = (ms: number) => new Date(Date.UTC(2026, 0, 1) + ms).toISOString();
const event = (id: number, ms: number, type: string, details = {}): ClusterEvent => ({
  id,
  at: at(ms),
  type,
  node: 1,
  sentence: `event ${id}`,
  details,
});
const isr = (id: number, ms: number, now: string, before: string) =>
  event(id, ms, 'partition.isr', { isr: now, before });

test('partition changes after a node failure are combined into two sentences, at the position of the first', () => {
  const summaries = summarizeEvents([
    event(1, 0, 'node.fenced'),
    isr(2, 10, '[1, 2]', '[1, 2, 3]'),
    event(3, 11, 'partition.leader', { leader: 1 }),
    isr(4, 12, '[2]', '[2, 3]'),
    event(5, 13, 'partition.leader', { leader: 2 }),
    event(6, 14, 'partition.leader', { leader: 1 }),
    event(7, 20, 'node.silent'),
  ]);
  expect(summaries.map(({ sentence }) => sentence)).toEqual([
    'event 1',
    'The ISR of 2 partitions shrank',
    'Node 1 leads 2 more partitions. Node 2 leads 1 more partition',
    'event 7',
  ]);
});

test('a single change keeps its sentence, and later changes are separate', () => {
  const summaries = summarizeEvents([
    isr(1, 0, '[1]', '[1, 2]'),
    isr(2, 500, '[1, 2]', '[1]'),
    isr(3, 9_000, '[1]', '[1, 2]'),
    event(4, 9_001, 'lab.asked'),
  ]);
  expect(summaries.map(({ id }) => id)).toEqual([1, 2, 3]);
  expect(summaries[0]?.sentence).toBe('event 1');
});

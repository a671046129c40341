import { expect, test } from 'vitest';
import type { FlowSample } from './feed';
import { flowEndpointsAt } from './flowEndpoints';

const sample = (id: number, second: number, counts: object[]) =>
  ({
    id,
    at: new Date(second * 1000).toISOString(),
    counts: counts.map((count) => ({ node: 1, topic: 't', sizeBytes: 1, ...count })),
  }) as FlowSample;

test('only recently active clients are shown, with records per second', () => {
  const flow = [
    sample(1, 10, [{ kind: 'produce', client: 'gone', records: 900 }]),
    sample(2, 16, [
      { kind: 'produce', client: 'b', records: 50 },
      { kind: 'fetch', group: 'g', client: 'x', records: 20 },
    ]),
    sample(3, 17, [
      { kind: 'produce', client: 'a', records: 5 },
      { kind: 'replicate', peer: 2, records: 5 },
    ]),
    sample(4, 30, [{ kind: 'produce', client: 'later', records: 5 }]),
  ];
  const { sources, sinks } = flowEndpointsAt(flow, 18_000);
  expect([...sources]).toEqual([
    ['a', 1],
    ['b', 10],
  ]);
  expect([...sinks]).toEqual([['g', 4]]);
});

test('less active clients are combined', () => {
  const counts = Array.from({ length: 8 }, (_, at) => ({ kind: 'produce', client: `c${at}`, records: 5 * (at + 1) }));
  expect([...flowEndpointsAt([sample(1, 10, counts)], 10_000).sources]).toEqual([
    ['c4', 5],
    ['c5', 6],
    ['c6', 7],
    ['c7', 8],
    ['others', 10],
  ]);
});

import { expect, test } from 'vitest';
import type { ServingNode } from '../api/serving';
import { failoverTargets, findTarget, handoverHash, parseHandover } from './failover';

const node = (id: number, port: number, fenced = false) =>
  ({
    id,
    fenced,
    endpoints: [{ listener: 'rest', host: '10.0.0.7', port }],
  }) as unknown as ServingNode['nodes'][number];

const serving = (...nodes: ServingNode['nodes']): ServingNode => ({ self: 2, nodes });

const at = (address: string) => new URL(address) as unknown as Location;

test('failover keeps the URL of the page and prefers nodes that are not fenced', () => {
  const known = serving(node(1, 8080, true), node(2, 8090), node(3, 8100));
  expect(
    failoverTargets(known, at('http://localhost:8090/console/topics/a/messages?from=7&key=b')).map(({ page }) => page),
  ).toEqual([
    'http://10.0.0.7:8100/console/topics/a/messages?from=7&key=b',
    'http://10.0.0.7:8080/console/topics/a/messages?from=7&key=b',
  ]);
});

test('nodes with TLS are called with TLS', () => {
  const others = failoverTargets(serving(node(1, 8080), node(2, 8090)), at('https://localhost:8090/console/live'));
  expect(others.map(({ origin }) => origin)).toEqual(['https://10.0.0.7:8080']);
});

test('the page does not fail over behind a proxy', () => {
  const known = serving(node(1, 8080), node(2, 8090));
  for (const address of [
    'http://kafka.example.com/console/live',
    'https://kafka.example.com/console/',
    'http://node:8090/jofka/console/live',
  ]) {
    expect(failoverTargets(known, at(address)), address).toEqual([]);
  }
  expect(failoverTargets(serving(node(1, 81), node(2, 80)), at('http://node/console/live'))).toHaveLength(1);
});

test('the page fails over only if its own node does not respond, and to one that does', async () => {
  const others = failoverTargets(
    serving(node(1, 8080), node(2, 8090), node(3, 8100)),
    at('http://localhost:8090/console/live'),
  );
  const next = (...living: string[]) => findTarget(others, async (origin) => living.includes(origin));
  expect(await next('', 'http://10.0.0.7:8080')).toBeUndefined();
  expect((await next('http://10.0.0.7:8100'))?.id).toBe(3);
  expect(await next()).toBeUndefined();
});

test('the new page learns about the failover, and ignores any other hash', () => {
  expect(parseHandover(handoverHash(2, 'dark'))).toEqual({ gone: 2, theme: 'dark' });
  expect(['', '#', '#gone=', '#gone=x1', '#theme=dark'].map(parseHandover)).toEqual(Array(5).fill(undefined));
});

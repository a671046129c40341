import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { advance, fakeNode, gateway, never, problem, type Reply, rejection, watch } from './fakeNode.js';
import { Jofka } from './index.js';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const page = (cursor: string, records: object[] = [], more = {}) => ({ cursor, records, ...more });

const inTurn = (replies: Reply[]) => () => replies.shift() ?? never();

function collect(records: AsyncIterable<{ value: unknown }>) {
  const values: unknown[] = [];
  const read = async () => {
    for await (const { value } of records) {
      values.push(value);
    }
  };
  return { values, end: watch(read()) };
}

test('a tail continues at its cursor, at the given addresses only, and reports what it cannot read', async () => {
  const unavailable = [{ partition: 1, problem: problem(503, 'NOT_LEADER') }];
  const replies = [
    page('c1'),
    gateway(502),
    page('c2', [{ value: 'a' }], { unavailable, lagged: [{ partition: 0, fromOffset: 1, toOffset: 5 }] }),
    page('c3', [{ valueBase64: '/w==' }], { unavailable }),
  ];
  const { jofka, requests, warnings } = fakeNode(inTurn(replies), { url: ['http://a/jofka/', 'http://b'] });
  const stop = new AbortController();
  const tail = jofka.tail('t', { signal: stop.signal });
  const { values, end } = collect(tail);
  await advance(1000);
  stop.abort();
  await advance(0);
  expect(values).toEqual(['a', new Uint8Array([255])]);
  expect(requests.map(({ url }) => url.replace(/\/api\/v1\/topics\/t\/records.*(from|cursor)=(\w+).*/, ' $2'))).toEqual(
    ['http://a/jofka latest', 'http://a/jofka c1', 'http://b c1', 'http://b c2', 'http://b c3'],
  );
  expect(warnings).toEqual(
    [/502/, /t:0 .* 5 instead of 1/, /t:1 cannot be read/].map((text) => expect.stringMatching(text)),
  );
  expect([end, tail.cursor, vi.getTimerCount()]).toEqual([{ isSettled: true }, 'c3', 0]);
});

test('a token supplier that throws or hangs, and a 401, are outages, while a 403 is final', async () => {
  const tokens = [() => Promise.reject(new Error('away')), never, () => 'se\ncret', () => 'old', async () => 'new'];
  const replies = [rejection(401, 'UNAUTHENTICATED'), rejection(403, 'FORBIDDEN')];
  const { jofka, requests, warnings } = fakeNode(inTurn(replies), { token: () => tokens.shift()?.() ?? '' });
  const { end } = collect(jofka.tail('t'));
  await advance(60_000);
  expect(requests.map(({ headers }) => headers.Authorization)).toEqual(['Bearer old', 'Bearer new']);
  expect(warnings).toHaveLength(4);
  expect(warnings.join()).not.toContain('cret');
  expect(end.error).toMatchObject({ code: 'FORBIDDEN', status: 403 });
});

test('a request is not repeated before Retry-After', async () => {
  const busy = Response.json(problem(429, 'TOO_MANY_REQUESTS'), { status: 429, headers: { 'Retry-After': '7' } });
  const { jofka, requests } = fakeNode(inTurn([busy]));
  collect(jofka.tail('t'));
  await advance(6999);
  expect(requests).toHaveLength(1);
  await advance(1);
  expect(requests).toHaveLength(2);
});

test.each([{ valueError: 'No such schema.' }, { unreadable: 'Damaged.' }, { valueBase64: '/w==' }])(
  'an undecodable record ends a tail, unless a callback takes it: %j',
  async (record) => {
    const tailWith = (onUndecodable?: () => void) =>
      fakeNode(inTurn([page('c', [record, { value: 'a' }])])).jofka.tail('t', { valueFormat: 'text', onUndecodable });
    const callback = vi.fn();
    const [strict, tolerant] = [collect(tailWith()), collect(tailWith(callback))];
    await advance(0);
    expect(strict).toMatchObject({ values: [], end: { error: { code: 'UNDECODABLE' } } });
    expect(tolerant.values).toEqual(['a']);
    expect(callback).toHaveBeenCalledOnce();
  },
);

test('addresses and names that would lead elsewhere are rejected at once', () => {
  for (const url of ['localhost:8080', 'http://ann:secret@node', 'http://node?a', []]) {
    expect(() => new Jofka({ url })).toThrow(TypeError);
  }
  expect(() => new Jofka({ url: 'http://node' }).tail('..')).toThrow(TypeError);
});

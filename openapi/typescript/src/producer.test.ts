import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { advance, fakeNode, gateway, never, rejection, type Seen, watch } from './fakeNode.js';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** A topic that honours sequence numbers, and rejects requests with the value `bad`. Values that end in `!` go to partition 1. */
function fakeTopic() {
  const log: unknown[] = [];
  const newest = new Map<string, { sequence: number; results: object[] }>();
  const topic = { log, store, isStrict: true, producers: 0, forget: () => newest.clear() };
  function store({ action, url, headers, body }: Seen) {
    if (action === 'producers') {
      return { producerId: ++topic.producers };
    }
    const values: unknown[] = body.records.map(({ value }: { value: unknown }) => value);
    if (topic.isStrict && values.includes('bad')) {
      const errors = [{ pointer: `/records/${values.indexOf('bad')}/value`, code: 'INVALID_RECORD', detail: 'Bad.' }];
      return rejection(422, 'INVALID_RECORD', { errors });
    }
    if (url.includes('dryRun')) {
      return { results: [], partitions: values.map((value) => Number(`${value}`.endsWith('!'))) };
    }
    const key = `${url} ${headers['Producer-Id']}`;
    const sequence = Number(headers['Producer-Seq']);
    const before = newest.get(key) ?? { sequence: -1, results: [{}] };
    if (sequence === before.sequence) {
      return { results: before.results };
    }
    if (sequence !== before.sequence + before.results.length) {
      return rejection(409, 'SEQUENCE_GAP');
    }
    const results = values.map((value) => ({ offset: log.push(value) - 1 }));
    newest.set(key, { sequence, results });
    return { results };
  }
  return topic;
}

const isAppend = ({ url }: Seen) => url.includes('/partitions/');

test('records are stored once and in order through every kind of outage', async () => {
  const topic = fakeTopic();
  const faults = [
    () => Promise.reject(new TypeError('fetch failed')),
    () => gateway(502),
    () => gateway(200),
    never,
    () => rejection(504, 'OUTCOME_UNKNOWN'),
    () => rejection(401, 'UNAUTHENTICATED'),
  ];
  const { jofka, requests, warnings } = fakeNode((request) => {
    const reply = topic.store(request);
    return (isAppend(request) && requests.filter(isAppend).length % 2 === 1 && faults.shift()?.()) || reply;
  });
  const producer = jofka.producer({ maxRequestBytes: 100 });
  const values = Array.from({ length: 50 }, (_, index) => `é${index}`);
  const sent = watch(Promise.all(values.map((value) => producer.send('t', { value }))));
  await advance(60_000);
  expect(topic.log).toEqual(values);
  expect(sent.value?.map(({ offset }) => offset)).toEqual([...values.keys()]);
  expect(warnings).toHaveLength(6);
  expect(
    Math.max(...requests.filter(isAppend).map(({ body }) => Buffer.byteLength(JSON.stringify(body)))),
  ).toBeLessThanOrEqual(100);
});

test('a partition without a leader is repeated alone, before any later record', async () => {
  const topic = fakeTopic();
  let hasLeader = false;
  const { jofka } = fakeNode((request) =>
    hasLeader || !request.url.includes('/partitions/1/') ? topic.store(request) : rejection(503, 'NOT_LEADER'),
  );
  const producer = jofka.producer();
  const sends = ['a', 'b!'].map((value) => watch(producer.send('t', { value })));
  await advance(1);
  expect(sends.map(({ isSettled }) => isSettled)).toEqual([true, false]);
  watch(producer.send('t', { value: 'c!' }));
  await advance(1000);
  hasLeader = true;
  await advance(10_000);
  expect(topic.log).toEqual(['a', 'b!', 'c!']);
});

test('a leader that has forgotten the producer gets a new id', async () => {
  const topic = fakeTopic();
  const producer = fakeNode(topic.store).jofka.producer();
  for (const value of ['a', 'b']) {
    watch(producer.send('t', { value }));
    await advance(1000);
    topic.forget();
  }
  expect(topic.log).toEqual(['a', 'b']);
});

test('the numbers of records with an unknown outcome are not used for others', async () => {
  const topic = fakeTopic();
  let isLost = true;
  const { jofka } = fakeNode((request) => {
    const reply = topic.store(request);
    return isLost && isAppend(request) ? gateway(504) : reply;
  });
  const producer = jofka.producer({ deliveryTimeoutMs: 1000 });
  const first = watch(producer.send('t', { value: 'a' }));
  await advance(2000);
  isLost = false;
  watch(producer.send('t', { value: 'b' }));
  await advance(1000);
  expect(first.error).toMatchObject({ code: 'DELIVERY_TIMEOUT', mayBeStored: true });
  expect(topic.log).toEqual(['a', 'b']);
});

test.each([
  ['the node names it', undefined],
  ['a gateway rejects the request', () => gateway(413)],
  ['its partition rejects all', (request: Seen) => isAppend(request) && rejection(422, 'INVALID_RECORD')],
])('a bad record fails alone if %s', async (_, reject) => {
  const topic = fakeTopic();
  topic.isStrict = !reject;
  const { jofka } = fakeNode(
    (request) => (JSON.stringify(request).includes('"bad"') && reject?.(request)) || topic.store(request),
  );
  const producer = jofka.producer();
  const sends = ['a', 'bad', '\ud83d', 'b', 'c'].map((value) => watch(producer.send('t', { value })));
  await advance(1000);
  expect(topic.log).toEqual(['a', 'b', 'c']);
  expect(sends.map(({ value }) => value?.offset)).toEqual([0, undefined, undefined, 1, 2]);
  expect(sends[1]?.error).toMatchObject({ mayBeStored: false });
});

test('records that an unanswered attempt has stored are not stored again when the topic has become stricter', async () => {
  const topic = fakeTopic();
  const { jofka, requests } = fakeNode((request) => {
    topic.isStrict = requests.filter(isAppend).length > 1;
    const reply = topic.store(request);
    return topic.isStrict || !isAppend(request) ? reply : gateway(504);
  });
  const producer = jofka.producer();
  const sends = ['a', 'bad'].map((value) => watch(producer.send('t', { value })));
  await advance(1000);
  expect(topic.log).toEqual(['a', 'bad']);
  expect(sends).toMatchObject([{ error: { mayBeStored: true } }, { error: { mayBeStored: true } }]);
});

test('each record gets its own delivery timeout, and the error says whether it may be stored', async () => {
  let reply = () => rejection(401, 'UNAUTHENTICATED');
  const topic = fakeTopic();
  const producer = fakeNode((request) => (isAppend(request) ? reply() : topic.store(request))).jofka.producer({
    deliveryTimeoutMs: 10_000,
  });
  const first = watch(producer.send('t', { value: 1 }));
  await advance(100);
  const second = watch(producer.send('t', { value: 2 }));
  await advance(5000);
  const third = watch(producer.send('t', { value: 3 }));
  await advance(5001);
  expect([first, second]).toMatchObject(Array(2).fill({ error: { code: 'DELIVERY_TIMEOUT', mayBeStored: false } }));
  expect(third.isSettled).toBe(false);
  reply = () => gateway(504);
  await advance(5000);
  expect(third.error).toMatchObject({ code: 'DELIVERY_TIMEOUT', mayBeStored: true });
});

test('a full buffer rejects records until it has drained, and close waits for the rest', async () => {
  const topic = fakeTopic();
  let isUp = false;
  const { jofka } = fakeNode((request) => (isUp ? topic.store(request) : gateway(503)));
  const producer = jofka.producer({ maxBufferBytes: 3000 });
  const sends = [1, 2, 3].map(() => watch(producer.send('t', { value: 'x'.repeat(1000) })));
  const waits = [watch(producer.ready()), watch(producer.close())];
  await advance(1000);
  expect(sends[2]?.error).toMatchObject({ code: 'BUFFER_FULL' });
  expect(waits.map(({ isSettled }) => isSettled)).toEqual([false, false]);
  isUp = true;
  await advance(5000);
  expect(waits.map(({ isSettled }) => isSettled)).toEqual([true, true]);
  expect(topic.log).toHaveLength(2);
  expect(vi.getTimerCount()).toBe(0);
  await expect(producer.send('t', { value: 1 })).rejects.toMatchObject({ code: 'CLOSED' });
});

test('a steady source sends one batch in each lingerMs', async () => {
  const { jofka, requests } = fakeNode(fakeTopic().store);
  const producer = jofka.producer();
  for (let value = 0; value < 100; value++) {
    watch(producer.send('t', { value }));
    await advance(1);
  }
  expect(requests.filter(isAppend)).toHaveLength(11);
});

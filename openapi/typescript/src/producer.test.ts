import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { advance, fakeNode, gateway, never, problem, rejection, type Seen, watch } from './fakeNode.js';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** A topic that honours idempotency keys, and rejects requests with the value `bad`. */
function fakeTopic() {
  const log: unknown[] = [];
  const keys = new Map<string, { body: string; results: object[] }>();
  const topic = { log, store, isStrict: true };
  function store({ headers, body }: Seen) {
    const values: unknown[] = body.records.map(({ value }: { value: unknown }) => value);
    if (topic.isStrict && values.includes('bad')) {
      const errors = [{ pointer: `/records/${values.indexOf('bad')}/value`, code: 'INVALID_RECORD', detail: 'Bad.' }];
      return rejection(422, 'INVALID_RECORD', { errors });
    }
    const key = String(headers['Idempotency-Key']);
    const first = keys.get(key) ?? {
      body: JSON.stringify(body),
      results: values.map((value) => ({ partition: 0, offset: log.push(value) - 1 })),
    };
    keys.set(key, first);
    return first.body === JSON.stringify(body) ? { results: first.results } : rejection(422, 'KEY_REUSED');
  }
  return topic;
}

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
    return (requests.length % 2 === 1 && faults.shift()?.()) || reply;
  });
  const producer = jofka.producer({ maxRequestBytes: 100 });
  const values = Array.from({ length: 50 }, (_, index) => `é${index}`);
  const sent = watch(Promise.all(values.map((value) => producer.send('t', { value }))));
  await advance(60_000);
  expect(topic.log).toEqual(values);
  expect(sent.value?.map(({ offset }) => offset)).toEqual([...values.keys()]);
  expect(warnings).toHaveLength(6);
  expect(Math.max(...requests.map(({ body }) => Buffer.byteLength(JSON.stringify(body))))).toBeLessThanOrEqual(100);
});

test('after a 207, the same request is repeated before any later record', async () => {
  const replies = [
    { results: [{ offset: 1 }, { problem: problem(503, 'NOT_LEADER') }] },
    { results: [{ offset: 1 }, { offset: 2 }] },
    { results: [{ offset: 3 }] },
  ];
  const { jofka, requests } = fakeNode(() => replies.shift() ?? never());
  const producer = jofka.producer();
  const sends = ['a', 'b'].map((value) => watch(producer.send('t', { value })));
  await advance(1);
  expect(sends.map(({ isSettled }) => isSettled)).toEqual([true, false]);
  sends.push(watch(producer.send('t', { value: 'c' })));
  await advance(1000);
  expect(requests[1]).toEqual(requests[0]);
  expect(sends.map(({ value }) => value?.offset)).toEqual([1, 2, 3]);
});

test.each([
  ['the node names it', undefined],
  ['a gateway rejects the request', () => gateway(413)],
  [
    'its partition rejects all',
    (count: number) => ({ results: Array(count).fill({ problem: problem(422, 'INVALID_RECORD') }) }),
  ],
])('a bad record fails alone if %s', async (_, reject) => {
  const topic = fakeTopic();
  const { jofka } = fakeNode((request) =>
    reject && JSON.stringify(request.body).includes('bad') ? reject(request.body.records.length) : topic.store(request),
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
    topic.isStrict = requests.length > 1;
    const reply = topic.store(request);
    return topic.isStrict ? reply : gateway(504);
  });
  const producer = jofka.producer();
  const sends = ['a', 'bad'].map((value) => watch(producer.send('t', { value })));
  await advance(1000);
  expect(topic.log).toEqual(['a', 'bad']);
  expect(sends).toMatchObject([{ error: { mayBeStored: true } }, { error: { mayBeStored: true } }]);
});

test('each record gets its own delivery timeout, and the error says whether it may be stored', async () => {
  let reply = () => rejection(401, 'UNAUTHENTICATED');
  const producer = fakeNode(() => reply()).jofka.producer({ deliveryTimeoutMs: 10_000 });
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

test('a steady source takes one idempotency key in each lingerMs', async () => {
  const { jofka, requests } = fakeNode(fakeTopic().store);
  const producer = jofka.producer();
  for (let value = 0; value < 100; value++) {
    watch(producer.send('t', { value }));
    await advance(1);
  }
  expect(requests).toHaveLength(11);
});

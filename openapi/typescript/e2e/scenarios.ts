// The packed client against the node at JOFKA_URL. TypeScriptClientIT compiles and runs this file.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setTimeout } from 'node:timers/promises';
import { type ClientOptions, type IncomingRecord, Jofka, type SendError, type TailOptions } from '@jofka/client';

const url = String(process.env.JOFKA_URL);
const client = (options: Partial<ClientOptions> = {}) => new Jofka({ url, onWarning: () => {}, ...options });

async function api(method: string, path: string, body?: object) {
  const headers = { 'Content-Type': 'application/json' };
  const response = await fetch(`${url}/api/v1${path}`, { method, headers, body: JSON.stringify(body) });
  const text = await response.text();
  assert.ok(response.ok, text);
  return text && JSON.parse(text);
}

async function until(holds: () => boolean | Promise<boolean>) {
  while (!(await holds())) {
    await setTimeout(20);
  }
}

async function fill(name: string, partitions: number, values: string[]) {
  await api('POST', '/topics', { name, partitions });
  const records = values.map((value, index) => ({ value, partition: index % partitions }));
  await api('POST', `/topics/${name}/records`, { records });
}

async function read(topic: string, count: number, options: TailOptions = {}) {
  const records: IncomingRecord[] = [];
  for await (const record of client().tail(topic, { from: 'earliest', ...options })) {
    if (records.push(record) === count) {
      break;
    }
  }
  return records;
}

const committed = async (group: string): Promise<number[]> =>
  (await api('GET', `/groups/${group}/offsets`)).items.map(({ offset }: { offset: number }) => offset);

test('bad records fail alone, and the others are stored once although responses are lost', async () => {
  await api('POST', '/topics', { name: 'small', partitions: 1, configs: { 'max.message.bytes': 1000 } });
  let requests = 0;
  const producer = client({
    fetch: async (address, init) => {
      const response = await fetch(address, init);
      return ++requests % 2 === 1 ? new Response('<h1>Bad Gateway</h1>', { status: 502 }) : response;
    },
  }).producer();
  const good = Array.from({ length: 8 }, (_, index) => `${index}`.padEnd(300, 'x'));
  const bad = [{ value: 'x'.repeat(2000) }, { value: 'a', partition: 9 }, { value: '\ud83d' }];
  const outcomes = [...bad, ...good.map((value) => ({ value }))].map((record) =>
    producer.send('small', record).then(
      ({ offset }) => offset,
      ({ code }: SendError) => code,
    ),
  );
  assert.deepEqual(await Promise.all(outcomes), [
    'RECORD_TOO_LARGE',
    'INVALID_PARTITION',
    'INVALID_RECORD',
    ...good.keys(),
  ]);
  assert.equal((await api('GET', '/topics/small/records')).records.length, good.length);
});

test('bytes, digits, tombstones and headers come back', async () => {
  await api('POST', '/topics', { name: 'kinds', partitions: 1 });
  const producer = client().producer();
  const values = [Buffer.from([255, 0]), { id: 9007199254740993n }, null, 'café 😀'];
  await Promise.all(values.map((value) => producer.send('kinds', { value, headers: { a: new Uint8Array([254]) } })));
  const records = await read('kinds', 4);
  assert.deepEqual(
    records.map(({ value }) => value),
    [new Uint8Array([255, 0]), { id: 9007199254740993n }, null, 'café 😀'],
  );
  assert.deepEqual(records[0]?.headers, [{ name: 'a', value: new Uint8Array([254]) }]);
});

test('a consumer whose handler fails commits the records before, and hands over a partition', async () => {
  await fill('stuck', 2, ['a', 'b', 'hard', 'hard', 'c', 'd']);
  const options = { group: 'stuck', topics: ['stuck'], concurrency: 2, sessionTimeoutMs: 12_000 };
  const handled: string[] = [];
  let isRepaired = false;
  const first = client().consumer<string>(options, ({ value }) => {
    assert.ok(isRepaired || value !== 'hard');
    handled.push(value);
  });
  await until(async () => handled.length === 2 && String(await committed('stuck')) === '1,1');
  const second = client().consumer<string>(options, ({ value }) => handled.push(value));
  await until(() => handled.length === 4);
  isRepaired = true;
  await until(() => handled.length === 6);
  await Promise.all([first.close(), second.close()]);
  assert.deepEqual(handled.sort(), ['a', 'b', 'c', 'd', 'hard', 'hard']);
  assert.deepEqual(await committed('stuck'), [3, 3]);
});

test('a consumer that was removed joins again', async () => {
  await fill('fenced', 1, ['a']);
  const attempts: AbortSignal[] = [];
  const options = { group: 'fenced', topics: ['fenced'], sessionTimeoutMs: 12_000 };
  const consumer = client().consumer(options, async (_, { signal }) => {
    if (attempts.push(signal) === 1) {
      const { items } = await api('GET', '/groups/fenced/members');
      await api('DELETE', `/groups/fenced/members/${items[0].member}`);
      await until(() => signal.aborted);
    }
  });
  await until(() => attempts.length === 2);
  await consumer.close();
  assert.deepEqual(await committed('fenced'), [1]);
});

test('a tail reports a gap, and ends with its topic', async () => {
  await fill('short', 1, ['a', 'b', 'c']);
  const { cursor } = await api('GET', '/topics/short/records?maxRecords=1');
  await api('POST', '/topics/short/partitions/0/truncate', { beforeOffset: 2 });
  const seen: unknown[] = [];
  await assert.rejects(
    async () => {
      for await (const { value } of client().tail('short', { cursor, onGap: (gap) => seen.push(gap) })) {
        seen.push(value);
        await api('DELETE', '/topics/short');
      }
    },
    { status: 404 },
  );
  assert.deepEqual(seen, [{ topic: 'short', partition: 0, fromOffset: 1, toOffset: 2 }, 'c']);
});

test('a worker extends a lock, releases after a throw, and waits for its job when it closes', async () => {
  await fill('tasks', 1, ['a']);
  await api('PUT', '/queues/tasks', { topics: ['tasks'], configs: { 'queue.backoff.ms': '1' } });
  let isExtended = false;
  const watched = client({
    fetch: async (address, init) => {
      const response = await fetch(address, init);
      isExtended ||= String(init.body).includes('"extend"') && response.status === 200;
      return response;
    },
  });
  const worker = watched.worker({ queue: 'tasks', lockMs: 9000 }, async ({ deliveryCount }) => {
    assert.equal(deliveryCount, 2, 'half an emoji: \ud83d');
    void worker.close();
    await until(() => isExtended);
  });
  await worker.done;
  assert.equal((await api('GET', '/queues/tasks/jobs/tasks/0/0')).state, 'done');
});

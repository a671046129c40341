import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { advance, after, fakeNode, gateway, never, type Reply, rejection, type Seen, watch } from './fakeNode.js';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const OPTIONS = { group: 'g', topics: ['t'] };

/** A group on one partition. A cursor is the next offset, and `fault` may answer in place of the node. */
function fakeGroup(values: string[], fault: (request: Seen) => Reply | undefined = () => undefined) {
  const group = { committed: 0, isMember: false, joins: 0 };
  const serve = ({ method, action, body }: Seen) => {
    if (method === 'PUT' || method === 'DELETE') {
      group.isMember = method === 'PUT';
      group.joins += Number(group.isMember);
      return group.isMember ? { cursor: `${group.committed}` } : new Response(null, { status: 204 });
    }
    if (method === 'GET') {
      return { id: 'id-of-t' };
    }
    if (action !== 'heartbeat') {
      group.committed = body.offsets?.[0].offset ?? Number(body.cursor);
    }
    if (action !== 'poll') {
      return { cursor: body.cursor };
    }
    const records = values
      .map((value, offset) => ({
        topic: 't',
        partition: 0,
        offset,
        value,
        valueError: value === '?' ? 'No.' : undefined,
      }))
      .slice(group.committed);
    const page = { records, cursor: `${values.length}` };
    return records.length > 0 ? page : after(body.waitMs).then(() => page);
  };
  return { group, ...fakeNode((request) => fault(request) ?? serve(request)) };
}

test('a handler that throws gets its record again, and nothing is committed past it', async () => {
  const { jofka, group, warnings } = fakeGroup(['a', 'b', 'c']);
  const handled: unknown[] = [];
  const consumer = jofka.consumer(OPTIONS, ({ value }, { attempt }) => {
    if (value === 'b' && attempt < 10) {
      throw new Error('not yet');
    }
    handled.push(value);
  });
  await advance(20_000);
  expect([handled, group.committed]).toEqual([['a'], 1]);
  await advance(100_000);
  expect([handled, group.committed, warnings.length]).toEqual([['a', 'b', 'c'], 3, 9]);
  await consumer.close();
  expect(group).toMatchObject({ isMember: false, joins: 1 });
});

test('close waits for the running handler, with heartbeats, and commits only what is handled', async () => {
  const { jofka, group, requests } = fakeGroup(['a', 'b']);
  const consumer = jofka.consumer(OPTIONS, () => after(100_000));
  await advance(1000);
  const closed = watch(consumer.close());
  await advance(98_000);
  expect([closed.isSettled, group.committed]).toEqual([false, 0]);
  expect(requests.filter(({ action }) => action === 'heartbeat')).toHaveLength(33);
  await advance(1000);
  expect([closed, group.isMember, vi.getTimerCount()]).toEqual([{ isSettled: true }, false, 0]);
  expect(requests.at(-2)?.body.offsets).toEqual([{ topic: 't', partition: 0, offset: 1, topicId: 'id-of-t' }]);
});

test('close commits a page whose next poll has not reached a node', async () => {
  const { jofka, group } = fakeGroup(['a'], ({ action, body }) =>
    action === 'poll' && body.cursor === '1' ? never() : undefined,
  );
  const consumer = jofka.consumer(OPTIONS, () => {});
  await advance(1000);
  await consumer.close();
  expect(group).toMatchObject({ committed: 1, isMember: false });
});

test.each([
  ['is fenced', () => rejection(409, 'FENCED_MEMBER_EPOCH'), 1],
  ['is replaced by its own delayed join', () => rejection(409, 'FENCED_INSTANCE_ID'), 1],
  ['reaches no node for a whole session', () => gateway(503), 15],
])('a consumer that %s aborts its handler, and gets the record again', async (_, reply, count) => {
  let left = count;
  const { jofka, group } = fakeGroup(['a', 'b'], ({ action }) =>
    action === 'heartbeat' && left-- >= 0 ? reply() : undefined,
  );
  const started: unknown[] = [];
  jofka.consumer(OPTIONS, ({ value }, { signal }) =>
    started.push(value) === 1 ? new Promise((resolve) => signal.addEventListener('abort', resolve)) : undefined,
  );
  await advance(60_000);
  expect(started).toEqual(['a', 'a', 'b']);
  expect(group).toMatchObject({ committed: 2, joins: 2 });
});

test('the consumer stops before a record that it cannot decode', async () => {
  const { jofka, group } = fakeGroup(['a', '?', 'b']);
  const done = watch(jofka.consumer(OPTIONS, ({ value }) => expect(value).toBe('a')).done);
  await advance(1000);
  expect(done.error).toMatchObject({ code: 'UNDECODABLE' });
  expect(group).toMatchObject({ committed: 1, isMember: false });
});

test('a record that cannot be decoded is committed only when onUndecodable has returned', async () => {
  const { jofka, group } = fakeGroup(['a', '?']);
  jofka.consumer({ ...OPTIONS, onUndecodable: () => after(10_000) }, () => {});
  await advance(9000);
  expect(group.committed).toBe(1);
  await advance(2000);
  expect(group.committed).toBe(2);
});

test('close fails after its timeout if no node takes the commit', async () => {
  let isDown = false;
  const { jofka } = fakeGroup(['a'], () => (isDown ? gateway(502) : undefined));
  const consumer = jofka.consumer(OPTIONS, () => {
    isDown = true;
  });
  await advance(1000);
  const closed = watch(consumer.close());
  await advance(30_000);
  expect([closed, vi.getTimerCount()]).toMatchObject([{ error: { status: 502 } }, 0]);
});

test('a poll that hangs is repeated within the session', async () => {
  const hangs = [never()];
  const { jofka, group } = fakeGroup(['a'], ({ action, body }) =>
    action === 'poll' && body.cursor === '1' ? hangs.shift() : undefined,
  );
  jofka.consumer(OPTIONS, () => {});
  await advance(30_000);
  expect(group).toMatchObject({ committed: 1, joins: 1 });
});

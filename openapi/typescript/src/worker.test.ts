import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import {
  advance,
  after,
  fakeNode,
  gateway,
  never,
  problem,
  type Reply,
  rejection,
  type Seen,
  watch,
} from './fakeNode.js';
import type { Job } from './index.js';
import type { Acknowledgement } from './schemas.js';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** A queue whose jobs have their value as their receipt. `fault` may answer in place of the node. */
function fakeQueue(values: string[], fault: (request: Seen) => Reply | undefined = () => undefined) {
  const acks: Acknowledgement[] = [];
  const take = (count: number) =>
    values.splice(0, values.includes('alone') ? 1 : count).map((value) => ({
      value,
      receipt: value,
      runAlone: value === 'alone',
      valueError: value === '?' ? 'No schema.' : undefined,
    }));
  const serve = async ({ action, body }: Seen) => {
    acks.push(...body.acks);
    if (action === 'receive' && values.length === 0) {
      await after(body.waitMs);
    }
    return { results: body.acks.map(() => ({})), records: take(body.maxRecords ?? 0) };
  };
  const outcomes = () => acks.filter(({ action }) => action !== 'extend');
  return { acks, outcomes, ...fakeNode((request) => fault(request) ?? serve(request)) };
}

const untilAborted = ({ signal }: Job) => new Promise((resolve) => signal.addEventListener('abort', resolve));

test('each way in which a job ends has its outcome, also when requests fail', async () => {
  const { jofka, outcomes, requests } = fakeQueue(['fine', 'throws', 'rejects', '?'], () =>
    requests.length % 2 === 1 ? rejection(401, 'UNAUTHENTICATED') : undefined,
  );
  jofka.worker({ queue: 'q' }, ({ value, reject }) => {
    if (value === 'throws') {
      throw new Error('half \ud83d');
    }
    return value === 'rejects' && reject('No use.');
  });
  await advance(10_000);
  expect(outcomes()).toEqual([
    { receipt: 'fine' },
    { receipt: 'throws', action: 'release', reason: 'Error: half \ufffd' },
    { receipt: 'rejects', action: 'reject', reason: 'No use.' },
    { receipt: '?', action: 'reject', reason: expect.stringContaining('No schema.') },
  ]);
});

test('a busy worker needs one request for each round of jobs', async () => {
  const { jofka, outcomes, requests } = fakeQueue(Array.from({ length: 40 }, (_, index) => `${index}`));
  jofka.worker({ queue: 'q', concurrency: 8 }, () => after(100));
  await advance(1000);
  expect(requests.map(({ body }) => body.maxRecords)).toEqual(Array(6).fill(8));
  expect(outcomes()).toHaveLength(40);
});

test('close waits for a long job and extends its lock, and gives back a job that arrives meanwhile', async () => {
  const waiting = ['long'];
  const { jofka, acks, outcomes } = fakeQueue(waiting);
  const worker = jofka.worker({ queue: 'q', concurrency: 2 }, () => after(95_000));
  await advance(1000);
  const closed = watch(worker.close());
  waiting.push('late');
  await advance(90_000);
  expect(closed.isSettled).toBe(false);
  await advance(5000);
  expect(acks.filter(({ action }) => action === 'extend')).toHaveLength(9);
  expect(outcomes()).toEqual([{ receipt: 'late', action: 'release', count: false }, { receipt: 'long' }]);
  expect([closed, vi.getTimerCount()]).toEqual([{ isSettled: true }, 0]);
});

test.each([
  [
    'the node says so',
    () => rejection(409, 'LOCK_LOST', { results: [{ problem: problem(409, 'LOCK_LOST') }] }),
    10_100,
  ],
  ['no node answers until it ends', () => gateway(502), 30_100],
])('a job whose lock is lost is aborted and not accepted: %s', async (_, reply, ms) => {
  let job: Job | undefined;
  const { jofka, outcomes } = fakeQueue(['a'], ({ action }) =>
    action === 'acknowledge' && !job?.signal.aborted ? reply() : undefined,
  );
  jofka.worker({ queue: 'q' }, (given) => {
    job = given;
    return untilAborted(given);
  });
  await advance(ms - 200);
  expect(job?.signal.aborted).toBe(false);
  await advance(200);
  expect(job?.signal.reason).toMatchObject({ code: 'LOCK_LOST' });
  expect(outcomes()).toEqual([{ receipt: 'a', action: 'release', count: false }]);
});

test('maxJobMs uses up an attempt, while an abort by close does not', async () => {
  const { jofka, outcomes } = fakeQueue(['a', 'b']);
  const worker = jofka.worker({ queue: 'q', maxJobMs: 5000 }, untilAborted);
  await advance(6000);
  const closed = watch(worker.close({ abortAfterMs: 1000 }));
  await advance(1100);
  expect(closed).toEqual({ isSettled: true });
  expect(outcomes()).toEqual([
    { receipt: 'a', action: 'release', reason: expect.stringContaining('JOB_TIMEOUT') },
    { receipt: 'b', action: 'release', count: false },
  ]);
});

test('a job that may have crashed a worker runs alone', async () => {
  const events: string[] = [];
  fakeQueue(['a', 'alone', 'b']).jofka.worker({ queue: 'q', concurrency: 3 }, async ({ value }) => {
    events.push(`+${value}`);
    await after(100);
    events.push(`-${value}`);
  });
  await advance(1000);
  expect(events).toEqual(['+a', '-a', '+alone', '-alone', '+b', '-b']);
});

test.each([
  ['a 403', () => rejection(403, 'FORBIDDEN'), 403],
  ['an outage that outlasts close', () => gateway(503), 503],
])('an outcome that cannot be sent fails the worker: %s', async (_, reply, status) => {
  const { jofka, requests } = fakeQueue(['a'], () => (requests.length > 1 ? reply() : undefined));
  const worker = jofka.worker({ queue: 'q' }, () => {});
  const done = watch(worker.done);
  await advance(1000);
  watch(worker.close());
  await advance(31_000);
  expect([done.isSettled, vi.getTimerCount()]).toEqual([true, 0]);
  expect(done.error).toMatchObject(status === 403 ? { status } : { retriable: true });
});

test.each([
  ['a page with 403', () => gateway(403)],
  ['a page with 400', () => gateway(400)],
  ['a long Retry-After', () => new Response('', { status: 503, headers: { 'Retry-After': '30' } })],
])('a long job keeps its lock although a gateway responds with %s', async (_, page) => {
  const pages = [page()];
  const { jofka, outcomes } = fakeQueue(['long'], ({ action }) =>
    action === 'acknowledge' ? pages.shift() : undefined,
  );
  jofka.worker({ queue: 'q' }, () => after(35_000));
  await advance(40_000);
  expect(outcomes()).toEqual([{ receipt: 'long' }]);
});

test('an outcome whose receive hangs is sent again within its lock', async () => {
  const hangs = [never()];
  const { jofka, outcomes } = fakeQueue(['a'], ({ body }) => (body.acks.length > 0 ? hangs.shift() : undefined));
  jofka.worker({ queue: 'q' }, () => after(6000));
  await advance(20_000);
  expect(outcomes()).toEqual([{ receipt: 'a' }]);
});

// usage: load SYSTEM PORT SERVER-PID WORKLOAD. Prints lines of metric, value and unit.
import { once } from 'node:events';
import { readFileSync, writeSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { setTimeout } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';
import { create, type Job, type Queue } from './queues.js';

const [system, port, pid, workload] = process.argv.slice(2);
const WORKERS = 32;
const VALUE = 'x'.repeat(100);
const isJofka = system === 'forced' || system === 'replicated' || system === 'client';
const queue = await create(system, Number(port));
const handled = new Int32Array(new SharedArrayBuffer(4));
const count = () => Atomics.add(handled, 0, 1);
const print = (metric: string, value: number, unit: string) => writeSync(1, `${metric}\t${value}\t${unit}\n`);

function serverMicros() {
  const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').replace(/.*\) /, '').split(' ');
  return (Number(fields[11]) + Number(fields[12])) * 10_000;
}

async function fill(into: Queue, jobs: number, job: (index: number) => Job = () => ({ value: VALUE })) {
  for (let from = 0; from < jobs; from += 1000) await into.add(Array.from({ length: 1000 }, (_, at) => job(from + at)));
}

async function reach(jobs: number) {
  while (Atomics.load(handled, 0) < jobs) await setTimeout(5);
  return { jobs: Atomics.load(handled, 0), ms: performance.now(), micros: serverMicros() };
}

/** The first fifth warms up the client. */
async function drain(jobs: number, start: () => unknown) {
  await fill(queue, jobs);
  start();
  const from = await reach(jobs / 5);
  const to = await reach(jobs);
  print('rate', ((to.jobs - from.jobs) * 1000) / (to.ms - from.ms), 'records/s');
  print('cpu', (to.micros - from.micros) / (to.jobs - from.jobs), 'us/record');
}

/** Each of these queues has an endpoint that never answers. It is another server than the healthy one, which must not spend time on their requests. */
async function silent() {
  const server = createServer((socket) => socket.resume().on('error', () => socket.destroy())).listen(0, '127.0.0.1', 2048);
  await once(server, 'listening');
  const queues: Queue[] = [];
  while (queues.length < 200) {
    const one = await create(system, Number(port));
    await one.add(Array.from({ length: 100 }, () => ({ value: VALUE })));
    await one.push?.(`http://127.0.0.1:${(server.address() as AddressInfo).port}`);
    queues.push(one);
  }
  return queues;
}

/** A queue with more delayed jobs than it can open. */
async function full() {
  const one = await create(system, Number(port));
  await fill(one, 1_010_000, (index) => ({ value: 'x', dueMs: Date.now() + 86_400_000 + index }));
  while (!(await one.isBlocked?.())) await setTimeout(200);
  return [one];
}

async function push(beside?: () => Promise<Queue[]>) {
  const [address] = await once(new Worker(new URL('receiver.js', import.meta.url), { workerData: handled }), 'message');
  const origin = `http://127.0.0.1:${address.port}`;
  const others = (await beside?.()) ?? [];
  await drain(isJofka ? 40_000 : 15_000, () => queue.push?.(origin));
  for (const one of others) await one.remove?.();
}

/** A million jobs with different times, of which the last 5,000 become due within five seconds. */
async function delayed() {
  const tomorrowMs = Date.now() + 86_400_000;
  await fill(queue, 995_000, (index) => ({ value: VALUE, dueMs: tomorrowMs + ((index * 7919) % 3_600_000) }));
  const lateMs: number[] = [];
  void queue.work(WORKERS, 1, (value) => {
    lateMs[count()] = Date.now() - Number(value);
  });
  const soonMs = Date.now() + 10_000;
  await fill(queue, 5000, (index) => ({ value: String(soonMs + index).padEnd(VALUE.length), dueMs: soonMs + index }));
  await reach(5000);
  lateMs.sort((a, b) => a - b);
  print('lateness_min', lateMs[0], 'ms');
  print('lateness_p50', lateMs[2500], 'ms');
  print('lateness_p99', lateMs[4950], 'ms');
}

// the numbers of jobs give each system a few seconds of work
const workloads: Record<string, () => Promise<void>> = {
  single: () => drain(isJofka ? 50_000 : 20_000, () => queue.work(WORKERS, 1, count)),
  jobs: () => drain(10_000, () => queue.work(WORKERS, 1, count)),
  serial: () => drain(3000, () => queue.work(1, 1, count)),
  waiting: () => drain(10_000, () => queue.work(WORKERS, 1, () => setTimeout(1 + (count() % 5)))),
  hundred: () => drain(isJofka ? 400_000 : 60_000, () => queue.work(WORKERS, 100, count)),
  push: () => push(),
  'push-beside-silent': () => push(silent),
  'push-beside-full': () => push(full),
  delayed,
};
await workloads[workload]();
process.exit(0);

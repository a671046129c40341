// One queue of each system, with its usual client for Node.js.
import { createHmac } from 'node:crypto';
import { Jofka } from '@jofka/client';
import { AckPolicy, jetstream, jetstreamManager, RetentionPolicy } from '@nats-io/jetstream';
import { connect as connectNats } from '@nats-io/transport-node';
import { connect as connectAmqp } from 'amqplib';
import { Queue as BullQueue, Worker } from 'bullmq';
import { Pool } from 'undici';

export type Job = { value: string; dueMs?: number };

export interface Queue {
  add(jobs: Job[]): Promise<unknown>;
  /** Starts workers that run until the process ends. Each holds at most `batch` jobs. */
  work(workers: number, batch: number, handle: (value: string) => void): Promise<unknown>;
  /** Signs and posts every job. */
  push?(origin: string): Promise<unknown>;
  isBlocked?(): Promise<boolean>;
  remove?(): Promise<unknown>;
}

const HOST = '127.0.0.1';
const JSON_TYPE = { 'content-type': 'application/json' };
const PUSH_CONCURRENCY = 32;
const times = <T>(count: number, start: () => Promise<T>) => Promise.all(Array.from({ length: count }, start));

/** Without a stream for the response, which would take most of the client's time. */
function send(pool: Pool, method: string, path: string, headers: Record<string, string>, body?: string): Promise<string> {
  return new Promise((resolve, reject) => {
    const chunks: Buffer[] = [];
    let status = 0;
    pool.dispatch(
      { method, path, headers, body },
      {
        onRequestStart: () => undefined,
        onResponseStart: (_, code) => {
          status = code;
        },
        onResponseData: (_, chunk) => chunks.push(chunk),
        onResponseEnd: () => (status <= 204 ? resolve : reject)(Buffer.concat(chunks).toString()),
        onResponseError: (_, error) => reject(error),
      },
    );
  });
}

async function jofka(port: number, name: string, durability: string): Promise<Queue> {
  const pool = new Pool(`http://${HOST}:${port}`);
  const call = (method: string, path: string, body?: object) => send(pool, method, `/api/v1${path}`, JSON_TYPE, JSON.stringify(body));
  await call('POST', '/topics', { name, partitions: 4, configs: { durability } });
  await call('PUT', `/queues/${name}`, { topics: [name] });
  await call('PATCH', '/topics/__jofka.queues/configs', { configs: { durability } });
  async function worker(maxRecords: number, handle: (value: string) => void) {
    for (let acks: object[] = []; ; ) {
      const answer = await call('POST', `/queues/${name}/receive`, { acks, maxRecords, waitMs: 1000, format: 'text' });
      acks = JSON.parse(answer).records.map(({ value, receipt }: { value: string; receipt: string }) => {
        handle(value);
        return { receipt };
      });
    }
  }
  return {
    add: (jobs) => call('POST', `/topics/${name}/records`, { records: jobs.map(({ value, dueMs }) => ({ value, deliverAt: dueMs && new Date(dueMs) })) }),
    work: (workers, batch, handle) => times(workers, () => worker(batch, handle)),
    push: (url) => call('PUT', `/queues/${name}/push`, { url, concurrency: PUSH_CONCURRENCY }),
    isBlocked: async () => 'blocked' in JSON.parse(await call('GET', `/queues/${name}`)),
    remove: () => call('DELETE', `/queues/${name}`).then(() => call('DELETE', `/topics/${name}`)),
  };
}

/** The worker of the TypeScript client, with the same flushes as BullMQ. */
async function client(port: number, name: string): Promise<Queue> {
  const url = `http://${HOST}:${port}`;
  return {
    ...(await jofka(port, name, 'forced')),
    work: (concurrency, _, handle) => new Jofka({ url }).worker<string>({ queue: name, concurrency }, (job) => handle(job.value)).done,
  };
}

function bullmq(port: number, name: string): Queue {
  const connection = { host: HOST, port };
  const queue = new BullQueue(name, { connection, defaultJobOptions: { removeOnComplete: true } });
  const run = (concurrency: number, handle: (value: string, id: string) => unknown) =>
    new Worker<string>(name, async (job) => void (await handle(job.data, String(job.id))), { connection, concurrency }).waitUntilReady();
  return {
    add: (jobs) => {
      const timestamp = Date.now();
      return queue.addBulk(jobs.map(({ value, dueMs }) => ({ name: 'j', data: value, opts: dueMs ? { timestamp, delay: dueMs - timestamp } : {} })));
    },
    work: (workers, _, handle) => run(workers, handle),
    push: (origin) => {
      const pool = new Pool(origin);
      return run(PUSH_CONCURRENCY, (value, id) => {
        const seconds = String(Math.floor(Date.now() / 1000));
        const signature = createHmac('sha256', name).update(`${id}.${seconds}.${value}`).digest('base64');
        return send(pool, 'POST', '/', { 'webhook-id': id, 'webhook-timestamp': seconds, 'webhook-signature': `v1,${signature}` }, value);
      });
    },
  };
}

async function rabbitmq(port: number, name: string): Promise<Queue> {
  const connection = await connectAmqp(`amqp://${HOST}:${port}`, { noDelay: true });
  const sender = await connection.createConfirmChannel();
  await sender.assertQueue(name, { durable: true, arguments: { 'x-queue-type': 'quorum' } });
  return {
    add: (jobs) => {
      for (const { value } of jobs) sender.sendToQueue(name, Buffer.from(value), { persistent: true });
      return sender.waitForConfirms();
    },
    work: (workers, batch, handle) =>
      times(workers, async () => {
        const channel = await connection.createChannel();
        await channel.prefetch(batch);
        await channel.consume(name, (message) => {
          if (!message) return;
          handle(message.content.toString());
          channel.ack(message);
        });
      }),
  };
}

async function nats(port: number, name: string): Promise<Queue> {
  const connection = await connectNats({ servers: `${HOST}:${port}` });
  const manager = await jetstreamManager(connection);
  await manager.streams.add({ name, subjects: [name], retention: RetentionPolicy.Workqueue });
  await manager.consumers.add(name, { durable_name: name, ack_policy: AckPolicy.Explicit, max_ack_pending: 8000 });
  const stream = jetstream(connection);
  return {
    add: (jobs) => Promise.all(jobs.map(({ value }) => stream.publish(name, value))),
    work: (workers, batch, handle) =>
      times(workers, async () =>
        (await stream.consumers.get(name, name)).consume({
          max_messages: batch,
          callback: (message) => {
            handle(message.string());
            message.ack();
          },
        }),
      ),
  };
}

/** @param system a peer, `client`, or the durability of Jofka */
export function create(system: string, port: number): Queue | Promise<Queue> {
  const name = `jobs-${process.hrtime.bigint()}`;
  const peers: Record<string, (port: number, name: string) => Queue | Promise<Queue>> = { client, bullmq, rabbitmq, nats };
  return peers[system]?.(port, name) ?? jofka(port, name, system);
}

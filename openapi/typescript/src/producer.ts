import { type Connection, segment } from './connection.js';
import { Delivery, type PendingRecord, type Stored } from './delivery.js';
import { inRange, JofkaError, SendError } from './errors.js';
import { encodeRecord, type OutgoingRecord, utf8Length } from './outgoing.js';
import { Sequences } from './sequences.js';
import { Condition, pause, withTimeout } from './waiting.js';

export interface ProducerOptions {
  /** The least time between two batches for a topic, unless a full one waits. The default is 10 ms. */
  lingerMs?: number;
  /** The size of a request. A larger record is sent alone. The default is 512 KiB. */
  maxRequestBytes?: number;
  /** The size of all records without an outcome. Beyond it, `send` fails with `BUFFER_FULL`. The default is 32 MiB. */
  maxBufferBytes?: number;
  /** How long a record is retried after `send`. The default is two minutes. */
  deliveryTimeoutMs?: number;
}

interface QueuedRecord extends PendingRecord {
  bytes: number;
  deadlineMs: number;
}

/** The records of one topic. Only one batch is on its way at a time, which keeps their order. */
interface Lane {
  queued: QueuedRecord[];
  queuedBytes: number;
  /** Counts the records that were added, and those that have left the buffer. */
  added: number;
  finished: number;
  /** Ends the pause between two requests. */
  linger?: AbortController;
}

/** What a waiting record takes in memory besides its JSON. */
const RECORD_OVERHEAD_BYTES = 200;
const ENVELOPE_BYTES = '{"records":[]}'.length;
const MAX_REQUEST_RECORDS = 10_000;
/** The records of a request expire together, so their deadlines must be close. */
const MAX_DEADLINE_SPREAD_MS = 1000;

const notSent = (code: string, message: string, cause?: unknown) =>
  new SendError(new JofkaError(code, message, { cause }), false);

/** Sends records in batches, and retries them without duplicates. */
export class Producer {
  readonly #connection: Connection;
  readonly #sequences: Sequences;
  readonly #settings: Required<ProducerOptions>;
  readonly #lanes = new Map<string, Lane>();
  readonly #progress = new Condition();
  #bufferedBytes = 0;
  #isClosed = false;

  /** @internal */
  constructor(connection: Connection, options: ProducerOptions) {
    this.#connection = connection;
    this.#sequences = new Sequences(connection);
    this.#settings = {
      lingerMs: inRange('lingerMs', options.lingerMs ?? 10, 0, 60_000),
      maxRequestBytes: inRange('maxRequestBytes', options.maxRequestBytes ?? 512 << 10, 1),
      maxBufferBytes: inRange('maxBufferBytes', options.maxBufferBytes ?? 32 << 20, 1),
      deliveryTimeoutMs: inRange('deliveryTimeoutMs', options.deliveryTimeoutMs ?? 120_000, 1, 43_200_000),
    };
  }

  /** Resolves when all in-sync replicas have the record, or rejects with a `SendError`. */
  send(topic: string, record: OutgoingRecord): Promise<Stored> {
    return new Promise((resolve, reject) => {
      if (this.#isClosed) {
        throw notSent('CLOSED', 'The producer is closed.');
      }
      let path: string;
      let json: string;
      try {
        path = `/topics/${segment(topic)}`;
        json = encodeRecord(record);
      } catch (cause) {
        throw notSent('INVALID_RECORD', cause instanceof Error ? cause.message : 'The record is invalid.', cause);
      }
      const bytes = utf8Length(json) + 1;
      const { maxBufferBytes, deliveryTimeoutMs } = this.#settings;
      if (this.#bufferedBytes + bytes + RECORD_OVERHEAD_BYTES > maxBufferBytes) {
        throw notSent('BUFFER_FULL', `The record does not fit into the buffer of ${maxBufferBytes} bytes.`);
      }
      this.#bufferedBytes += bytes + RECORD_OVERHEAD_BYTES;
      const lane = this.#lanes.get(path) ?? this.#open(path);
      lane.queued.push({ json, bytes, deadlineMs: performance.now() + deliveryTimeoutMs, resolve, reject });
      lane.queuedBytes += bytes;
      lane.added++;
      if (lane.queuedBytes >= this.#settings.maxRequestBytes) {
        lane.linger?.abort();
      }
    });
  }

  /** Resolves when at least half of the buffer is free. Await it before each `send` of a fast source. */
  ready(): Promise<void> {
    return this.#progress.until(() => this.#bufferedBytes <= this.#settings.maxBufferBytes / 2);
  }

  /** Resolves when all records so far have their outcome. Only the promises of `send` report failures. */
  flush(): Promise<void> {
    const ends = Array.from(this.#lanes.values(), (lane) => ({ lane, end: lane.added }));
    for (const { lane } of ends) {
      lane.linger?.abort();
    }
    return this.#progress.until(() => ends.every(({ lane, end }) => lane.finished >= end));
  }

  /** Accepts no more records, and flushes the others. */
  close(): Promise<void> {
    this.#isClosed = true;
    return this.flush();
  }

  #open(path: string): Lane {
    const lane: Lane = { queued: [], queuedBytes: 0, added: 0, finished: 0 };
    this.#lanes.set(path, lane);
    // The records of one synchronous run share a request.
    queueMicrotask(() => void this.#drain(path, lane));
    return lane;
  }

  async #drain(path: string, lane: Lane): Promise<void> {
    while (lane.queued.length > 0) {
      const startMs = performance.now();
      const batch = lane.queued.splice(0, this.#batchLength(lane.queued));
      const bytes = batch.reduce((sum, record) => sum + record.bytes, 0);
      lane.queuedBytes -= bytes;
      await this.#deliver(path, batch);
      this.#bufferedBytes -= bytes + batch.length * RECORD_OVERHEAD_BYTES;
      lane.finished += batch.length;
      this.#progress.notify();
      const restMs = startMs + this.#settings.lingerMs - performance.now();
      if (restMs > 0 && !this.#isClosed && lane.queuedBytes < this.#settings.maxRequestBytes) {
        lane.linger = new AbortController();
        await pause(restMs, lane.linger.signal);
      }
    }
    this.#lanes.delete(path);
  }

  #batchLength(queued: QueuedRecord[]): number {
    const latestMs = (queued[0]?.deadlineMs ?? 0) + MAX_DEADLINE_SPREAD_MS;
    let bytes = ENVELOPE_BYTES;
    const length = queued.findIndex((record, index) => {
      bytes += record.bytes;
      return bytes > this.#settings.maxRequestBytes || record.deadlineMs > latestMs || index === MAX_REQUEST_RECORDS;
    });
    return length < 0 ? queued.length : Math.max(1, length);
  }

  async #deliver(path: string, batch: QueuedRecord[]): Promise<void> {
    const leftMs = (batch.at(-1)?.deadlineMs ?? 0) - performance.now();
    if (leftMs > 0) {
      return withTimeout(leftMs, (deadline) =>
        new Delivery(this.#connection, this.#sequences, path, deadline).run(batch),
      );
    }
    const error = notSent('DELIVERY_TIMEOUT', 'The delivery timeout has passed while earlier records were sent.');
    for (const record of batch) {
      record.reject(error);
    }
  }
}

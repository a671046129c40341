import { Acknowledgements } from './acknowledgements.js';
import { type Call, type Connection, segment } from './connection.js';
import { describe, hasCode, inRange, isRetriable, JofkaError } from './errors.js';
import {
  addressOf,
  decodeRecord,
  type FormatOptions,
  formatsOf,
  type IncomingRecord,
  UndecodableError,
} from './incoming.js';
import { Lock } from './lock.js';
import type { Acknowledgement, ReceivedRecord, ReceiveRequest, ReceiveResult } from './schemas.js';
import { Condition, nextTurn } from './waiting.js';

export interface WorkerOptions extends FormatOptions {
  queue: string;
  /** How many jobs run at a time. The default is 1. */
  concurrency?: number;
  /** How long a job stays locked after this worker has died. The default is 30 seconds. */
  lockMs?: number;
  /** A job that runs longer is aborted, and uses up an attempt. The default is an hour. */
  maxJobMs?: number;
  /** How long `close` tries to send the last outcomes. The default is 30 seconds. */
  closeTimeoutMs?: number;
}

export interface Job<V = unknown> extends IncomingRecord<V> {
  /** 1 for the first delivery. */
  deliveryCount: number;
  /** Aborts when the job must stop, for example because its lock is lost. It is then not accepted. */
  signal: AbortSignal;
  /** Makes the job dead when the handler ends, without further attempts. */
  reject(reason: string): void;
}

/** Returning accepts the job, and throwing releases it for another attempt. */
export type JobHandler<V> = (job: Job<V>) => unknown;

type Outcome = Omit<Acknowledgement, 'receipt'>;

const GIVE_BACK: Outcome = { action: 'release', count: false };
const MAX_REASON = 256;
const MAX_RECEIVE = 1000;
/** A receive is never cancelled, since that could strand locked jobs. So `close` may have to wait this long. */
const MAX_WAIT_MS = 2000;

/** Runs the jobs of a queue. It receives only as many as it can start. */
export class Worker<V = unknown> {
  /** Resolves after `close`, and rejects with the error that has ended the worker. */
  readonly done: Promise<void>;
  readonly #connection: Connection;
  readonly #handler: JobHandler<V>;
  readonly #formats: FormatOptions;
  readonly #settings: Required<Omit<WorkerOptions, keyof FormatOptions | 'queue'>>;
  readonly #path: string;
  readonly #acks: Acknowledgements;
  readonly #running = new Set<Lock>();
  readonly #changed = new Condition();
  readonly #closing = new AbortController();
  #failure?: { error: unknown };

  /** @internal */
  constructor(connection: Connection, options: WorkerOptions, handler: JobHandler<V>) {
    if (typeof handler !== 'function') {
      throw new TypeError('A worker needs a handler.');
    }
    this.#connection = connection;
    this.#handler = handler;
    this.#formats = options;
    this.#settings = {
      concurrency: inRange('concurrency', options.concurrency ?? 1, 1),
      lockMs: inRange('lockMs', options.lockMs ?? 30_000, 1000, 43_200_000),
      maxJobMs: inRange('maxJobMs', options.maxJobMs ?? 3_600_000, 1),
      closeTimeoutMs: inRange('closeTimeoutMs', options.closeTimeoutMs ?? 30_000, 1),
    };
    this.#path = `/queues/${segment(options.queue)}`;
    this.#acks = new Acknowledgements(connection, this.#path, this.#timeoutMs);
    this.done = this.#run();
  }

  /**
   * Receives no more jobs, waits for the running ones, and sends their outcomes. A handler must not await it.
   * Jobs that still run after `abortAfterMs` are aborted and given back, which uses up no attempt.
   */
  close({ abortAfterMs }: { abortAfterMs?: number } = {}): Promise<void> {
    if (abortAfterMs !== undefined) {
      const abortAll = () => {
        for (const lock of this.#running) {
          lock.abort(new JofkaError('CLOSED', 'The worker is closing.'));
        }
      };
      const timer = setTimeout(abortAll, inRange('abortAfterMs', abortAfterMs, 0));
      void this.#changed.until(() => this.#running.size === 0).then(() => clearTimeout(timer));
    }
    this.#closing.abort();
    this.#changed.notify();
    return this.done;
  }

  async #run(): Promise<void> {
    const fail = (error: unknown) => {
      this.#failure ??= { error };
      this.#closing.abort();
      this.#changed.notify();
    };
    const deadline = new AbortController();
    const acknowledging = this.#acks.run(deadline.signal).catch(fail);
    await this.#receiveJobs().catch(fail);
    await this.#changed.until(() => this.#running.size === 0);
    this.#acks.end();
    const timer = setTimeout(
      () => deadline.abort(new Error('closeTimeoutMs has passed')),
      this.#settings.closeTimeoutMs,
    );
    await acknowledging;
    clearTimeout(timer);
    if (this.#failure) {
      throw this.#failure.error;
    }
  }

  async #receiveJobs(): Promise<void> {
    const { signal } = this.#closing;
    const { concurrency, lockMs } = this.#settings;
    for (let failures = 0; ;) {
      await this.#changed.until(() => signal.aborted || this.#running.size < concurrency);
      // Jobs that end together share one request.
      await nextTurn();
      if (signal.aborted) {
        return;
      }
      const sentMs = performance.now();
      let records: ReceivedRecord[] = [];
      try {
        records = (await this.#acks.sendAlong((acks) => this.#receiveCall(acks)))?.records ?? [];
        failures = 0;
      } catch (error) {
        if (!isRetriable(error)) {
          throw error;
        }
        await this.#connection.backOff(this.#receiveCall([]), error, ++failures, signal);
      }
      for (const record of records) {
        const lock = new Lock(this.#acks, record.receipt, lockMs, sentMs);
        if (record.runAlone) {
          await this.#changed.until(() => signal.aborted || this.#running.size === 0);
          await this.#runJob(record, lock);
        } else {
          void this.#runJob(record, lock);
        }
      }
    }
  }

  #receiveCall(acks: Acknowledgement[]): Call<ReceiveResult> {
    const { concurrency, lockMs } = this.#settings;
    const waitMs = Math.min(MAX_WAIT_MS, Math.floor(lockMs / 4));
    const maxRecords = Math.min(MAX_RECEIVE, concurrency - this.#running.size);
    const request: ReceiveRequest = { ...formatsOf(this.#formats), acks, maxRecords, waitMs, lockMs };
    return {
      method: 'POST',
      path: `${this.#path}/receive`,
      body: JSON.stringify(request),
      expects: 'records',
      waitMs,
      timeoutMs: this.#timeoutMs,
    };
  }

  /** Leaves time for another attempt to send an outcome within its lock. */
  get #timeoutMs(): number {
    return Math.max(2000, this.#settings.lockMs / 4);
  }

  async #runJob(record: ReceivedRecord, lock: Lock): Promise<void> {
    this.#running.add(lock);
    const outcome = this.#closing.signal.aborted ? GIVE_BACK : await this.#attempt(record, lock);
    lock.stopExtending();
    this.#acks.add({
      ack: { receipt: record.receipt, ...outcome },
      settle: (error) => {
        if (error && !lock.signal.aborted) {
          this.#connection.warn(
            `The outcome of the job ${addressOf(record)} came too late, so it may run again.`,
            error,
          );
        }
      },
    });
    this.#running.delete(lock);
    this.#changed.notify();
  }

  async #attempt(raw: ReceivedRecord, lock: Lock): Promise<Outcome> {
    const record = decodeRecord<V>(raw, this.#formats);
    if (record instanceof UndecodableError) {
      this.#connection.warn(`The job ${addressOf(raw)} is rejected.`, record);
      return { action: 'reject', reason: describe(record, MAX_REASON) };
    }
    const { signal } = lock;
    const timer = setTimeout(() => this.#timeOut(raw, lock), this.#settings.maxJobMs);
    let outcome: Outcome | undefined;
    const reject = (reason: string) => {
      outcome = { action: 'reject', reason: describe(reason, MAX_REASON) };
    };
    try {
      signal.throwIfAborted();
      await this.#handler(Object.assign(record, { deliveryCount: raw.deliveryCount, signal, reject }));
    } catch (error) {
      if (!signal.aborted) {
        this.#connection.warn(`Delivery ${raw.deliveryCount} of the job ${addressOf(raw)} failed.`, error);
        outcome ??= { action: 'release', reason: describe(error, MAX_REASON) };
      }
    }
    clearTimeout(timer);
    if (!signal.aborted) {
      return outcome ?? {};
    }
    if (hasCode(signal.reason, 'JOB_TIMEOUT')) {
      return { action: 'release', reason: describe(signal.reason, MAX_REASON) };
    }
    this.#connection.warn(`The job ${addressOf(raw)} was aborted, and is given back.`, signal.reason);
    return GIVE_BACK;
  }

  /** The lock runs out, so that a handler that ignores its signal does not keep the job for good. */
  #timeOut(record: ReceivedRecord, lock: Lock): void {
    const reason = new JofkaError('JOB_TIMEOUT', `The job took longer than ${this.#settings.maxJobMs} ms.`);
    this.#connection.warn(`The job ${addressOf(record)} is aborted.`, reason);
    lock.stopExtending();
    lock.abort(reason);
  }
}

import type { Connection } from './connection.js';
import { isRetriable } from './errors.js';
import { isFenced, type Member } from './member.js';
import type { FetchPosition, LogRecord } from './schemas.js';
import { pause } from './waiting.js';

export interface PageSignals {
  /** Aborts when no further record or attempt may start. */
  stopped: AbortSignal;
  /** Aborts when another member may have the partitions. */
  lost: AbortSignal;
}

/** Returns whether the record is finished, which it need not be once `stopped` has aborted. */
export type RecordStep = (record: LogRecord, signals: PageSignals) => Promise<boolean>;

const MAX_HEARTBEAT_INTERVAL_MS = 3000;

function byPartition(records: LogRecord[]): LogRecord[][] {
  const partitions = new Map<string, LogRecord[]>();
  for (const record of records) {
    const name = `${record.topic}:${record.partition}`;
    const partition = partitions.get(name) ?? [];
    partitions.set(name, partition);
    partition.push(record);
  }
  return [...partitions.values()];
}

/** Handles the records of one page, in order within each partition, and sends heartbeats meanwhile. */
export class PageRun {
  readonly #connection: Connection;
  readonly #member: Member;
  readonly #stopped = new AbortController();
  readonly #lost = new AbortController();
  /** For each partition, the offset after its last finished record. */
  readonly #finished = new Map<LogRecord[], FetchPosition>();
  #finishedCount = 0;
  #failure?: { error: unknown };

  constructor(connection: Connection, member: Member) {
    this.#connection = connection;
    this.#member = member;
  }

  get offsets(): FetchPosition[] {
    return [...this.#finished.values()];
  }

  /** Lets the running handlers end, and starts no others. */
  stop(): void {
    this.#stopped.abort();
  }

  /** Runs `first`, and then the step of each record. Returns whether all records are finished. */
  async run(first: () => Promise<void>, records: LogRecord[], step: RecordStep, concurrency: number): Promise<boolean> {
    const ended = new AbortController();
    const heartbeats = this.#sendHeartbeats(ended.signal).catch((error) => this.#fail(error));
    const partitions = byPartition(records);
    await first().catch((error) => this.#fail(error));
    const lanes = Array.from({ length: Math.min(concurrency, partitions.length) }, () =>
      this.#handlePartitions(partitions, step).catch((error) => this.#fail(error)),
    );
    await Promise.all(lanes);
    ended.abort();
    await heartbeats;
    if (this.#failure) {
      throw this.#failure.error;
    }
    return this.#finishedCount === records.length;
  }

  #fail(error: unknown): void {
    this.#failure ??= { error };
    this.stop();
  }

  async #handlePartitions(waiting: LogRecord[][], step: RecordStep): Promise<void> {
    const signals = { stopped: this.#stopped.signal, lost: this.#lost.signal };
    for (let records = waiting.shift(); records; records = waiting.shift()) {
      for (const record of records) {
        if (signals.stopped.aborted || !(await step(record, signals))) {
          return;
        }
        const { topic = '', partition, offset, lastOffset = offset } = record;
        this.#finished.set(records, { topic, partition, offset: lastOffset + 1 });
        this.#finishedCount++;
      }
    }
  }

  /** Each heartbeat also commits what is finished, so that a crash during a slow page repeats little. */
  async #sendHeartbeats(ended: AbortSignal): Promise<void> {
    const { sessionTimeoutMs } = this.#member;
    const intervalMs = Math.min(MAX_HEARTBEAT_INTERVAL_MS, sessionTimeoutMs / 6);
    let aliveMs = performance.now();
    let committedCount = 0;
    for (await pause(intervalMs, ended); !ended.aborted; await pause(intervalMs, ended)) {
      const sentMs = performance.now();
      const count = this.#finishedCount;
      try {
        if (await this.#member.heartbeat(count > committedCount ? this.offsets : [])) {
          this.stop();
        }
        aliveMs = sentMs;
        committedCount = count;
      } catch (error) {
        if (isFenced(error) || performance.now() - aliveMs > sessionTimeoutMs) {
          this.stop();
          this.#lost.abort(error);
        }
        if (!isRetriable(error)) {
          throw error;
        }
        this.#connection.warn('A heartbeat failed and is repeated.', error);
      }
    }
  }
}

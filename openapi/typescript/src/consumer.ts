import type { Connection } from './connection.js';
import { inRange, isRetriable } from './errors.js';
import {
  addressOf,
  decodeRecord,
  formatsOf,
  type IncomingRecord,
  PageNotices,
  type ReadOptions,
  skipOrThrow,
  UndecodableError,
} from './incoming.js';
import { isFenced, Member } from './member.js';
import { PageRun, type PageSignals } from './pageRun.js';
import type { LogRecord, MemberSpec, PollRequest } from './schemas.js';
import { backoffMs, pause, withTimeout } from './waiting.js';

export interface ConsumerOptions extends ReadOptions, Pick<MemberSpec, 'sessionTimeoutMs'> {
  group: string;
  topics: readonly string[];
  /** Where a partition without a committed offset starts. The default is `earliest`. */
  autoOffsetReset?: 'earliest' | 'latest';
  /** How many partitions are handled at a time. The default is 1. */
  concurrency?: number;
  /** How long `close` tries to commit and to leave. The default is 30 seconds. */
  closeTimeoutMs?: number;
}

export interface Attempt {
  /** 1 for the first one. The count starts anew after a rebalance or a restart. */
  attempt: number;
  /** Aborts when another member may have taken over the partition. The record then counts as not handled. */
  signal: AbortSignal;
}

export type RecordHandler<V> = (record: IncomingRecord<V>, attempt: Attempt) => unknown;

/** A member of a group that hands each record to a handler at least once. */
export class Consumer<V = unknown> {
  /** Resolves after `close`, and rejects with the error that has ended the consumer. */
  readonly done: Promise<void>;
  readonly #connection: Connection;
  readonly #options: ConsumerOptions;
  readonly #handler: RecordHandler<V>;
  readonly #member: Member;
  readonly #request: Omit<PollRequest, 'cursor'>;
  readonly #concurrency: number;
  readonly #closeTimeoutMs: number;
  readonly #closing = new AbortController();
  /** The page that is being handled, or was given up. Only its finished offsets may be committed. */
  #partial?: PageRun;
  /** Whether the cursor is after a page that was handled in full. */
  #hasHandledPage = false;

  /** @internal */
  constructor(connection: Connection, options: ConsumerOptions, handler: RecordHandler<V>) {
    const { group, topics, autoOffsetReset, isolation } = options;
    if (!Array.isArray(topics) || topics.length === 0 || typeof handler !== 'function') {
      throw new TypeError('A consumer needs an array of topics and a handler.');
    }
    const sessionTimeoutMs = inRange('sessionTimeoutMs', options.sessionTimeoutMs ?? 45_000, 1);
    const maxRecords = inRange('maxRecords', options.maxRecords ?? 500, 1, 10_000);
    this.#connection = connection;
    this.#options = options;
    this.#handler = handler;
    this.#member = new Member(connection, group, { topics: [...topics], autoOffsetReset, sessionTimeoutMs });
    this.#request = { ...formatsOf(options), maxRecords, isolation };
    this.#concurrency = inRange('concurrency', options.concurrency ?? 1, 1);
    this.#closeTimeoutMs = inRange('closeTimeoutMs', options.closeTimeoutMs ?? 30_000, 1);
    this.done = this.#run();
  }

  /** Waits for the running handlers, commits what is handled, and leaves the group. A handler must not await it. */
  close(): Promise<void> {
    this.#closing.abort();
    this.#partial?.stop();
    return this.done;
  }

  async #run(): Promise<void> {
    try {
      await this.#consume();
    } catch (error) {
      await this.#leave().catch((second) => this.#connection.warn('The consumer could not commit and leave.', second));
      throw error;
    }
    await this.#leave();
  }

  async #consume(): Promise<void> {
    const { signal } = this.#closing;
    while (!signal.aborted) {
      try {
        await this.#member.join(signal);
        await this.#handlePages();
        // The cursor is past records that were not handled. Joining again returns to the committed offsets.
        if (!signal.aborted) {
          await this.#commit(signal);
        }
      } catch (error) {
        if (isFenced(error)) {
          this.#forgetPage(error);
          await pause(backoffMs(3), signal);
        } else if (!(signal.aborted && isRetriable(error))) {
          throw error;
        }
      }
    }
  }

  /** Returns when a page was given up, or the consumer closes. */
  async #handlePages(): Promise<void> {
    const { signal } = this.#closing;
    const notices = new PageNotices(this.#connection, this.#options);
    const step = (record: LogRecord, signals: PageSignals) => this.#handle(record, signals);
    while (!signal.aborted) {
      const page = await this.#member.poll(this.#request, signal);
      const run = new PageRun(this.#connection, this.#member);
      this.#partial = run;
      this.#hasHandledPage = false;
      if (
        signal.aborted ||
        !(await run.run(() => notices.report(page, signal), page.records, step, this.#concurrency))
      ) {
        return;
      }
      this.#partial = undefined;
      this.#hasHandledPage = true;
    }
  }

  async #handle(raw: LogRecord, { stopped, lost }: PageSignals): Promise<boolean> {
    const record = decodeRecord<V>(raw, this.#options);
    if (record instanceof UndecodableError) {
      await skipOrThrow(record, this.#options);
      return true;
    }
    for (let attempt = 1; !stopped.aborted; attempt++) {
      try {
        await this.#handler(record, { attempt, signal: lost });
        return !lost.aborted;
      } catch (error) {
        this.#connection.warn(`Attempt ${attempt} to handle the record ${addressOf(raw)} failed.`, error);
        await pause(backoffMs(attempt, 200, 30_000), stopped);
      }
    }
    return false;
  }

  async #commit(signal: AbortSignal): Promise<void> {
    if (this.#partial) {
      await this.#member.commitOffsets(this.#partial.offsets, signal);
    } else if (this.#hasHandledPage) {
      await this.#member.commitPage(signal);
    }
    this.#partial = undefined;
    this.#hasHandledPage = false;
  }

  #forgetPage(fenced: unknown): void {
    this.#partial = undefined;
    this.#hasHandledPage = false;
    this.#connection.warn('The membership has ended, so uncommitted records are delivered again.', fenced);
  }

  #leave(): Promise<void> {
    return withTimeout(this.#closeTimeoutMs, async (signal) => {
      try {
        await this.#commit(signal);
      } catch (error) {
        if (!isFenced(error)) {
          throw error;
        }
        this.#forgetPage(error);
      }
      if (this.#member.mayHaveJoined) {
        await this.#member.leave(signal);
      }
    });
  }
}

import { type Connection, segment } from './connection.js';
import { inRange } from './errors.js';
import {
  decodeRecord,
  formatsOf,
  type IncomingRecord,
  PageNotices,
  type ReadOptions,
  skipOrThrow,
  UndecodableError,
} from './incoming.js';
import type { TopicRecordPage } from './schemas.js';

export interface TailOptions extends ReadOptions {
  /** `latest` (default), `earliest`, a date, or a time ago such as `-5m`. */
  from?: string | Date;
  /** Continues an earlier tail, instead of `from`. */
  cursor?: string;
  /** Ends the loop without an error. */
  signal?: AbortSignal;
}

/** Below the idle timeouts of common gateways. */
const WAIT_MS = 20_000;

/** The records of a topic as they arrive. It reads the next page only when the last one is consumed. */
export class Tail<V = unknown> implements AsyncIterable<IncomingRecord<V>> {
  readonly #connection: Connection;
  readonly #topic: string;
  readonly #options: TailOptions;
  readonly #address: string;
  #cursor?: string;

  /** @internal */
  constructor(connection: Connection, topic: string, options: TailOptions) {
    const query = new URLSearchParams({
      ...formatsOf(options),
      maxRecords: String(inRange('maxRecords', options.maxRecords ?? 500, 1, 10_000)),
      isolation: options.isolation ?? 'readCommitted',
    });
    this.#connection = connection;
    this.#topic = topic;
    this.#options = options;
    this.#address = `/topics/${segment(topic)}/records?${query}`;
    this.#cursor = options.cursor;
  }

  /** The position after the last page that was consumed in full. A tail that continues there misses nothing. */
  get cursor(): string | undefined {
    return this.#cursor;
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<IncomingRecord<V>, void> {
    const { signal } = this.#options;
    const notices = new PageNotices(this.#connection, this.#options, this.#topic);
    for (let page = await this.#read(); page; page = await this.#read()) {
      await notices.report(page, signal);
      for (const raw of page.records) {
        if (signal?.aborted) {
          return;
        }
        const record = decodeRecord<V>({ ...raw, topic: this.#topic }, this.#options);
        if (record instanceof UndecodableError) {
          await skipOrThrow(record, this.#options);
        } else {
          yield record;
        }
      }
      this.#cursor = page.cursor;
    }
  }

  /** Returns nothing once the signal has aborted. */
  async #read(): Promise<TopicRecordPage | undefined> {
    const { from = 'latest', signal } = this.#options;
    // The first request does not wait, so that there is a cursor before anything can be missed.
    const position = this.#cursor
      ? `cursor=${encodeURIComponent(this.#cursor)}&waitMs=${WAIT_MS}`
      : `from=${encodeURIComponent(from instanceof Date ? from.toISOString() : from)}`;
    const path = `${this.#address}&${position}`;
    try {
      return await this.#connection.repeat<TopicRecordPage>(
        { method: 'GET', path, expects: 'cursor', waitMs: WAIT_MS },
        signal,
      );
    } catch (error) {
      if (signal?.aborted) {
        return undefined;
      }
      throw error;
    }
  }
}

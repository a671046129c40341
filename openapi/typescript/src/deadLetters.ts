import { type Connection, segment } from './connection.js';
import { Delivery } from './delivery.js';
import { describe, hasCode, type JofkaError } from './errors.js';
import { addressOf } from './incoming.js';
import type { LogRecord, RecordInput } from './schemas.js';
import { Sequences } from './sequences.js';
import { backoffMs, pause } from './waiting.js';

/** Copies the records that a consumer gives up, with the headers that queues and the Java SDK use. */
export class DeadLetters {
  readonly #connection: Connection;
  readonly #group: string;
  readonly #path: string;
  readonly #sequences: Sequences;
  /** Sequence numbers allow one copy at a time. */
  #lastStore: Promise<void> = Promise.resolve();

  constructor(connection: Connection, group: string, topic: string) {
    this.#connection = connection;
    this.#group = group;
    this.#sequences = new Sequences(connection);
    this.#path = `/topics/${segment(topic)}`;
  }

  /** Tries until the copy is stored or the signal aborts. Returns whether it is stored. */
  async copy(record: LogRecord, attempts: number, reason: unknown, signal: AbortSignal): Promise<boolean> {
    const origin = Object.entries({
      topic: record.topic,
      partition: record.partition,
      offset: record.offset,
      group: this.#group,
      'delivery.count': attempts,
      message: describe(reason),
    }).map(([name, value]) => ({ name: `__dlq.errors.${name}`, value: String(value) }));
    for (let failures = 1; !signal.aborted; failures++) {
      try {
        const { key, keyBase64, value, valueBase64, headers = [] } = await this.#readStored(record, signal);
        const plain = { key, keyBase64, value, valueBase64, headers };
        await this.#store({ ...plain, headers: [...headers, ...origin] }, signal).catch((error: JofkaError) =>
          // The record may have no room for more headers.
          error.status === 413 || error.status === 422 ? this.#store(plain, signal) : Promise.reject(error),
        );
        this.#connection.warn(`The record ${addressOf(record)} was copied to the dead-letter topic.`, reason);
        return true;
      } catch (error) {
        this.#connection.warn(`The record ${addressOf(record)} waits for its copy to the dead-letter topic.`, error);
        await pause(backoffMs(failures, 1000, 30_000), signal);
      }
    }
    return false;
  }

  /** Decoding loses the exact bytes, so they are read again. If they are gone, the decoded record has to do. */
  async #readStored(record: LogRecord, signal: AbortSignal): Promise<LogRecord> {
    const { topic = '', partition, offset } = record;
    const query = `offset=${offset}&maxRecords=1&format=base64&isolation=readUncommitted`;
    const path = `/topics/${segment(topic)}/partitions/${partition}/records?${query}`;
    try {
      const page = await this.#connection.repeat<{ records: LogRecord[] }>(
        { method: 'GET', path, expects: 'records' },
        signal,
      );
      return page.records.find((stored) => stored.offset === offset && !stored.unreadable) ?? record;
    } catch (error) {
      if (hasCode(error, 'OFFSET_OUT_OF_RANGE', 'RECORDS_LOST', 'UNKNOWN_TOPIC_OR_PARTITION')) {
        return record;
      }
      throw error;
    }
  }

  #store(copy: RecordInput, signal: AbortSignal): Promise<unknown> {
    return new Promise((resolve, reject) => {
      const pending = { json: JSON.stringify(copy), resolve, reject };
      const delivery = new Delivery(this.#connection, this.#sequences, this.#path, signal);
      this.#lastStore = this.#lastStore.then(() => delivery.run([pending])).catch(reject);
    });
  }
}

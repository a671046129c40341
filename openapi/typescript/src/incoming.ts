import type { Connection } from './connection.js';
import { JofkaError } from './errors.js';
import type { Header } from './outgoing.js';
import type { LogRecord, OffsetGap, PollRequest, TopicRecordPage } from './schemas.js';
import { pause } from './waiting.js';

/** `auto` returns JSON objects, arrays and data with a schema as values, other text as a string, and the rest as bytes. */
export type Format = 'auto' | 'json' | 'text' | 'bytes';

export interface FormatOptions {
  keyFormat?: Format;
  valueFormat?: Format;
}

export interface ReadOptions extends FormatOptions {
  /** The most records of one request. The default is 500. */
  maxRecords?: number;
  /** The default is `readCommitted`. */
  isolation?: PollRequest['isolation'];
  /** Gets the offsets that were deleted before they were read. The default is a warning. */
  onGap?: (gap: Gap) => unknown;
  /** Gets a record that cannot be decoded, which is then skipped. By default, such a record ends the reading. */
  onUndecodable?: (error: UndecodableError) => unknown;
}

export type Gap = Required<OffsetGap>;

type SchemaMembers = `${'key' | 'value'}${'SchemaId' | 'Message'}`;

export interface IncomingRecord<V = unknown> extends Pick<LogRecord, SchemaMembers> {
  topic: string;
  partition: number;
  offset: number;
  timestampMs: number;
  /** `null` if the record has no key. */
  key: unknown;
  /**
   * `null` for a tombstone. Longs of Avro and Protobuf are strings. Without a schema, a number that JavaScript would round is a
   * `bigint` or, if it has a fraction or an exponent, a `JSON.rawJSON`.
   */
  value: V;
  headers: Header[];
}

/** A record that does not fit its schema or format, or a range of records that cannot be read at all. */
export class UndecodableError extends JofkaError {
  override readonly name: string = 'UndecodableError';
  /** The record, with bytes in place of what could not be decoded. */
  readonly record: IncomingRecord;
  /** The last offset of a range that cannot be read at all. `record` then has only its first position. */
  readonly lastOffset?: number;

  constructor(record: IncomingRecord, reason: string, lastOffset?: number) {
    super('UNDECODABLE', `The record ${addressOf(record)} cannot be decoded: ${reason}`);
    this.record = record;
    this.lastOffset = lastOffset;
  }
}

const UNAVAILABLE_PAUSE_MS = 250;

export const addressOf = (record: Pick<LogRecord, 'topic' | 'partition' | 'offset'>) =>
  `${record.topic}:${record.partition}:${record.offset}`;

function fromBase64(text: string): Uint8Array {
  const binary = atob(text);
  const bytes = new Uint8Array(binary.length);
  for (let at = 0; at < bytes.length; at++) {
    bytes[at] = binary.charCodeAt(at);
  }
  return bytes;
}

const dataOf = <T>(plain: T | undefined, base64?: string) =>
  base64 === undefined ? (plain ?? null) : fromBase64(base64);

/** The parameters of a request that reads records. */
export function formatsOf({ keyFormat = 'auto', valueFormat = 'auto' }: FormatOptions) {
  const named = (format: Format) => (format === 'bytes' ? 'base64' : format);
  return { keyFormat: named(keyFormat), valueFormat: named(valueFormat), longs: 'schema' } as const;
}

const misfit = (part: string, base64?: string, format?: Format) =>
  base64 !== undefined && (format === 'json' || format === 'text') ? `The ${part} is not ${format}.` : undefined;

export function decodeRecord<V>(raw: LogRecord, formats: FormatOptions): IncomingRecord<V> | UndecodableError {
  const record: IncomingRecord<V> = {
    topic: raw.topic ?? '',
    partition: raw.partition,
    offset: raw.offset,
    timestampMs: raw.timestampMs ?? -1,
    key: dataOf(raw.key, raw.keyBase64),
    value: dataOf(raw.value, raw.valueBase64) as V,
    headers: raw.headers?.map(({ name, value, valueBase64 }) => ({ name, value: dataOf(value, valueBase64) })) ?? [],
    ...(raw.keySchemaId !== undefined && { keySchemaId: raw.keySchemaId }),
    ...(raw.valueSchemaId !== undefined && { valueSchemaId: raw.valueSchemaId }),
    ...(raw.keyMessage !== undefined && { keyMessage: raw.keyMessage }),
    ...(raw.valueMessage !== undefined && { valueMessage: raw.valueMessage }),
  };
  const reason =
    raw.unreadable ??
    raw.keyError ??
    raw.valueError ??
    misfit('key', raw.keyBase64, formats.keyFormat) ??
    misfit('value', raw.valueBase64, formats.valueFormat);
  return reason === undefined ? record : new UndecodableError(record, reason, raw.lastOffset);
}

export const skipOrThrow = (error: UndecodableError, { onUndecodable }: ReadOptions) =>
  onUndecodable ? onUndecodable(error) : Promise.reject(error);

/** Reports what the pages of one reader say besides their records. */
export class PageNotices {
  readonly #connection: Connection;
  readonly #onGap: ReadOptions['onGap'];
  readonly #topic: string;
  #unavailable = new Set<string>();

  /** @param topic the topic of pages that do not name theirs */
  constructor(connection: Connection, options: ReadOptions, topic = '') {
    this.#connection = connection;
    this.#onGap = options.onGap;
    this.#topic = topic;
  }

  async report(page: TopicRecordPage, signal?: AbortSignal): Promise<void> {
    for (const { topic = this.#topic, partition, fromOffset, toOffset } of page.lagged ?? []) {
      if (this.#onGap) {
        await this.#onGap({ topic, partition, fromOffset, toOffset });
      } else {
        this.#connection.warn(
          `Reading ${topic}:${partition} continues at offset ${toOffset} instead of ${fromOffset}, because records were deleted.`,
        );
      }
    }
    const known = this.#unavailable;
    this.#unavailable = new Set();
    for (const { topic = this.#topic, partition, problem } of page.unavailable ?? []) {
      const name = `${topic}:${partition}`;
      this.#unavailable.add(name);
      if (!known.has(name)) {
        this.#connection.warn(`The partition ${name} cannot be read now. ${problem.code}: ${problem.detail}`);
      }
    }
    if (this.#unavailable.size > 0 && page.records.length === 0) {
      await pause(UNAVAILABLE_PAUSE_MS, signal);
    }
  }
}

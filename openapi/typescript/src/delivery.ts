import type { Call, Connection } from './connection.js';
import { fromProblem, hasCode, JofkaError, SendError } from './errors.js';
import type { ProduceResult } from './schemas.js';
import type { Sequences } from './sequences.js';

/** Where a record is stored. */
export interface Stored {
  partition: number;
  offset: number;
  timestampMs: number;
}

/** A record that waits for its acknowledgement. Only the first outcome counts. */
export interface PendingRecord {
  json: string;
  resolve(stored: Stored): void;
  reject(error: SendError): void;
}

const RECORD_CODES = ['INVALID_RECORD', 'INVALID_PARTITION', 'INVALID_TIMESTAMP', 'MALFORMED_REQUEST'];

/** Whether some of the records might be accepted without the others. */
const isAboutRecords = (error: JofkaError) => error.status === 413 || hasCode(error, ...RECORD_CODES);

function leavesOutcomeOpen(error: JofkaError): boolean {
  if (error.problem) {
    return hasCode(error, 'OUTCOME_UNKNOWN', 'INTERNAL', 'DUPLICATE_SEQUENCE');
  }
  return error.retriable && error.code !== 'NO_TOKEN' && error.status !== 401;
}

/** The faults that a rejection locates in single records, by the index of the record. */
function faultsOf({ problem }: JofkaError): Map<number, JofkaError> {
  const faults = new Map<number, JofkaError>();
  for (const { pointer, code, detail } of problem?.errors ?? []) {
    const index = /^\/records\/(\d+)/.exec(pointer)?.[1];
    // That code names the record at which a batch became too large, although the record may fit alone.
    if (problem && index && code !== 'RECORD_LIST_TOO_LARGE') {
      faults.set(Number(index), fromProblem({ ...problem, code, detail, errors: undefined }));
    }
  }
  return faults;
}

const halves = <T>(all: T[]) => [all.slice(0, all.length >> 1), all.slice(all.length >> 1)];

const bodyOf = (part: PendingRecord[]) => `{"records":[${part.map((record) => record.json).join(',')}]}`;

const incomplete = () => new JofkaError('UNEXPECTED_RESPONSE', 'The response lacks results. The node may be too old.');

/** Stores one batch of records in order and at most once, and gives each record its outcome. */
export class Delivery {
  readonly #connection: Connection;
  readonly #sequences: Sequences;
  readonly #topicPath: string;
  readonly #deadline: AbortSignal;

  constructor(connection: Connection, sequences: Sequences, topicPath: string, deadline: AbortSignal) {
    this.#connection = connection;
    this.#sequences = sequences;
    this.#topicPath = topicPath;
    this.#deadline = deadline;
  }

  /** A dry run finds the partitions, since only the node knows the bytes of a key that has a schema. */
  async run(records: PendingRecord[]): Promise<void> {
    const byPartition = new Map<number, PendingRecord[]>();
    await this.#withoutFaulty(records, async (part) => {
      const path = `${this.#topicPath}/records?dryRun=true`;
      const call: Call<ProduceResult> = { method: 'POST', path, body: bodyOf(part), expects: 'results' };
      const { partitions } = await this.#connection.repeat(call, this.#deadline);
      if (partitions?.length !== part.length) {
        throw incomplete();
      }
      partitions.forEach((partition, index) => {
        const placed = byPartition.get(partition) ?? [];
        placed.push(part[index] as PendingRecord);
        byPartition.set(partition, placed);
      });
    });
    await Promise.all(
      Array.from(byPartition, ([partition, placed]) =>
        this.#withoutFaulty(placed, (part) => this.#append(`${this.#topicPath}/partitions/${partition}`, part)),
      ),
    );
  }

  /** Fails the records that a rejection names, and tries the others again. Without names, it halves them. */
  async #withoutFaulty(records: PendingRecord[], attempt: (part: PendingRecord[]) => Promise<void>): Promise<void> {
    const parts = [records];
    for (let part = parts.shift(); part; part = parts.shift()) {
      const error = await attempt(part).then(
        () => undefined,
        (thrown: JofkaError) => thrown,
      );
      if (!error) {
        continue;
      }
      const faults = faultsOf(error);
      const others = part.filter((_, index) => !faults.has(index));
      if (error instanceof SendError || !isAboutRecords(error)) {
        this.#fail([part, ...parts.splice(0)].flat(), error);
      } else if (others.length < part.length) {
        for (const [index, fault] of faults) {
          this.#fail(part.slice(index, index + 1), fault);
        }
        parts.unshift(...(others.length > 0 ? [others] : []));
      } else if (part.length > 1) {
        parts.unshift(...halves(part));
      } else {
        this.#fail(part, error);
      }
    }
  }

  #fail(records: PendingRecord[], error: JofkaError): void {
    const failure = error instanceof SendError ? error : new SendError(this.#explained(error), false);
    for (const record of records) {
      record.reject(failure);
    }
  }

  /** Only the deadline ends the attempts after a retriable failure. */
  #explained(error: JofkaError): JofkaError {
    return error.retriable
      ? new JofkaError('DELIVERY_TIMEOUT', `The delivery timeout has passed. ${error.message}`, { cause: error })
      : error;
  }

  /** Throws a `SendError` if the records may be stored, and another error if they are not. */
  async #append(partitionPath: string, part: PendingRecord[]): Promise<void> {
    const timeoutMs = Math.min(60_000, Math.ceil(this.#connection.requestTimeoutMs * 0.8));
    const path = `${partitionPath}/records?timeoutMs=${timeoutMs}`;
    const body = bodyOf(part);
    for (let failures = 1; ; failures++) {
      const sequence = await this.#sequences.of(partitionPath, this.#deadline);
      const headers = {
        'Producer-Id': `${sequence.producerId}`,
        'Producer-Epoch': '0',
        'Producer-Seq': `${sequence.next}`,
      };
      const call: Call<ProduceResult> = { method: 'POST', path, body, headers, expects: 'results' };
      try {
        const { results } = await this.#connection.send(call, this.#deadline);
        sequence.next = (sequence.next + part.length) % 2 ** 31;
        sequence.doubtful = undefined;
        part.forEach((record, index) => void record.resolve(results[index] as Stored));
        return;
      } catch (thrown) {
        const error = thrown as JofkaError;
        // The leader lacks the earlier records of this id, so it has not stored these either.
        const isForgotten =
          hasCode(error, 'SEQUENCE_GAP', 'UNKNOWN_PRODUCER_ID', 'FENCED_PRODUCER') &&
          (sequence.doubtful ?? body) === body;
        sequence.doubtful ??= leavesOutcomeOpen(error) ? body : undefined;
        if (error.status === 413 && part.length > 1 && faultsOf(error).size === 0) {
          // The first half gets the same numbers, which the leader rejects if it has stored the whole.
          throw error;
        }
        const isInDoubt = !isForgotten && sequence.doubtful !== undefined;
        const repeats =
          (isForgotten || error.retriable) && (await this.#connection.backOff(call, error, failures, this.#deadline));
        if (isForgotten || (isInDoubt && !repeats)) {
          this.#sequences.abandon(partitionPath);
        }
        if (!repeats) {
          throw isInDoubt ? new SendError(this.#explained(error), true) : error;
        }
      }
    }
  }
}

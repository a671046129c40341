import { type Call, type Connection, randomId } from './connection.js';
import { fromProblem, hasCode, JofkaError, SendError } from './errors.js';
import type { ProduceResult } from './schemas.js';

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
    return hasCode(error, 'OUTCOME_UNKNOWN', 'REQUEST_RUNNING', 'INTERNAL', 'DUPLICATE_SEQUENCE');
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

/** Stores one batch of records in order and at most once, and gives each record its outcome. */
export class Delivery {
  readonly #connection: Connection;
  readonly #path: string;
  readonly #deadline: AbortSignal;
  /** What remains to be sent, as one request for each part. */
  #parts: PendingRecord[][] = [];
  #key = randomId();
  /** Whether a request with the current key may have stored records. */
  #isInDoubt = false;

  constructor(connection: Connection, topicPath: string, deadline: AbortSignal) {
    const timeoutMs = Math.min(60_000, Math.ceil(connection.requestTimeoutMs * 0.8));
    this.#connection = connection;
    this.#path = `${topicPath}/records?timeoutMs=${timeoutMs}`;
    this.#deadline = deadline;
  }

  async run(records: PendingRecord[]): Promise<void> {
    this.#parts = [records];
    for (let part = this.#parts.shift(); part; part = this.#parts.shift()) {
      await this.#store(part);
      // After an unknown outcome, the next part keeps the key. The node rejects it if that attempt has taken effect.
      if (!this.#isInDoubt) {
        this.#key = randomId();
      }
    }
  }

  async #store(part: PendingRecord[]): Promise<void> {
    const call: Call<ProduceResult> = {
      method: 'POST',
      path: this.#path,
      body: `{"records":[${part.map((record) => record.json).join(',')}]}`,
      idempotencyKey: this.#key,
      expects: 'results',
    };
    for (let failures = 1; ; failures++) {
      const error = await this.#connection.send(call, this.#deadline).then(
        (response) => this.#settle(part, response),
        (thrown: JofkaError) => thrown,
      );
      if (!error) {
        return;
      }
      this.#isInDoubt ||= leavesOutcomeOpen(error);
      if (!error.retriable) {
        return isAboutRecords(error) ? this.#isolate(part, error) : this.#giveUp(part, error);
      }
      if (!(await this.#connection.backOff(call, error, failures, this.#deadline))) {
        const message = `The delivery timeout has passed. ${error.message}`;
        return this.#giveUp(part, new JofkaError('DELIVERY_TIMEOUT', message, { cause: error }));
      }
    }
  }

  /** Applies a response of 200 or 207. Returns a failure if the same request must be repeated. */
  #settle(part: PendingRecord[], { results }: ProduceResult): JofkaError | undefined {
    if (results?.length !== part.length) {
      return new JofkaError('UNEXPECTED_RESPONSE', 'The response lacks results.', { retriable: true });
    }
    const failed = new Map<PendingRecord, JofkaError>();
    part.forEach((record, index) => {
      const { problem, ...stored } = results[index] ?? {};
      if (problem) {
        failed.set(record, fromProblem(problem));
      } else {
        record.resolve(stored as Stored);
      }
    });
    const errors = [...failed.values()];
    const passing = errors.find((error) => error.retriable);
    this.#isInDoubt = errors.length > 0 && (this.#isInDoubt || !!passing || errors.some(leavesOutcomeOpen));
    if (passing) {
      return passing;
    }
    // A partition rejects its records together, so the faulty one is found by halving.
    if (errors.length > 1 && !this.#isInDoubt && errors.every(isAboutRecords)) {
      this.#parts.unshift(...halves([...failed.keys()]));
    } else {
      for (const [record, error] of failed) {
        record.reject(new SendError(error, this.#isInDoubt));
      }
      this.#isInDoubt = false;
    }
    return undefined;
  }

  /** Fails the records that the node has named, and sends the others again. Without names, it halves the part. */
  #isolate(part: PendingRecord[], error: JofkaError): void {
    const faults = faultsOf(error);
    const others = part.filter((_, index) => !faults.has(index));
    if (others.length < part.length) {
      for (const [index, fault] of faults) {
        part[index]?.reject(new SendError(fault, this.#isInDoubt));
      }
      this.#parts.unshift(...(others.length > 0 ? [others] : []));
    } else if (part.length > 1) {
      this.#parts.unshift(...halves(part));
    } else {
      part[0]?.reject(new SendError(error, this.#isInDoubt));
    }
  }

  #giveUp(part: PendingRecord[], error: JofkaError): void {
    const failure = new SendError(error, this.#isInDoubt);
    for (const record of [part, ...this.#parts.splice(0)].flat()) {
      record.reject(failure);
    }
  }
}

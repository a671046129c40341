import type { Call, Connection } from './connection.js';
import { fromProblem, hasCode, isRetriable, type JofkaError } from './errors.js';
import type { AcknowledgeResult, Acknowledgement } from './schemas.js';
import { Condition, pause } from './waiting.js';

export interface PendingAck {
  ack: Acknowledgement;
  /** Gets the result, and the time at which the request was sent. */
  settle(error: JofkaError | undefined, sentMs: number): void;
}

const MAX_ACKS = 1000;
/** How long an outcome waits for a receive that takes it along. */
const LINGER_MS = 50;

/** The outcomes and extensions that a worker has yet to send: at most one of each for a job. */
export class Acknowledgements {
  readonly #connection: Connection;
  readonly #path: string;
  readonly #timeoutMs: number;
  readonly #changed = new Condition();
  #outcomes: PendingAck[] = [];
  #extensions: PendingAck[] = [];
  #isEnding = false;

  constructor(connection: Connection, queuePath: string, timeoutMs: number) {
    this.#connection = connection;
    this.#path = `${queuePath}/acknowledge`;
    this.#timeoutMs = timeoutMs;
  }

  add(pending: PendingAck): void {
    (pending.ack.action === 'extend' ? this.#extensions : this.#outcomes).push(pending);
    this.#changed.notify();
  }

  /** Drops an extension that is no longer needed, unless it is on its way. */
  withdraw(extension: PendingAck): void {
    this.#extensions = this.#extensions.filter((other) => other !== extension);
  }

  /** Sends waiting outcomes with a receive, which saves a request. Extensions would wait too long there. */
  sendAlong<T extends AcknowledgeResult>(callWith: (acks: Acknowledgement[]) => Call<T>): Promise<T | undefined> {
    const taken = this.#outcomes.splice(0, MAX_ACKS);
    return this.#send(taken, callWith(taken.map(({ ack }) => ack)));
  }

  /** Sends all that no receive takes along, until `end` was called and nothing is left. */
  async run(deadline: AbortSignal): Promise<void> {
    const isEmpty = () => this.#outcomes.length + this.#extensions.length === 0;
    for (let failures = 0; !(this.#isEnding && isEmpty());) {
      await this.#changed.until(() => this.#isEnding || !isEmpty());
      const oldest = this.#outcomes[0];
      await pause(this.#isEnding ? 0 : LINGER_MS);
      // If a receive has taken that outcome, the next one is likely to take the others.
      if (this.#extensions.length === 0 && this.#outcomes[0] !== oldest) {
        continue;
      }
      const taken = this.#extensions.splice(0, MAX_ACKS);
      taken.push(...this.#outcomes.splice(0, MAX_ACKS - taken.length));
      if (taken.length === 0) {
        continue;
      }
      const call: Call<AcknowledgeResult> = {
        method: 'POST',
        path: this.#path,
        body: JSON.stringify({ acks: taken.map(({ ack }) => ack) }),
        expects: 'results',
        timeoutMs: this.#timeoutMs,
      };
      try {
        await this.#send(taken, call, deadline);
        failures = 0;
      } catch (error) {
        // The pauses stay short, since locks are running out.
        if (!isRetriable(error) || !(await this.#connection.backOff(call, error, Math.min(++failures, 4), deadline))) {
          throw error;
        }
      }
    }
  }

  end(): void {
    this.#isEnding = true;
    this.#changed.notify();
  }

  /**
   * What the request fails to deliver waits again, since repeating an acknowledgement does no harm.
   * Returns nothing if a lock was lost.
   */
  async #send<T extends AcknowledgeResult>(taken: PendingAck[], call: Call<T>, signal?: AbortSignal) {
    const sentMs = performance.now();
    let response: T | undefined;
    let results: AcknowledgeResult['results'] | undefined;
    try {
      response = await this.#connection.send(call, signal);
      results = response.results;
    } catch (error) {
      results = hasCode(error, 'LOCK_LOST') ? (error as JofkaError).problem?.results : undefined;
      if (!results) {
        for (const pending of taken) {
          this.add(pending);
        }
        throw error;
      }
    }
    taken.forEach((pending, index) => {
      const problem = results?.[index]?.problem;
      pending.settle(problem && fromProblem(problem), sentMs);
    });
    return response;
  }
}

import type { Acknowledgements, PendingAck } from './acknowledgements.js';
import { JofkaError } from './errors.js';

/** Extends the lock of one job, and aborts a signal when the lock cannot be relied on any more. */
export class Lock {
  readonly #controller = new AbortController();
  readonly #acks: Acknowledgements;
  readonly #receipt: string;
  readonly #lockMs: number;
  #timer?: ReturnType<typeof setTimeout>;
  #extension?: PendingAck;
  #isKept = true;

  /** @param sentMs when the receive was sent. The lock began later, so the node's clock is not needed. */
  constructor(acks: Acknowledgements, receipt: string, lockMs: number, sentMs: number) {
    this.#acks = acks;
    this.#receipt = receipt;
    this.#lockMs = lockMs;
    this.#keepFrom(sentMs);
  }

  get signal(): AbortSignal {
    return this.#controller.signal;
  }

  /** Tells the job to stop. The lock is still extended, so that the next attempt does not overlap it. */
  abort(reason: JofkaError): void {
    this.#controller.abort(reason);
  }

  stopExtending(): void {
    this.#isKept = false;
    clearTimeout(this.#timer);
    if (this.#extension) {
      this.#acks.withdraw(this.#extension);
    }
  }

  #keepFrom(startMs: number): void {
    const leftMs = () => startMs + this.#lockMs - performance.now();
    const expire = () => this.#lose(new JofkaError('LOCK_LOST', 'The lock could not be extended in time.'));
    const extend = () => {
      this.#timer = setTimeout(expire, Math.max(0, leftMs()));
      this.#extension = {
        ack: { receipt: this.#receipt, action: 'extend', lockMs: this.#lockMs },
        settle: (error, sentMs) => this.#onExtension(error, sentMs),
      };
      this.#acks.add(this.#extension);
    };
    if (leftMs() <= 0) {
      expire();
    } else {
      this.#timer = setTimeout(extend, Math.max(0, Math.round(leftMs() - (this.#lockMs * 2) / 3)));
    }
  }

  #onExtension(error: JofkaError | undefined, sentMs: number): void {
    this.#extension = undefined;
    if (!this.#isKept) {
      return;
    }
    clearTimeout(this.#timer);
    if (error) {
      this.#lose(error);
    } else {
      this.#keepFrom(sentMs);
    }
  }

  #lose(reason: JofkaError): void {
    this.stopExtending();
    this.abort(reason);
  }
}

import type { Connection } from './connection.js';
import type { ProducerIdentity } from './schemas.js';

/** The numbers of the next request to a partition, by which its leader recognizes a repeat. */
export interface Sequence {
  readonly producerId: number;
  next: number;
  /** The body of a request with these numbers that may have been stored. */
  doubtful?: string;
}

/** Numbers the records of each partition, as Kafka's idempotent producer does. */
export class Sequences {
  readonly #connection: Connection;
  readonly #byPartition = new Map<string, Sequence>();
  #producerId?: number;

  constructor(connection: Connection) {
    this.#connection = connection;
  }

  /** A partition has one caller at a time. */
  async of(partition: string, deadline: AbortSignal): Promise<Sequence> {
    let sequence = this.#byPartition.get(partition);
    if (!sequence) {
      this.#producerId ??= await this.#allocate(deadline);
      sequence = { producerId: this.#producerId, next: 0 };
      this.#byPartition.set(partition, sequence);
    }
    return sequence;
  }

  /** No number may stand for two batches, so the partition starts again with another id. */
  abandon(partition: string): void {
    if (this.#byPartition.get(partition)?.producerId === this.#producerId) {
      this.#producerId = undefined;
    }
    this.#byPartition.delete(partition);
  }

  async #allocate(deadline: AbortSignal): Promise<number> {
    const call = { method: 'POST', path: '/producers', expects: 'producerId' } as const;
    return (await this.#connection.repeat<ProducerIdentity>(call, deadline)).producerId;
  }
}

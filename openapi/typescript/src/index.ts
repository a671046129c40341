import { type ClientOptions, Connection } from './connection.js';
import { Consumer, type ConsumerOptions, type RecordHandler } from './consumer.js';
import { Producer, type ProducerOptions } from './producer.js';
import { Tail, type TailOptions } from './tail.js';
import { type JobHandler, Worker, type WorkerOptions } from './worker.js';

export type { Attempt } from './consumer.js';
export type { Stored } from './delivery.js';
export { JofkaError, SendError } from './errors.js';
export { type Format, type Gap, type IncomingRecord, UndecodableError } from './incoming.js';
export type { Header, OutgoingRecord } from './outgoing.js';
export type { Problem } from './schemas.js';
export type { Job } from './worker.js';
export type { ClientOptions, ConsumerOptions, ProducerOptions, TailOptions, WorkerOptions };
export type { Consumer, JobHandler, Producer, RecordHandler, Tail, Worker };

/** The address of a cluster and a login. It holds no resources: close the parts that it creates. */
export class Jofka {
  readonly #connection: Connection;

  constructor(options: ClientOptions) {
    this.#connection = new Connection(options);
  }

  /** Creates a producer for any number of topics. */
  producer(options: ProducerOptions = {}): Producer {
    return new Producer(this.#connection, options);
  }

  /** Starts a member of a consumer group. `V` is the type of the values, which is not checked. */
  consumer<V = unknown>(options: ConsumerOptions, handler: RecordHandler<V>): Consumer<V> {
    return new Consumer(this.#connection, options, handler);
  }

  /** Follows a topic while a `for await` loop runs over the result. Without `from`, it starts when a node first responds. */
  tail<V = unknown>(topic: string, options: TailOptions = {}): Tail<V> {
    return new Tail(this.#connection, topic, options);
  }

  /** Starts a worker of a queue. */
  worker<V = unknown>(options: WorkerOptions, handler: JobHandler<V>): Worker<V> {
    return new Worker(this.#connection, options, handler);
  }
}

import type { LogRecord } from './incoming';

/** Headers in which queues, listeners, stream processing, Spring Kafka and Kafka Connect name the topic of a dead letter. */
const ORIGIN_HEADERS = ['__dlq.errors.topic', 'jofka-topic', 'kafka_dlt-original-topic', '__connect.errors.topic'];

/** The topic that all these dead letters came from, if there is one. */
export function originOf(records: LogRecord[]): string | undefined {
  const topics = new Set(
    records.map(({ headers }) => headers?.findLast(({ name }) => ORIGIN_HEADERS.includes(name))?.value),
  );
  return topics.size === 1 ? [...topics][0] : undefined;
}

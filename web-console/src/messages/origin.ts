import type { LogRecord } from './incoming';

/** Headers in which queues, listeners, stream processing, Spring Kafka and Kafka Connect name the topic of a dead letter. */
const ORIGIN_HEADERS = ['__dlq.errors.topic', 'jofka-topic', 'kafka_dlt-original-topic', '__connect.errors.topic'];

const originHeader = ({ headers }: LogRecord) => headers?.findLast(({ name }) => ORIGIN_HEADERS.includes(name));

/** The topic that all these dead letters came from, if there is one. */
export function originOf(records: LogRecord[]): string | undefined {
  const topics = new Set(records.map((record) => originHeader(record)?.value));
  return topics.size === 1 ? [...topics][0] : undefined;
}

/** Whether one of these records is a dead letter that names its topic. */
export const hasOrigins = (records: LogRecord[]) => records.some(originHeader);

/** The expression for the dead letters from a topic. */
export const originFilter = (topic: string) =>
  `${JSON.stringify(ORIGIN_HEADERS)}.exists(name, name in headers && headers[name] == ${JSON.stringify(topic)})`;

/** The partition that a dead letter came from. Spring Kafka writes it as four bytes, and the others as digits. */
export function originPartition(record: LogRecord): number | undefined {
  const wanted = originHeader(record)?.name.replace(/topic$/, 'partition');
  const header = record.headers?.findLast(({ name }) => name === wanted);
  const text = header?.value ?? atob(header?.valueBase64 ?? '');
  if (/^\d{1,9}$/.test(text)) {
    return Number(text);
  }
  return text.length === 4 ? [...text].reduce((sum, byte) => sum * 256 + byte.charCodeAt(0), 0) : undefined;
}

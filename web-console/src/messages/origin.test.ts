import { expect, test } from 'vitest';
import type { LogRecord } from './incoming';
import { originPartition } from './origin';

const letter = (prefix: string, partition: object) =>
  ({
    headers: [
      { name: `${prefix}topic`, value: 'orders' },
      { name: `${prefix}partition`, ...partition },
    ],
  }) as LogRecord;

test('the partition of a dead letter is digits or four bytes', () => {
  expect(originPartition(letter('__dlq.errors.', { value: '1024' }))).toBe(1024);
  expect(originPartition(letter('kafka_dlt-original-', { valueBase64: 'AAABgg==' }))).toBe(386);
  expect(originPartition(letter('kafka_dlt-original-', { value: '\0\0\0\u0002' }))).toBe(2);
  expect(originPartition(letter('other-', { value: '1' }))).toBeUndefined();
});

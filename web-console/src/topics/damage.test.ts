import { expect, test } from 'vitest';
import { formatOffsetRanges } from './damage';

test('the damage of several replicas is named once, in order and with its last offset', () => {
  const range = (startOffset: number, endOffset: number) => ({ startOffset, endOffset });
  expect(
    formatOffsetRanges([range(30, 31), range(5, 10), range(0, 8), range(6, 7), range(10, 12), range(30, 31)]),
  ).toBe('0 to 11, 30');
});

import type { Schema } from '../api/client';
import { groupDigits } from '../ui/numbers';

type Range = Pick<Schema['DamagedOffsets'], 'startOffset' | 'endOffset'>;

/** Formats offset ranges with inclusive ends, and merges adjacent ranges. */
export function formatOffsetRanges(ranges: readonly Range[]): string {
  const merged: Range[] = [];
  for (const { startOffset, endOffset } of ranges.toSorted((one, other) => one.startOffset - other.startOffset)) {
    const last = merged.at(-1);
    if (last && startOffset <= last.endOffset) {
      last.endOffset = Math.max(last.endOffset, endOffset);
    } else {
      merged.push({ startOffset, endOffset });
    }
  }
  return merged
    .map(
      ({ startOffset, endOffset }) =>
        groupDigits(startOffset) + (endOffset - startOffset > 1 ? ` to ${groupDigits(endOffset - 1)}` : ''),
    )
    .join(', ');
}

export const damagedIn = ({ replicas }: Schema['DamageReport']) => replicas.flatMap(({ damaged }) => damaged);

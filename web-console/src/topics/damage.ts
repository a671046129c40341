import type { Schema } from '../api/client';
import { grouped } from '../ui/numbers';

type Range = Pick<Schema['DamagedOffsets'], 'startOffset' | 'endOffset'>;

/** Names offsets as people read them: both ends are included, and ranges that touch are one. */
export function offsetsOf(ranges: readonly Range[]): string {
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
        grouped(startOffset) + (endOffset - startOffset > 1 ? ` to ${grouped(endOffset - 1)}` : ''),
    )
    .join(', ');
}

export const damagedIn = ({ replicas }: Schema['DamageReport']) => replicas.flatMap(({ damaged }) => damaged);

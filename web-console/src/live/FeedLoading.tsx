import { useMissingRight } from '../api/right';
import { EmptyState, Skeleton } from '../ui/AsyncContent';
import { WATCH } from './feed';

/** Shown until the first metrics arrive, or instead of them if the user lacks the permission. */
export function FeedLoading({ rows }: { rows: number }) {
  const missing = useMissingRight(WATCH);
  return missing ? (
    <EmptyState title="You cannot watch this cluster">Missing right: {missing}</EmptyState>
  ) : (
    <Skeleton rows={rows} />
  );
}

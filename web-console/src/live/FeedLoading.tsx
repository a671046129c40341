import { useMissing } from '../api/right';
import { EmptyState, Skeleton } from '../ui/AsyncContent';
import { WATCH } from './feed';

/** Shown until the first figures arrive, or instead of them if the user may not see any. */
export function FeedLoading({ rows }: { rows: number }) {
  const missing = useMissing(WATCH);
  return missing ? (
    <EmptyState title="You cannot watch this cluster">Missing right: {missing}</EmptyState>
  ) : (
    <Skeleton rows={rows} />
  );
}

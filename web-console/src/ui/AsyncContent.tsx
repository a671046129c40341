import type { ReactNode } from 'react';
import type { ApiQuery } from '../api/query';
import { useDisconnectedSince } from '../live/feed';
import { formatTime } from './numbers';
import { ProblemNotice } from './Problem';

interface AsyncContentProps<T> {
  of: ApiQuery<T>;
  children: (data: T) => ReactNode;
}

/** Renders the states of a query: loading, failed, loaded, and loaded but out of date. */
export function AsyncContent<T>({ of, children }: AsyncContentProps<T>) {
  const disconnectedSince = useDisconnectedSince();
  const again = (
    <button type="button" className="button" onClick={() => void of.refetch()} disabled={of.isFetching}>
      Try again
    </button>
  );
  if (of.data === undefined) {
    return of.error ? <ProblemNotice error={of.error}>{again}</ProblemNotice> : <Skeleton />;
  }
  return (
    <>
      {of.error && !disconnectedSince && (
        <div className="notice leader" role="status">
          <strong>Out of date</strong>
          <span>
            {of.error.message} Last updated at {formatTime(of.dataUpdatedAt)} UTC.
          </span>
          {again}
        </div>
      )}
      {children(of.data)}
    </>
  );
}

export function Skeleton({ rows = 4 }: { rows?: number }) {
  return (
    <div className="bones" role="status" aria-label="Loading">
      {[...Array(rows).keys()].map((row) => (
        <i key={row} style={{ width: `${88 - ((row * 23) % 50)}%` }} />
      ))}
    </div>
  );
}

interface EmptyStateProps {
  title: string;
  children?: ReactNode;
  action?: ReactNode;
}

/** Empty state: says what is missing, and can offer an action. */
export function EmptyState({ title, children, action }: EmptyStateProps) {
  return (
    <div className="empty">
      <strong>{title}</strong>
      {children && <span>{children}</span>}
      {action}
    </div>
  );
}

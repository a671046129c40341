import { api } from '../api/client';
import { useApiQuery } from '../api/query';
import { duration } from '../ui/numbers';

/** Replayed dead letters keep their headers, so their target shows whether anyone has replayed some before. */
export function EarlierReplay({ target }: { target: string }) {
  const query = {
    deadLetterOf: target,
    order: 'newest',
    maxRecords: 1,
    maxValueBytes: 1,
    timeoutMs: 5_000,
  } as const;
  const { data, isFetching } = useApiQuery(
    ['topic', target, 'replayed'],
    (fetch) => api.GET('/api/v1/topics/{topic}/records', { params: { path: { topic: target }, query }, fetch }),
    { everyMs: false },
  );
  const last = data?.records[0];
  if (!last && data?.atEnd && !isFetching) {
    return null;
  }
  return (
    <div className={last ? 'notice down' : 'notice'}>
      {last
        ? `A dead letter was last replayed to ${target} ${duration(Math.max(0, Date.now() - (last.timestampMs ?? 0)))} ago. `
        : 'Dead letters stay after a replay. '}
      To send none twice, send only those that have come since.
    </div>
  );
}

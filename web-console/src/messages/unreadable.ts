import { Failure, type Schema } from '../api/client';

export type Unreadable = Schema['UnavailablePartition'];

export const isDamage = ({ code }: Schema['Problem']) => code === 'RECORDS_DAMAGED' || code === 'RECORDS_LOST';

/** Turns damaged records into a result, so that the page still shows the others. Throws all other errors. */
export function damageOf(partition: number | undefined, error: unknown): Unreadable[] {
  const problem = error instanceof Failure ? error.problem : undefined;
  if (partition !== undefined && problem && isDamage(problem)) {
    return [{ partition, problem }];
  }
  throw error;
}

/** Refetch interval: reads again while records are being repaired. */
export const whileRepairing = (unreadable: Unreadable[] = []) =>
  unreadable.some(({ problem }) => problem.code === 'RECORDS_DAMAGED') && 2_000;

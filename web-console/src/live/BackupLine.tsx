import { api } from '../api/client';
import { useApiQuery } from '../api/query';
import { duration } from '../ui/numbers';

const EVERY_MS = 15_000;
const MINUTE_MS = 60_000;

function age(time: string): string {
  const minutes = Math.floor((Date.now() - Date.parse(time)) / MINUTE_MS);
  return minutes < 1 ? 'less than a minute' : duration(minutes * MINUTE_MS);
}

/** The age of the last backup, for a cluster that backs up to a store. */
export function BackupLine() {
  const status = useApiQuery(['backups'], (fetch) => api.GET('/api/v1/backups/status', { fetch }), { everyMs: EVERY_MS }).data;
  if (!status || (!status.lastBackupAt && status.intervalMs === 0)) {
    return null;
  }
  return (
    <div className={status.problem ? 'notice leader' : 'quiet'}>
      {status.lastBackupAt ? `The last backup is ${age(status.lastBackupAt)} old.` : 'There is no backup yet.'} {status.problem}
    </div>
  );
}

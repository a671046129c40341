import type { Schema } from '../api/client';
import { plural } from '../ui/numbers';

/** Reports records on which a filter failed, so that a mistyped field does not look like a search without results. */
export function FailedNotice({ of }: { of?: Schema['SearchProgress'] }) {
  return of?.failed ? (
    <div className="notice leader" role="status">
      <strong>The filter failed on {plural(of.failed, 'record')}</strong>
      <span>{of.firstFailure}</span>
    </div>
  ) : null;
}

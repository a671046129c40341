import { Link, useSearch } from '@tanstack/react-router';
import type { Schema } from '../api/client';
import { useTopicSchemas } from '../schemas/encoding';
import { plural } from '../ui/numbers';

/**
 * Reports records on which a filter failed, so that a mistyped field does not look like a search without results.
 * With a topic, it offers to read its records as the newest version.
 */
export function FailedNotice({ topic, of }: { topic?: string; of?: Schema['SearchProgress'] }) {
  return of?.failed ? (
    <div className="notice leader" role="status">
      <strong>The filter failed on {plural(of.failed, 'record')}</strong>
      <span>{of.firstFailure}</span>
      {topic && <NewestVersion topic={topic} />}
    </div>
  ) : null;
}

/** A filter on a field that was renamed or added fails on the records of older versions. */
function NewestVersion({ topic }: { topic: string }) {
  const search = useSearch({ from: '/topics/$topic/messages' });
  const version = useTopicSchemas(topic).data?.value.version ?? 1;
  return (
    version > 1 &&
    !search.readerVersion && (
      <Link to="/topics/$topic/messages" params={{ topic }} search={{ ...search, readerVersion: 'latest' }}>
        Read all records as version {version}
      </Link>
    )
  );
}

import { IconPlayerStop } from '@tabler/icons-react';
import { Action } from '../ui/Action';
import { AsyncContent, EmptyState } from '../ui/AsyncContent';
import { ShowRequest } from '../ui/Curl';
import { formatClock, groupDigits, plural } from '../ui/numbers';
import { Pill } from '../ui/Pill';
import { ProblemNotice } from '../ui/Problem';
import { FailedNotice } from './FailedNotice';
import { HeldBack, useHeldBack } from './HeldBackNotice';
import { hasFilters } from './place';
import { type Listing, RecordTable } from './RecordTable';
import { type SearchResult, pageCall, type Search } from './search';
import { UnreadableNotices } from './UnreadableNotices';
import { useSearch } from './useSearch';

interface BrowseProps {
  search: Search;
  listing: Listing;
  produce: () => void;
}

export function Browse({ search, listing, produce }: BrowseProps) {
  const { query, running, error, stop, resume } = useSearch(search);
  const heldBack = useHeldBack(search.topic, search.partition, query.dataUpdatedAt);
  const newest = search.place.kind === 'newest';
  const bounded = Boolean(search.since || search.until);
  const searched = hasFilters(search.filters) || bounded;
  const end = bounded ? 'end of time range' : newest ? 'no older records' : 'end of log';
  const empty = ({ unreadable, atEnd, progress }: SearchResult) => {
    if (unreadable.length > 0) {
      return <EmptyState title="No readable records here" />;
    }
    if (progress.failed > 0) {
      return <EmptyState title="No match in the records that could be searched" />;
    }
    if (searched) {
      return <EmptyState title={atEnd ? 'No matching records' : 'No matching records so far'} />;
    }
    const action = (
      <Action needs={['write', 'topic', search.topic]} onClick={produce}>
        Produce a record
      </Action>
    );
    return <EmptyState title="No records" action={action} />;
  };
  return (
    <section className="panel fill records" aria-label={newest ? 'Newest records' : 'Records in log order'}>
      <AsyncContent of={query}>
        {({ found }) => (
          <>
            {searched && (
              <Progress isHeldBack={heldBack > 0} found={found} running={running} toggle={running ? stop : resume} />
            )}
            <ProblemNotice error={error} />
            <HeldBack offsets={heldBack} />
            <FailedNotice topic={search.topic} of={found.progress} />
            <UnreadableNotices topic={search.topic} of={found.unreadable} />
            {found.records.length === 0 ? (
              empty(found)
            ) : (
              <RecordTable topic={search.topic} label="Records" records={found.records} listing={listing} />
            )}
            <footer className="bar foot-bar">
              <span className="quiet" role="status">
                {plural(found.records.length, 'record')}
                {isComplete(found) && `, ${end}`}, updated {formatClock(query.dataUpdatedAt).slice(0, 8)} UTC
              </span>
              <span className="push" />
              <ShowRequest of={[pageCall(search)]} />
              <button type="button" className="button" onClick={() => void query.refetch()} disabled={query.isFetching}>
                Refresh
              </button>
              {!searched && !found.atEnd && (
                <button type="button" className="button" onClick={resume} disabled={running}>
                  {running ? 'Loading…' : 'Load more'}
                </button>
              )}
            </footer>
          </>
        )}
      </AsyncContent>
    </section>
  );
}

const isComplete = ({ atEnd, unreadable }: SearchResult) => atEnd && unreadable.length === 0;

function Progress({
  found,
  isHeldBack,
  running,
  toggle,
}: {
  found: SearchResult;
  isHeldBack: boolean;
  running: boolean;
  toggle: () => void;
}) {
  const { scanned, remaining, failed } = found.progress;
  return (
    <header>
      {running ? (
        <Pill tone="candidate">Searching</Pill>
      ) : failed > 0 ? (
        <Pill tone="warning">{plural(failed, 'record')} not searched</Pill>
      ) : isComplete(found) && !isHeldBack ? (
        <Pill tone="ok">Search complete</Pill>
      ) : (
        <Pill tone="neutral">Search incomplete</Pill>
      )}
      {remaining > 0 && <progress aria-label="Search progress" value={scanned} max={scanned + remaining} />}
      <span className="quiet">
        {groupDigits(scanned)} scanned{remaining > 0 && `, ${groupDigits(remaining)} remaining`}
      </span>
      {!found.atEnd && (
        <button type="button" className="button push" onClick={toggle}>
          {running && <IconPlayerStop size={15} aria-hidden />}
          {running ? 'Stop' : 'Continue'}
        </button>
      )}
    </header>
  );
}

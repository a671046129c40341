import { useMemo } from 'react';
import { AsyncContent, EmptyState } from '../ui/AsyncContent';
import { clock, grouped } from '../ui/numbers';
import { Table } from '../ui/Table';
import type { LogRecord } from './newest';
import { filtered } from './place';
import { recordColumns, recordKey } from './recordColumns';
import type { Unreadable } from './unreadable';
import { UnreadableNotices } from './UnreadableNotices';
import { useForward, useNewest } from './useRecords';

interface BrowseProps {
  wanted: Parameters<typeof useNewest>[0];
  open: (record: LogRecord) => void;
  produce: () => void;
}

export function Browse({ wanted, open, produce }: BrowseProps) {
  const newest = useNewest(wanted);
  const forward = useForward(wanted);
  const columns = useMemo(() => recordColumns(open), [open]);
  const searched = filtered(wanted.filters);
  const table = (records: LogRecord[], unreadable: Unreadable[] = []) => (
    <Table
      label="Records"
      rows={records}
      columns={columns}
      rowKey={recordKey}
      open={open}
      empty={
        unreadable.length > 0 ? (
          <EmptyState title="No readable records here" />
        ) : searched ? (
          <EmptyState title="No matching records">None of the records searched so far match.</EmptyState>
        ) : (
          <EmptyState
            title="No records"
            action={
              <button type="button" className="button" onClick={produce}>
                Produce a record
              </button>
            }
          />
        )
      }
    />
  );
  if (wanted.place.kind === 'newest') {
    return (
      <section className="panel fill" aria-label="Newest records">
        <AsyncContent of={newest.query}>
          {({ records, complete, scanned, unreadable }) => (
            <>
              <UnreadableNotices topic={wanted.topic} of={unreadable} />
              {table(records, unreadable)}
              <footer className="bar foot-bar">
                <span className="quiet" role="status">
                  {searched ? `${grouped(records.length)} of the newest ${grouped(scanned)} match` : `${grouped(records.length)} newest`}
                  {complete && ', no older records'}, updated {clock(newest.query.dataUpdatedAt).slice(0, 8)} UTC
                </span>
                <button type="button" className="button push" onClick={() => void newest.query.refetch()} disabled={newest.query.isFetching}>
                  Refresh
                </button>
                {!complete && (
                  <button type="button" className="button" onClick={newest.further} disabled={newest.query.isFetching}>
                    {newest.query.isFetching ? 'Searching…' : 'Search older records'}
                  </button>
                )}
              </footer>
            </>
          )}
        </AsyncContent>
      </section>
    );
  }
  const unreadable = forward.data?.pages.at(-1)?.unreadable ?? [];
  return (
    <section className="panel fill" aria-label="Records in log order">
      <AsyncContent of={forward}>
        {({ pages }) => (
          <>
            <UnreadableNotices topic={wanted.topic} of={unreadable} />
            {table(pages.flatMap(({ records }) => records), unreadable)}
            <footer className="bar foot-bar">
              <span className="quiet" role="status">
                {grouped(pages.reduce((sum, { records }) => sum + records.length, 0))} records
                {!forward.hasNextPage && unreadable.length === 0 && ', end of log'}
              </span>
              {forward.hasNextPage && (
                <button type="button" className="button push" onClick={() => void forward.fetchNextPage()} disabled={forward.isFetching}>
                  {forward.isFetching ? 'Loading…' : 'Load more'}
                </button>
              )}
            </footer>
          </>
        )}
      </AsyncContent>
    </section>
  );
}

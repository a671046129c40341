import { IconPlayerPause, IconPlayerPlay } from '@tabler/icons-react';
import { useState } from 'react';
import { api } from '../api/client';
import { useApiQuery } from '../api/query';
import { EmptyState } from '../ui/AsyncContent';
import { groupDigits } from '../ui/numbers';
import { Pill } from '../ui/Pill';
import { ProblemNotice } from '../ui/Problem';
import { FailedNotice } from './FailedNotice';
import { type Filters, filterQuery } from './place';
import { type Listing, RecordTable } from './RecordTable';
import type { Preview } from './view';
import { UnreadableNotices } from './UnreadableNotices';
import { useTail } from './useTail';

interface LiveTailProps {
  topic: string;
  partition?: number;
  filters: Filters;
  preview: Preview;
  listing: Listing;
}

export function LiveTail({ topic, partition, filters, preview, listing }: LiveTailProps) {
  const [paused, setPaused] = useState(false);
  const tail = useTail(topic, partition, filters, preview, paused);
  // An EventSource does not say why it was rejected, so an ordinary request finds out.
  const query = { ...filterQuery(filters), from: 'latest', maxRecords: 1, isolation: 'readCommitted' as const };
  const probe = useApiQuery(
    ['tail', topic, query],
    (fetch) => api.GET('/api/v1/topics/{topic}/records', { params: { path: { topic }, query }, fetch }),
    {
      enabled: tail.state === 'ended',
    },
  );
  const pausing: Listing = {
    ...listing,
    open: (record) => {
      setPaused(true);
      listing.open(record);
    },
    select: (records, isSelected) => {
      setPaused(true);
      listing.select(records, isSelected);
    },
  };
  return (
    <section className="panel fill records" aria-label="Live records">
      <header>
        {tail.state === 'open' ? (
          <Pill tone="ok">{paused ? 'Paused' : 'Following'}</Pill>
        ) : (
          <Pill tone="down">{tail.state === 'ended' ? 'Disconnected' : 'Connecting'}</Pill>
        )}
        <span className="quiet" data-seen={tail.seen}>
          {groupDigits(tail.seen)} received
          {tail.seen > tail.records.length + tail.waiting && `, newest ${groupDigits(tail.records.length)} shown`}
          {tail.waiting > 0 && `, ${groupDigits(tail.waiting)} new`}
        </span>
        <button type="button" className="button push" onClick={() => setPaused(!paused)}>
          {paused ? <IconPlayerPlay size={15} aria-hidden /> : <IconPlayerPause size={15} aria-hidden />}
          {paused ? 'Resume' : 'Pause'}
        </button>
      </header>
      {tail.note && <div className="notice leader">{tail.note}</div>}
      {tail.state !== 'open' && <ProblemNotice error={probe.error} />}
      <FailedNotice topic={topic} of={tail.progress} />
      <UnreadableNotices topic={topic} of={tail.unreadable} />
      <RecordTable
        topic={topic}
        label="Live records"
        records={tail.records}
        listing={pausing}
        empty={<EmptyState title="Waiting for records">New records in {topic} appear here.</EmptyState>}
      />
    </section>
  );
}

import { IconPlayerPause, IconPlayerPlay } from '@tabler/icons-react';
import { useMemo, useState } from 'react';
import { api } from '../api/client';
import { useApiQuery } from '../api/query';
import { EmptyState } from '../ui/AsyncContent';
import { grouped } from '../ui/numbers';
import { Pill } from '../ui/Pill';
import { ProblemNotice } from '../ui/Problem';
import { Table } from '../ui/Table';
import { FailedNotice } from './FailedNotice';
import type { LogRecord } from './incoming';
import { type Filters, filterQuery } from './place';
import { recordColumns, recordKey } from './recordColumns';
import { UnreadableNotices } from './UnreadableNotices';
import { useTail } from './useTail';

interface LiveTailProps {
  topic: string;
  partition?: number;
  filters: Filters;
  open: (record: LogRecord) => void;
}

export function LiveTail({ topic, partition, filters, open }: LiveTailProps) {
  const [paused, setPaused] = useState(false);
  const tail = useTail(topic, partition, filters, paused);
  // An EventSource does not say why it was rejected, so an ordinary request finds out.
  const query = { ...filterQuery(filters), from: 'latest', maxRecords: 1 };
  const probe = useApiQuery(['tail', topic, query], (fetch) => api.GET('/api/v1/topics/{topic}/records', { params: { path: { topic }, query }, fetch }), {
    enabled: tail.state === 'ended',
  });
  const columns = useMemo(() => recordColumns(open), [open]);
  return (
    <section className="panel fill records" aria-label="Live records">
      <header>
        {tail.state === 'open' ? (
          <Pill tone="ok">{paused ? 'Paused' : 'Following'}</Pill>
        ) : (
          <Pill tone="down">{tail.state === 'ended' ? 'Disconnected' : 'Connecting'}</Pill>
        )}
        <span className="quiet" data-seen={tail.seen}>
          {grouped(tail.seen)} received
          {tail.seen > tail.records.length + tail.waiting && `, newest ${grouped(tail.records.length)} shown`}
          {tail.waiting > 0 && `, ${grouped(tail.waiting)} new`}
        </span>
        <button type="button" className="button push" onClick={() => setPaused(!paused)}>
          {paused ? <IconPlayerPlay size={15} aria-hidden /> : <IconPlayerPause size={15} aria-hidden />}
          {paused ? 'Resume' : 'Pause'}
        </button>
      </header>
      {tail.note && <div className="notice leader">{tail.note}</div>}
      {tail.state !== 'open' && <ProblemNotice error={probe.error} />}
      <FailedNotice of={tail.progress} />
      <UnreadableNotices topic={topic} of={tail.unreadable} />
      <Table
        label="Live records"
        rows={tail.records}
        columns={columns}
        rowKey={recordKey}
        open={(record) => {
          setPaused(true);
          open(record);
        }}
        empty={<EmptyState title="Waiting for records">New records in {topic} appear here.</EmptyState>}
      />
    </section>
  );
}

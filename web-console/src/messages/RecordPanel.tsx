import { IconChevronDown, IconChevronUp, IconX } from '@tabler/icons-react';
import { useEffect } from 'react';
import { useApiQuery } from '../api/query';
import { isShortcut } from '../app/shortcuts';
import { AsyncContent, EmptyState } from '../ui/AsyncContent';
import { ShowRequest } from '../ui/Curl';
import { groupDigits } from '../ui/numbers';
import { asText, type LogRecord, readOne, recordKey } from './incoming';
import { RecordDetails, SHOWN_BYTES } from './RecordDetails';
import { formatsOf, useView } from './view';

interface RecordPanelProps {
  topic: string;
  /** partition:offset */
  at: string;
  /** Next and previous follow this list if it has the record, and otherwise the partition. */
  listed: LogRecord[];
  /** Without a record, it closes the panel. */
  go: (at?: string) => void;
  edit: (record: LogRecord) => void;
  copy: (record: LogRecord) => void;
}

export function RecordPanel({ topic, at, listed, go, edit, copy }: RecordPanelProps) {
  const [partition = 0, offset = 0] = at.split(':').map(Number);
  const formats = formatsOf(useView(topic)[0]);
  const call = readOne(topic, { partition, offset }, { ...formats, origin: true, maxValueBytes: SHOWN_BYTES });
  const query = useApiQuery(['record', topic, at, formats], asText(call), { everyMs: false });
  const index = listed.findIndex((each) => recordKey(each) === at);
  const neighbour = (step: number) => {
    const record = index < 0 ? { partition, offset: offset + step } : listed[index + step];
    return record && record.offset >= 0 ? recordKey(record) : undefined;
  };
  const [previous, next] = [neighbour(-1), neighbour(1)];
  useEffect(() => {
    const pressed = (event: KeyboardEvent) => {
      // The arrow keys scroll the panel while it has the focus.
      const arrows = (event.target as Element).closest('.record-panel') ? {} : { ArrowUp: previous, ArrowDown: next };
      const targets: Record<string, string | undefined> = { k: previous, j: next, ...arrows, Escape: undefined };
      if (isShortcut(event) && event.key in targets) {
        event.preventDefault();
        event.stopPropagation();
        if (event.key === 'Escape' || targets[event.key]) {
          go(targets[event.key]);
        }
      }
    };
    addEventListener('keydown', pressed, true);
    return () => removeEventListener('keydown', pressed, true);
  });
  const record = query.data?.records[0];
  return (
    <section className="panel record-panel" aria-label="Record">
      <header>
        <h2>
          Partition {partition}, offset {groupDigits(offset)}
        </h2>
        <span className="push" />
        <ShowRequest of={[call]} />
        <button
          type="button"
          className="button icon"
          aria-label="Previous record"
          title="Previous record (k)"
          disabled={!previous}
          onClick={() => go(previous)}
        >
          <IconChevronUp size={16} />
        </button>
        <button
          type="button"
          className="button icon"
          aria-label="Next record"
          title="Next record (j)"
          disabled={!next}
          onClick={() => go(next)}
        >
          <IconChevronDown size={16} />
        </button>
        <button type="button" className="button plain icon" aria-label="Close the record" onClick={() => go()}>
          <IconX size={17} />
        </button>
      </header>
      <div className="body" tabIndex={0}>
        <AsyncContent of={query}>
          {({ highWatermark, logStartOffset }) =>
            record ? (
              <>
                {record.offset !== offset && (
                  <p className="quiet">
                    There is no record at this offset. Showing the next one, {groupDigits(record.offset)}.
                  </p>
                )}
                <RecordDetails topic={topic} record={record} />
              </>
            ) : (
              <EmptyState title="No record at this offset">
                The partition contains the offsets from {groupDigits(logStartOffset)} up to, but not including,{' '}
                {groupDigits(highWatermark)}.
              </EmptyState>
            )
          }
        </AsyncContent>
      </div>
      {record && !record.unreadable && (
        <footer className="bar foot-bar">
          <button type="button" className="button" onClick={() => edit(record)}>
            Edit and resend…
          </button>
          <button type="button" className="button" onClick={() => copy(record)}>
            Send unchanged…
          </button>
        </footer>
      )}
    </section>
  );
}

import { useSearch } from '@tanstack/react-router';
import { type ReactNode, useEffect } from 'react';
import type { Column } from '../ui/columns';
import { useNarrow } from '../ui/media';
import { Table } from '../ui/Table';
import { useZone } from '../ui/zone';
import { Sought } from './Highlighted';
import { type LogRecord, recordKey } from './incoming';
import { recordColumns } from './recordColumns';
import { useView } from './view';

/** The state and callbacks that the messages tab passes to its record list. */
export interface Listing {
  /** partition:offset of the record in the side panel. */
  opened?: string;
  open: (record: LogRecord) => void;
  selected: ReadonlyMap<string, LogRecord>;
  select: (records: LogRecord[], isSelected: boolean) => void;
  /** Takes the records that are listed now. */
  report: (records: LogRecord[]) => void;
}

interface RecordTableProps {
  topic: string;
  label: string;
  records: LogRecord[];
  listing: Listing;
  empty?: ReactNode;
}

export function RecordTable({ topic, label, records, listing, empty }: RecordTableProps) {
  const { opened, open, selected, select, report } = listing;
  const [view, changeView] = useView(topic);
  const [zone] = useZone();
  const isNarrow = useNarrow();
  const { text } = useSearch({ from: '/topics/$topic/messages' });
  useEffect(() => {
    report(records);
    return () => report([]);
  }, [records, report]);
  const box = (name: string, some: LogRecord[]) => (
    <label className="select-box">
      <input
        type="checkbox"
        aria-label={name}
        checked={some.length > 0 && some.every((each) => selected.has(recordKey(each)))}
        onChange={(event) => select(some, event.target.checked)}
      />
    </label>
  );
  const selection: Column<LogRecord> = {
    id: 'select',
    title: 'Selection',
    head: box('Select all listed records', records),
    width: '20px',
    cell: (record) => box(`Select record ${recordKey(record)}`, [record]),
  };
  const columns = recordColumns({
    topic,
    view,
    zone,
    isCompact: opened !== undefined,
    isNarrow,
    hasErrors: records.some(({ origin }) => origin?.error),
    maxOffset: records.reduce((highest, { offset }) => Math.max(highest, offset), 0),
    open,
  });
  return (
    <Sought value={text}>
      <Table
        label={label}
        rows={records}
        columns={[selection, ...columns]}
        rowKey={recordKey}
        open={open}
        chosen={opened === undefined ? undefined : (record) => recordKey(record) === opened}
        widths={view.widths}
        resize={(column, width) => changeView({ widths: { ...view.widths, [column]: width } })}
        empty={empty}
      />
    </Sought>
  );
}

import type { Column } from '../ui/columns';
import { bytes, groupDigits } from '../ui/numbers';
import { Pill } from '../ui/Pill';
import { formatTimeIn, fullTime, type Zone } from '../ui/zone';
import { DataText } from './DataText';
import { decode } from './decoders';
import { contentOf, isDecoded, keyOf, type LogRecord, sizeOf } from './incoming';
import { cellOf, type Json, treeOf, valueAt } from './jsonTree';
import type { View } from './view';

/** Columns of the record table. `isCompact` omits those that the open side panel also shows. */
export function recordColumns(
  view: View,
  zone: Zone,
  isCompact: boolean,
  open: (record: LogRecord) => void,
): Column<LogRecord>[] {
  const value: Column<LogRecord> = {
    id: 'value',
    title: 'Value',
    width: view.fields.length > 0 ? 'minmax(100px, 2fr)' : 'minmax(90px, 5fr)',
    cell: (record) =>
      record.unreadable ? (
        <span style={{ color: 'var(--down)' }}>Unreadable: {record.unreadable}</span>
      ) : (
        <>
          <Decoding id={record.valueSchemaId} error={record.valueError} />
          <DataText data={contentOf(record)} decoder={view.value} />
        </>
      ),
  };
  const size: Column<LogRecord> = {
    id: 'size',
    title: 'Size',
    width: '56px',
    number: true,
    wideOnly: true,
    cell: (record) => (
      <span className="quiet" title={isDecoded(record) ? 'Size as JSON' : undefined}>
        {bytes(sizeOf(record))}
      </span>
    ),
  };
  return [
    { id: 'partition', title: 'Part.', width: '32px', number: true, cell: ({ partition }) => partition },
    {
      id: 'offset',
      title: 'Offset',
      width: 'minmax(56px, 96px)',
      number: true,
      cell: (record) => (
        <button type="button" className="text" onClick={() => open(record)}>
          <span className="hidden-text">Record {record.partition}:</span>
          {groupDigits(record.offset)}
        </button>
      ),
    },
    {
      id: 'time',
      title: `Time (${zone})`,
      width: '156px',
      wideOnly: true,
      cell: ({ timestampMs }) =>
        timestampMs === undefined ? (
          ''
        ) : (
          <time title={fullTime(zone, timestampMs)}>{formatTimeIn(zone, timestampMs)}</time>
        ),
    },
    {
      id: 'key',
      title: 'Key',
      width: isCompact ? 'minmax(80px, 2fr)' : 'minmax(56px, 1.3fr)',
      cell: (record) => (
        <>
          <Decoding error={record.keyError} />
          <DataText data={keyOf(record)} decoder={view.key} absent="none" />
        </>
      ),
    },
    ...view.fields.map(fieldColumn),
    ...(isCompact ? (view.fields.length > 0 ? [] : [value]) : [value, size]),
  ];
}

const trees = new WeakMap<LogRecord, Json | undefined>();

/** The JSON of a record's value, as far as the list has it. */
export function treeOfValue(record: LogRecord): Json | undefined {
  if (!trees.has(record)) {
    trees.set(record, treeOf(decode('auto', contentOf(record))?.text ?? ''));
  }
  return trees.get(record);
}

function fieldColumn(path: string[]): Column<LogRecord> {
  return {
    id: JSON.stringify(path),
    title: path.slice(-2).join('.'),
    width: 'minmax(100px, 1.3fr)',
    cell: (record) => {
      const field = valueAt(treeOfValue(record), path);
      if (record.valueTruncated && !(field && 'scalar' in field)) {
        return <i className="quiet">open to see</i>;
      }
      return field && <DataText data={{ text: cellOf(field) }} decoder="text" />;
    },
  };
}

function Decoding({ id, error }: { id?: number; error?: string }) {
  if (error) {
    return (
      <span className="decoding">
        <Pill tone="warning" title={error}>
          Not decoded
        </Pill>
      </span>
    );
  }
  return (
    id !== undefined && (
      <span className="decoding pill neutral" title={`Decoded with schema ${id}`}>
        id {id}
      </span>
    )
  );
}

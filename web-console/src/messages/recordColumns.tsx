import { useVersionOfId } from '../schemas/links';
import type { Column } from '../ui/columns';
import { bytes, groupDigits } from '../ui/numbers';
import { Pill } from '../ui/Pill';
import { Time } from '../ui/Time';
import { formatTimeIn, fullTime, type Zone } from '../ui/zone';
import { DataText } from './DataText';
import { decode } from './decoders';
import { Highlighted } from './Highlighted';
import { contentOf, isDecoded, keyOf, type LogRecord, sizeOf, subjectsOf } from './incoming';
import { cellOf, type Json, treeOf, valueAt } from './jsonTree';
import type { View } from './view';

/** The characters before a match in the value column, if that has most of the row. */
const WIDE_LEAD = 36;

interface ColumnOptions {
  topic: string;
  view: View;
  zone: Zone;
  /** Omits what the open side panel also shows. */
  isCompact: boolean;
  isNarrow: boolean;
  /** Whether dead letters with an error are listed. */
  hasErrors: boolean;
  /** The highest listed offset, which sets the width of its column. */
  maxOffset: number;
  open: (record: LogRecord) => void;
}

const error: Column<LogRecord> = {
  id: 'error',
  title: 'Error',
  width: 'minmax(100px, 3fr)',
  wideOnly: true,
  cell: ({ origin }) =>
    origin && (
      <span title={`From ${origin.topic}: ${origin.error}`}>
        <Highlighted text={origin.error} />
      </span>
    ),
};

export function recordColumns({
  topic,
  view,
  zone,
  isCompact,
  isNarrow,
  hasErrors,
  maxOffset,
  open,
}: ColumnOptions): Column<LogRecord>[] {
  const value: Column<LogRecord> = {
    id: 'value',
    title: 'Value',
    width: view.fields.length > 0 ? 'minmax(100px, 2fr)' : `minmax(90px, ${isCompact || isNarrow ? 3 : 5}fr)`,
    cell: (record) =>
      record.unreadable ? (
        <span style={{ color: 'var(--down)' }}>Unreadable: {record.unreadable}</span>
      ) : (
        <>
          {record.valueError ? (
            <NotDecoded error={record.valueError} />
          ) : (
            !isCompact &&
            record.valueSchemaId !== undefined && (
              <Version id={record.valueSchemaId} subjects={subjectsOf(topic, record, 'value')} />
            )
          )}
          <DataText
            data={contentOf(record)}
            decoder={view.value}
            lead={isCompact || isNarrow || view.fields.length > 0 ? undefined : WIDE_LEAD}
          />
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
      width: `${Math.max(44, Math.ceil(groupDigits(maxOffset).length * 8.8))}px`,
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
      width: isCompact ? '156px' : '188px',
      wideOnly: true,
      cell: ({ timestampMs }) =>
        timestampMs === undefined ? (
          ''
        ) : (
          <Time title={fullTime(zone, timestampMs)} text={formatTimeIn(zone, timestampMs, isCompact ? 's' : 'ms')} />
        ),
    },
    {
      id: 'key',
      title: 'Key',
      width: isNarrow ? 'minmax(84px, 2fr)' : `minmax(106px, ${isCompact ? 2 : 1.3}fr)`,
      cell: (record) => (
        <>
          {record.keyError && <NotDecoded error={record.keyError} />}
          <DataText data={keyOf(record)} decoder={view.key} absent="none" isKey={!record.keyError} />
        </>
      ),
    },
    ...view.fields.map(fieldColumn),
    ...(hasErrors ? [error] : []),
    ...(isCompact ? (view.fields.length > 0 || hasErrors ? [] : [value]) : [value, size]),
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

function NotDecoded({ error }: { error: string }) {
  return (
    <span className="decoding">
      <Pill tone="warning" title={error}>
        Not decoded
      </Pill>
    </span>
  );
}

function Version({ id, subjects }: { id: number; subjects: string[] }) {
  const known = useVersionOfId(id, subjects);
  return (
    <span
      className="decoding pill neutral"
      title={`Decoded with schema id ${id}${known ? ` of ${known.subject}` : ''}`}
    >
      {known ? `version ${known.version}` : `id ${id}`}
    </span>
  );
}

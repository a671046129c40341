import { bytes, clock, grouped } from '../ui/numbers';
import type { Column } from '../ui/columns';
import { Pill } from '../ui/Pill';
import type { LogRecord } from './incoming';

export const recordKey = ({ partition, offset }: LogRecord) => `${partition}:${offset}`;

export function recordColumns(open: (record: LogRecord) => void): Column<LogRecord>[] {
  return [
    { id: 'partition', title: 'Part.', width: '44px', number: true, cell: ({ partition }) => partition },
    {
      id: 'offset',
      title: 'Offset',
      width: 'minmax(64px, 96px)',
      number: true,
      cell: (record) => (
        <button type="button" className="text" onClick={() => open(record)}>
          <span className="hidden-text">Record {record.partition}:</span>
          {grouped(record.offset)}
        </button>
      ),
    },
    {
      id: 'time',
      title: 'Time (UTC)',
      width: '160px',
      wideOnly: true,
      cell: ({ timestampMs }) =>
        timestampMs === undefined ? '' : <time title={new Date(timestampMs).toISOString()}>{clock(timestampMs)}</time>,
    },
    {
      id: 'key',
      title: 'Key',
      width: 'minmax(60px, 1fr)',
      cell: (record) => (
        <>
          <Decoding error={record.keyError} />
          <span className="mono">{shown(record.key, record.keyBase64) ?? <i className="quiet">none</i>}</span>
        </>
      ),
    },
    {
      id: 'value',
      title: 'Value',
      width: 'minmax(120px, 5fr)',
      cell: (record) =>
        record.unreadable ? (
          <span style={{ color: 'var(--down)' }}>Unreadable: {record.unreadable}</span>
        ) : (
          <>
            <Decoding id={record.valueSchemaId} error={record.valueError} />
            <span className="mono">{shown(record.value, record.valueBase64)?.slice(0, 400) ?? <i className="quiet">null</i>}</span>
          </>
        ),
    },
    {
      id: 'size',
      title: 'Size',
      width: '62px',
      number: true,
      wideOnly: true,
      cell: (record) => (
        <span className="quiet" title={isDecoded(record) ? 'Size as JSON' : undefined}>
          {bytes(sizeOf(record))}
        </span>
      ),
    },
  ];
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

export const isDecoded = (record: LogRecord) => record.valueSchemaId !== undefined && !record.valueError;

/** Keys and values are read as text. Binary data is returned as base64. */
export function shown(text: unknown, base64?: string): string | undefined {
  if (text !== undefined && text !== null) {
    return typeof text === 'string' ? text : JSON.stringify(text);
  }
  return base64 === undefined ? undefined : `base64 ${base64}`;
}

export function sizeOf(record: LogRecord): number {
  if (record.valueSizeBytes !== undefined) {
    return record.valueSizeBytes;
  }
  return record.valueBase64 === undefined
    ? new TextEncoder().encode(typeof record.value === 'string' ? record.value : '').length
    : Math.floor((record.valueBase64.replace(/=+$/, '').length * 3) / 4);
}

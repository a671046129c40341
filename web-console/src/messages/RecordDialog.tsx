import { IconChevronLeft, IconChevronRight } from '@tabler/icons-react';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { useState } from 'react';
import { api, type Call, run, type Schema } from '../api/client';
import { useApiQuery } from '../api/query';
import { Action } from '../ui/Action';
import { AsyncContent, EmptyState } from '../ui/AsyncContent';
import { Code, ShowRequest } from '../ui/Curl';
import { Dialog } from '../ui/Dialog';
import { bytes, grouped } from '../ui/numbers';
import { ProblemNotice } from '../ui/Problem';
import { asText, type LogRecord } from './incoming';
import { pretty } from './json';
import { produce } from './outgoing';
import { isDecoded, recordKey, shown, sizeOf } from './recordColumns';

/** Larger values slow down the browser, so they are truncated. The complete value can be downloaded. */
export const SHOWN_BYTES = 200_000;

interface RecordDialogProps {
  topic: string;
  /** partition:offset */
  at: string;
  close: () => void;
  go: (at: string) => void;
}

export function RecordDialog({ topic, at, close, go }: RecordDialogProps) {
  const [partition = 0, offset = 0] = at.split(':').map(Number);
  const call = readOne(topic, partition, offset, { maxValueBytes: SHOWN_BYTES });
  const query = useApiQuery(['record', topic, at], asText(call), { everyMs: false, keep: true });
  return (
    <Dialog title={`Partition ${partition}, offset ${grouped(offset)}`} close={close} wide>
      <div className="bar">
        <button type="button" className="button icon" aria-label="Previous record" disabled={offset === 0} onClick={() => go(`${partition}:${offset - 1}`)}>
          <IconChevronLeft size={16} />
        </button>
        <button type="button" className="button icon" aria-label="Next record" onClick={() => go(`${partition}:${offset + 1}`)}>
          <IconChevronRight size={16} />
        </button>
        <span className="push" />
        <ShowRequest of={[call]} />
      </div>
      <AsyncContent of={query}>
        {({ records: [record], highWatermark, logStartOffset }) =>
          record ? (
            <>
              {record.offset !== offset && <p className="quiet">There is no record at this offset. Showing the next one, {grouped(record.offset)}.</p>}
              <RecordDetails topic={topic} record={record} />
              {!record.unreadable && <Resend key={recordKey(record)} topic={topic} record={record} go={go} />}
            </>
          ) : (
            <EmptyState title="No record at this offset">
              The partition contains the offsets from {grouped(logStartOffset)} up to, but not including, {grouped(highWatermark)}.
            </EmptyState>
          )
        }
      </AsyncContent>
    </Dialog>
  );
}

export function RecordDetails({ topic, record }: { topic: string; record: LogRecord }) {
  const [saving, setSaving] = useState(false);
  const key = shown(record.key, record.keyBase64);
  const value = shown(record.value, record.valueBase64) ?? (isDecoded(record) ? 'null' : undefined);
  return (
    <>
      <dl className="facts">
        <dt>Time</dt>
        <dd>{record.timestampMs !== undefined && new Date(record.timestampMs).toISOString()}</dd>
        <dt>Key</dt>
        <dd className="mono">{key ?? 'none'}</dd>
        {record.headers?.map((header, place) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: headers may share a name, and never move
          <div key={place} style={{ display: 'contents' }}>
            <dt>Header {header.name}</dt>
            <dd className="mono">{header.value ?? (header.valueBase64 ? `base64 ${header.valueBase64}` : 'null')}</dd>
          </div>
        ))}
        <SchemaFact name="Key schema" id={record.keySchemaId} message={record.keyMessage} error={record.keyError} />
        <SchemaFact name="Value schema" id={record.valueSchemaId} message={record.valueMessage} error={record.valueError} />
        <dt>{isDecoded(record) ? 'Size as JSON' : 'Size'}</dt>
        <dd>{bytes(sizeOf(record))}</dd>
      </dl>
      {record.unreadable && <p>Unreadable: {record.unreadable}</p>}
      {value === undefined ? <p className="quiet">The value is null. This record is a tombstone for its key.</p> : <Code text={record.valueTruncated ? value : pretty(value)} label="value" />}
      {record.valueTruncated && (
        <div className="notice">
          <span>Showing the first {bytes(SHOWN_BYTES)}.</span>
          <button
            type="button"
            className="button"
            disabled={saving}
            onClick={() => {
              setSaving(true);
              void save(topic, record).finally(() => setSaving(false));
            }}
          >
            {saving ? 'Downloading…' : `Download all ${bytes(sizeOf(record))}`}
          </button>
        </div>
      )}
    </>
  );
}

function SchemaFact({ name, id, message, error }: { name: string; id?: number; message?: string; error?: string }) {
  return (
    (id !== undefined || error) && (
      <>
        <dt>{name}</dt>
        <dd className="bar">
          {id !== undefined && (
            <Link to="/schemas" search={{ id: String(id) }}>
              id {id}
            </Link>
          )}
          {message && <code>{message}</code>}
          {error && <span className="invalid">Not decoded: {error}</span>}
        </dd>
      </>
    )
  );
}

/** Appends the stored bytes again, so that the copy keeps the schema of the original. */
function Resend({ topic, record: { partition, offset }, go }: { topic: string; record: LogRecord; go: (at: string) => void }) {
  const queries = useQueryClient();
  const [asking, setAsking] = useState(false);
  const resend = useMutation({
    mutationFn: async () => {
      const [stored] = (await run(readOne(topic, partition, offset, { format: 'base64' }))).records;
      if (stored?.offset !== offset || stored.unreadable) {
        throw new Error('The record can no longer be read.');
      }
      const { keyBase64, value, valueBase64, headers } = stored;
      const [result] = (await run(produce(topic, [{ partition, keyBase64, value, valueBase64, headers }]))).results;
      if (result?.offset === undefined) {
        throw new Error(result?.problem?.detail);
      }
      void queries.invalidateQueries();
      go(`${partition}:${result.offset}`);
    },
  });
  return (
    <>
      <ProblemNotice error={resend.error} />
      <footer className="bar">
        {asking && <span role="status">Append a copy with the same key, value and headers to partition {partition}?</span>}
        <Action needs={['write', 'topic', topic]} primary={asking} disabled={resend.isPending || resend.isSuccess} onClick={({ detail: clicks }) => (asking && clicks < 2 ? resend.mutate() : setAsking(true))}>
          {asking ? 'Resend' : 'Resend…'}
        </Action>
      </footer>
    </>
  );
}

function readOne(topic: string, partition: number, offset: number, options: { format?: 'base64'; maxValueBytes?: number }): Call<Schema['RecordPage']> {
  return (fetch) =>
    api.GET('/api/v1/topics/{topic}/partitions/{partition}/records', {
      params: {
        path: { topic, partition },
        query: { offset: String(offset), maxRecords: 1, ...options },
      },
      fetch,
    });
}

/** Downloads the JSON of a decoded value, and the exact bytes of any other. */
async function save(topic: string, record: LogRecord) {
  const { partition, offset } = record;
  const [whole] = (await run(asText(readOne(topic, partition, offset, isDecoded(record) ? {} : { format: 'base64' })))).records;
  const value = typeof whole?.value === 'string' ? whole.value : Uint8Array.from(atob(whole?.valueBase64 ?? ''), (char) => char.charCodeAt(0));
  const link = document.createElement('a');
  link.href = URL.createObjectURL(new Blob([value]));
  link.download = `${topic}-${partition}-${offset}`;
  link.click();
  URL.revokeObjectURL(link.href);
}

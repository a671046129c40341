import { useMutation } from '@tanstack/react-query';
import { Link, useSearch } from '@tanstack/react-router';
import { useMemo } from 'react';
import { run, type Schema } from '../api/client';
import { jsonErrorOf } from '../files/rawJson';
import { useVersionOfId } from '../schemas/links';
import { Code } from '../ui/Curl';
import { Select } from '../ui/Field';
import { bytes, plural } from '../ui/numbers';
import { ProblemNotice } from '../ui/Problem';
import { fullTime, useZone } from '../ui/zone';
import {
  bytesOf,
  type Data,
  type Decoder,
  decode,
  decoders,
  isDecodedByNode,
  alternativeDecodings,
  escapeInvisible,
} from './decoders';
import { Highlighted, Sought } from './Highlighted';
import {
  asText,
  contentOf,
  isDecoded,
  keyOf,
  type LogRecord,
  readOne,
  recordKey,
  sizeOf,
  subjectsOf,
} from './incoming';
import { JsonView } from './JsonView';
import { treeOf } from './jsonTree';
import { useView } from './view';

/** Larger values slow down the browser, so they are truncated. The complete value can be downloaded. */
export const SHOWN_BYTES = 200_000;

/** Longer keys and headers are folded. */
const SHORT_CHARACTERS = 160;

export function RecordDetails({ topic, record }: { topic: string; record: LogRecord }) {
  const [view] = useView(topic);
  const [zone] = useZone();
  const download = useMutation({ mutationFn: () => save(topic, record) });
  const { text } = useSearch({ from: '/topics/$topic/messages' });
  return (
    <Sought value={text}>
      <dl className="facts">
        <dt>Time</dt>
        <dd>{record.timestampMs !== undefined && fullTime(zone, record.timestampMs)}</dd>
        <dt>Key</dt>
        <dd>
          <Folded data={keyOf(record)} decoder={view.key} absent="none" />
        </dd>
        <SchemaFact
          name="Key schema"
          subjects={subjectsOf(topic, record, 'key')}
          id={record.keySchemaId}
          message={record.keyMessage}
          error={record.keyError}
        />
        <SchemaFact
          name="Value schema"
          subjects={subjectsOf(topic, record, 'value')}
          id={record.valueSchemaId}
          message={record.valueMessage}
          error={record.valueError}
        />
        <dt>{isDecoded(record) ? 'Size as JSON' : 'Size'}</dt>
        <dd>{bytes(sizeOf(record))}</dd>
      </dl>
      {record.unreadable ? (
        <p>Unreadable: {record.unreadable}</p>
      ) : (
        <Value key={recordKey(record)} record={record} decoder={view.value} />
      )}
      {record.valueTruncated && (
        <div className="notice">
          <span>Showing the first {bytes(SHOWN_BYTES)}.</span>
          <button type="button" className="button" disabled={download.isPending} onClick={() => download.mutate()}>
            {download.isPending ? 'Downloading…' : `Download all ${bytes(sizeOf(record))}`}
          </button>
        </div>
      )}
      <ProblemNotice error={download.error} />
      {record.headers && <Headers topic={topic} headers={record.headers} />}
    </Sought>
  );
}

function Value({ record, decoder }: { record: LogRecord; decoder: Decoder }) {
  const decoded = useMemo(() => decode(decoder, contentOf(record)), [decoder, record]);
  const tree = useMemo(
    () => (decoded && isDecodedByNode(decoder) && !jsonErrorOf(decoded.text) ? treeOf(decoded.text) : undefined),
    [decoded, decoder],
  );
  if (!decoded?.text) {
    return (
      <p className="quiet">
        {decoded ? 'The value is empty.' : 'The value is null. This record is a tombstone for its key.'}
      </p>
    );
  }
  return (
    <>
      <Code text={decoded.text} label="value">
        {tree ? (
          <div className="json">
            <JsonView value={tree} />
          </div>
        ) : (
          <Highlighted text={escapeInvisible(decoded.text)} />
        )}
      </Code>
      {decoded.decoder === 'hex' && <AlternativeDecodings data={contentOf(record)} />}
    </>
  );
}

function AlternativeDecodings({ data }: { data: Data }) {
  return alternativeDecodings(data).map(({ text, decoder }) => (
    <span key={decoder} className="quiet">
      {' '}
      As {decoder}: {text}
    </span>
  ));
}

/** Keeps line breaks. A long text, such as a stack trace, shows its start until it is opened. */
function Folded({ data, decoder, absent }: { data: Data; decoder: Decoder; absent: string }) {
  const decoded = decode(decoder, data);
  if (!decoded?.text) {
    return <i className="quiet">{decoded ? 'empty' : absent}</i>;
  }
  const text = escapeInvisible(decoded.text);
  const lines = text.split('\n');
  if (text.length <= SHORT_CHARACTERS && lines.length === 1) {
    return (
      <>
        <span className="mono folded">
          <Highlighted text={text} />
        </span>
        {decoded.decoder === 'hex' && <AlternativeDecodings data={data} />}
      </>
    );
  }
  return (
    <details>
      <summary>
        <span className="mono">{lines[0]?.slice(0, SHORT_CHARACTERS / 2)}…</span>{' '}
        <span className="quiet">{plural(lines.length, 'line')}</span>
      </summary>
      <pre className="folded">
        <Highlighted text={text} />
      </pre>
    </details>
  );
}

function Headers({ topic, headers }: { topic: string; headers: Schema['RecordHeader'][] }) {
  const [view, changeView] = useView(topic);
  return (
    <>
      <h3>Headers</h3>
      <dl className="record-headers">
        {headers.map(({ name, value, valueBase64 }, at) => {
          const data = { text: value, base64: valueBase64 };
          const decoder = Object.hasOwn(view.headers, name) ? (view.headers[name] as Decoder) : 'auto';
          return (
            // biome-ignore lint/suspicious/noArrayIndexKey: headers may share a name, and never move
            <div key={at}>
              <dt>{escapeInvisible(name, true)}</dt>
              <dd>
                <Folded data={data} decoder={decoder} absent="null" />
                {(decoder !== 'auto' || decode('auto', data)?.decoder === 'hex') && (
                  <Select
                    label={`Decoder of ${name}`}
                    value={decoder}
                    options={decoders.filter(([id]) => id !== 'schema')}
                    change={(next) => changeView({ headers: { ...view.headers, [name]: next } })}
                  />
                )}
              </dd>
            </div>
          );
        })}
      </dl>
    </>
  );
}

interface SchemaFactProps {
  name: string;
  subjects: string[];
  id?: number;
  message?: string;
  error?: string;
}

function VersionLink({ id, subjects }: { id: number; subjects: string[] }) {
  const known = useVersionOfId(id, subjects);
  return (
    known && (
      <Link
        to="/schemas/$subject"
        params={{ subject: known.subject }}
        search={{ version: String(known.version) }}
        title={known.subject}
      >
        version {known.version}
        {known.subject !== subjects[0] && ` of ${known.subject}`}
      </Link>
    )
  );
}

function SchemaFact({ name, subjects, id, message, error }: SchemaFactProps) {
  return (
    (id !== undefined || error) && (
      <>
        <dt>{name}</dt>
        <dd className="bar">
          {id !== undefined && <VersionLink id={id} subjects={subjects} />}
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

/** Downloads the JSON of a decoded value, and the exact bytes of any other. */
async function save(topic: string, record: LogRecord) {
  const [whole] = (await run(asText(readOne(topic, record, { valueFormat: isDecoded(record) ? 'schema' : 'base64' }))))
    .records;
  if (whole?.offset !== record.offset) {
    throw new Error('The record can no longer be read.');
  }
  const link = document.createElement('a');
  link.href = URL.createObjectURL(new Blob([bytesOf(contentOf(whole))]));
  link.download = `${topic}-${record.partition}-${record.offset}`;
  link.click();
  URL.revokeObjectURL(link.href);
}

import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { useMemo, useState } from 'react';
import { Failure, run, type Schema } from '../api/client';
import { fieldErrors, produce } from '../messages/outgoing';
import { useEncoding, useTopicSchemas } from '../schemas/encoding';
import { Code } from '../ui/Curl';
import { Dialog } from '../ui/Dialog';
import { Checkbox, Field, Input, Select } from '../ui/Field';
import { groupDigits, plural } from '../ui/numbers';
import { ProblemNotice } from '../ui/Problem';
import { type Format, formatOf, type Loaded, withTargetPartition, recordsOf, requestsOf } from './records';
import { textOf } from './text';

const formats = [
  ['csv', 'CSV or TSV'],
  ['values', 'JSON values'],
  ['json', 'JSON dump of records'],
  ['lines', 'Lines of text'],
] as const;

const encodings = [
  ['utf-8', 'UTF-8'],
  ['windows-1252', 'Windows-1252'],
] as const;

class InvalidRecord extends Error {}

async function store(
  topic: string,
  records: Schema['RecordInput'][],
  coerce: boolean,
  stored: (count: number) => void,
) {
  let count = 0;
  for (const part of requestsOf(records)) {
    const { results, failed } = await run(produce(topic, part, coerce)).catch((error) => {
      // The node reports an index within the request. Convert it to a position in the file.
      const [invalid] = fieldErrors(error instanceof Failure ? error.problem?.errors : []);
      throw invalid
        ? new InvalidRecord(`Record ${groupDigits(count + invalid.record + 1)} was rejected: ${invalid.detail}`)
        : error;
    });
    const first = results.findIndex(({ offset }) => offset === undefined);
    stored(count + part.length - failed);
    if (failed > 0) {
      throw new Error(`Record ${groupDigits(count + first + 1)} was not stored: ${results[first]?.problem?.detail}`);
    }
    count += part.length;
  }
}

/** Reads a whole file and shows its first records before any is sent. */
export default function LoadDialog({
  topic,
  partitions,
  close,
}: {
  topic: string;
  partitions: number;
  close: () => void;
}) {
  const queries = useQueryClient();
  const schemas = useTopicSchemas(topic);
  const keys = useEncoding('key', schemas.data?.key);
  const values = useEncoding('value', schemas.data?.value);
  const [file, setFile] = useState<File>();
  const [encoding, setEncoding] = useState<(typeof encodings)[number][0]>('utf-8');
  const [chosen, setFormat] = useState<Format>();
  const [keyField, setKeyField] = useState('');
  const [headerRow, setHeaderRow] = useState('');
  const [hasDecimalPoints, setDecimalPoints] = useState(false);
  const [stored, setStored] = useState(0);
  const text = useQuery({
    queryKey: ['file', file?.name, file?.size, file?.lastModified, encoding],
    queryFn: () => textOf(file ?? new Blob(), encoding),
    retry: false,
    gcTime: 0,
    staleTime: Infinity,
    refetchInterval: false,
  });
  const format = chosen ?? formatOf(file?.name ?? '', text.data ?? '');
  const read = useMemo((): { loaded?: Loaded; error?: Error } => {
    try {
      return text.data
        ? {
            loaded: recordsOf(text.data, format, keyField, headerRow ? Number(headerRow) : undefined, {
              key: keys.typed,
              value: values.typed,
            }),
          }
        : {};
    } catch (error) {
      return { error: error as Error };
    }
  }, [text.data, format, keyField, headerRow, keys.typed, values.typed]);
  const records = read.loaded?.records ?? [];
  const encodes = !read.loaded?.isDump && (keys.typed || values.typed);
  const prepared = (record: Schema['RecordInput']) =>
    withTargetPartition(
      encodes ? { ...record, ...(record.key ? keys.members : {}), ...values.members } : record,
      partitions,
    );
  const load = useMutation({
    mutationFn: () => store(topic, records.map(prepared), encodes && format === 'csv', setStored),
    onSettled: () => queries.invalidateQueries(),
  });
  const choose = (next?: File) => {
    setFile(next);
    setFormat(undefined);
    setKeyField('');
    setHeaderRow('');
    setDecimalPoints(false);
    setStored(0);
    load.reset();
  };
  const error = schemas.error ?? text.error ?? read.error;
  const isUntouched = load.isIdle || (stored === 0 && load.error instanceof InvalidRecord);
  const ambiguous = values.typed && read.loaded?.ambiguous;
  const isReady = records.length > 0 && isUntouched && schemas.isSuccess && (!ambiguous || hasDecimalPoints);
  return (
    <Dialog title={`Load a file into ${topic}`} close={close} submit={() => isReady && load.mutate()}>
      <Field label="File" hint="CSV, TSV, JSON or text, also compressed with gzip; up to 100 MiB">
        <input
          type="file"
          aria-label="File"
          disabled={load.isPending}
          onChange={(event) => choose(event.target.files?.[0])}
        />
      </Field>
      <div className="pair">
        <Field label="Format">
          <Select label="Format" value={format} options={formats} change={setFormat} />
        </Field>
        <Field label="Encoding">
          <Select label="Encoding" value={encoding} options={encodings} change={setEncoding} />
        </Field>
        <Field label="Key">
          <Select
            label="Key"
            value={keyField}
            options={[
              ['', format === 'json' ? 'As in the file' : 'None'],
              ...(read.loaded?.fields ?? []).map((name) => [name, name] as const),
            ]}
            change={setKeyField}
          />
        </Field>
        {format === 'csv' && (
          <Field label="Header row" hint="Rows above it are skipped; 0 for none">
            <Input
              type="number"
              min={0}
              placeholder={`${read.loaded?.headerRow ?? ''}`}
              value={headerRow}
              change={setHeaderRow}
            />
          </Field>
        )}
      </div>
      {!read.loaded?.isDump && keyField && keys.fields}
      {!read.loaded?.isDump && values.fields}
      {ambiguous && (
        <Checkbox checked={hasDecimalPoints} change={setDecimalPoints}>
          The point in numbers such as {ambiguous} does not separate thousands
        </Checkbox>
      )}
      {error && (
        <div className="notice down" role="alert">
          {error.message}
        </div>
      )}
      {records.length > 0 && (
        <Code
          label="first records"
          text={records
            .slice(0, 3)
            .map(({ key, value, valueBase64 }) => `${key ? `${key}: ` : ''}${valueBase64 ?? value}`.slice(0, 300))
            .join('\n')}
        />
      )}
      <ProblemNotice error={load.error} />
      {!load.isIdle && (
        <div className={`notice ${load.isSuccess ? 'ok' : ''}`} role="status">
          Stored {groupDigits(stored)} of {plural(records.length, 'record')}
        </div>
      )}
      <footer>
        <button type="button" className="button" onClick={close}>
          Close
        </button>
        <button type="submit" className="button primary" disabled={!isReady}>
          {isReady ? `Load ${plural(records.length, 'record')}` : 'Load'}
        </button>
      </footer>
    </Dialog>
  );
}

import { useMutation } from '@tanstack/react-query';
import { useState } from 'react';
import { api } from '../api/client';
import { HeldBackNotice } from '../messages/HeldBackNotice';
import type { LogRecord } from '../messages/incoming';
import { treeOfValue } from '../messages/recordColumns';
import { copyQuery, type Search } from '../messages/search';
import { schemaFormatsOf, useView } from '../messages/view';
import { Curl } from '../ui/Curl';
import { Dialog } from '../ui/Dialog';
import { Checkbox, Field, Input, Select } from '../ui/Field';
import { plural } from '../ui/numbers';
import { ProblemNotice } from '../ui/Problem';
import { download } from './download';

const formats = [
  ['csv', 'CSV, for spreadsheets'],
  ['json', 'JSON, one record per line'],
  ['csv-dump', 'Dump of the stored bytes, as CSV'],
  ['json-dump', 'Dump of the stored bytes, as JSON'],
] as const;

const MAX_FIELDS = 100;

const BEFORE_FIELDS = ['_timestamp', '_partition', '_offset', '_key'];

/** With these, a load gives the records back. */
const WHOLE_RECORD = ['_value', '_headers', '_partitionCount', '_keySchema', '_valueSchema', '_tombstone'];

/** The chosen fields, or else those of the listed records, and then the whole record. */
function defaultColumns(chosen: string[][], listed: LogRecord[]): string {
  const found = listed.flatMap((record) => {
    const tree = treeOfValue(record);
    return tree && 'members' in tree && !tree.isArray ? tree.members.map(([name]) => name) : [];
  });
  const fields = chosen.length > 0 ? chosen.map((path) => path.join('.')) : [...new Set(found)].slice(0, MAX_FIELDS);
  const properties = [...BEFORE_FIELDS, ...WHOLE_RECORD];
  return [
    ...BEFORE_FIELDS,
    ...fields.filter((name) => name && name === name.trim() && !name.includes(',') && !properties.includes(name)),
    ...WHOLE_RECORD,
  ].join();
}

/** Such as 0:17,1:5-9. */
function rangesOf(records: LogRecord[]): string {
  const ranges: [partition: number, first: number, last: number][] = [];
  for (const { partition, offset } of records.toSorted((a, b) => a.partition - b.partition || a.offset - b.offset)) {
    const range = ranges.at(-1);
    if (range?.[0] === partition && range[2] === offset - 1) {
      range[2] = offset;
    } else {
      ranges.push([partition, offset, offset]);
    }
  }
  return ranges.map(([partition, first, last]) => `${partition}:${first}${last > first ? `-${last}` : ''}`).join();
}

interface SaveDialogProps {
  search: Search;
  selected: LogRecord[];
  listed: LogRecord[];
  close: () => void;
}

/** Has the node write the selection, the search or the topic as a file. */
export default function SaveDialog({ search, selected, listed, close }: SaveDialogProps) {
  const { topic } = search;
  const [view] = useView(topic);
  const filters = copyQuery(search);
  const scopes = [
    ...(selected.length > 0 ? [['selection', plural(selected.length, 'selected record')] as const] : []),
    ...(Object.keys(filters).length > 0 ? [['search', 'All that match the search'] as const] : []),
    ['all', 'All of the topic'] as const,
  ];
  const [scope, setScope] = useState(scopes[0]?.[0] ?? 'all');
  const [format, setFormat] = useState<(typeof formats)[number][0]>('csv');
  const [columns = defaultColumns(view.fields, listed), setColumns] = useState<string>();
  const [skipFailed, setSkipFailed] = useState(false);
  const type = format.startsWith('csv') ? 'csv' : 'json';
  const query = {
    type,
    raw: format.endsWith('dump') || undefined,
    spreadsheet: type === 'csv' || undefined,
    columns: format === 'csv' ? columns.replace(/\s*,\s*/g, ',') : undefined,
    ...schemaFormatsOf(view),
    readerVersion: search.preview?.readerVersion,
    ...(scope === 'selection' ? { records: rangesOf(selected) } : ({ isolation: 'readCommitted' } as const)),
    ...(scope === 'search' && { ...filters, skipFailed: skipFailed || undefined }),
  } as const;
  const call = (fetch?: (request: Request) => Promise<Response>) =>
    api.GET('/api/v1/topics/{topic}/records/file', { params: { path: { topic }, query }, parseAs: 'stream', fetch });
  const save = useMutation({ mutationFn: () => download(call, `${topic}.${type === 'csv' ? 'csv' : 'ndjson'}`) });
  return (
    <Dialog title={`Save ${topic} as a file`} close={close} submit={() => save.isPending || save.mutate()}>
      <div className="pair">
        <Field label="Records">
          <Select label="Records" value={scope} options={scopes} change={setScope} />
        </Field>
        <Field label="Format">
          <Select label="Format" value={format} options={formats} change={setFormat} />
        </Field>
      </div>
      {format === 'csv' && (
        <Field
          label="Columns"
          hint="Fields such as customer.id. With the columns that begin with _, a load gives the same records"
        >
          <Input value={columns} change={setColumns} />
        </Field>
      )}
      {scope === 'search' && (
        <Checkbox checked={skipFailed} change={setSkipFailed}>
          Leave out the records on which the filter fails
        </Checkbox>
      )}
      <Curl of={call} />
      <ProblemNotice error={save.error} />
      {(save.isPending || save.isSuccess) && (
        <div className={`notice ${save.data ? 'ok' : ''}`} role="status">
          {save.isPending
            ? 'Reading…'
            : save.data
              ? 'Saved'
              : 'The file is large. The downloads of your browser show whether it arrives whole.'}
        </div>
      )}
      {scope !== 'selection' && <HeldBackNotice topic={topic} />}
      <footer>
        <button type="button" className="button" onClick={close}>
          Close
        </button>
        <button type="submit" className="button primary" disabled={save.isPending}>
          Save
        </button>
      </footer>
    </Dialog>
  );
}

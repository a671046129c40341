import { useState } from 'react';
import { Failure, type Schema } from '../api/client';
import { useApiMutation } from '../api/mutation';
import { problemOf, rawItems } from '../files/rawJson';
import { useEncoding, useTopicSchemas } from '../schemas/encoding';
import { Curl } from '../ui/Curl';
import { Dialog } from '../ui/Dialog';
import { Area, Check, Field, Input } from '../ui/Field';
import { grouped } from '../ui/numbers';
import { ProblemNotice } from '../ui/Problem';
import { parseHeaders } from './headers';
import { pretty } from './json';
import { fieldErrors, JsonText, produce } from './outgoing';

interface ProduceDialogProps {
  topic: string;
  close: () => void;
  /** Replaces this dialog with that of a record, given as partition:offset. */
  open: (record: string) => void;
}

/** Text without a schema is sent as a string, which the node stores unchanged, including all digits and spaces. */
function dataOf(text: string, typed: boolean): { data: string | JsonText; error?: string } {
  const problem = typed && problemOf(text);
  return problem ? { data: text, error: `Not valid JSON: ${problem}` } : { data: typed ? new JsonText(rawItems(`[${text}]`).join()) : text };
}

export function ProduceDialog({ topic, close, open }: ProduceDialogProps) {
  const schemas = useTopicSchemas(topic);
  const keys = useEncoding('key', schemas.data?.key);
  const values = useEncoding('value', schemas.data?.value);
  const example = schemas.data?.value.exampleJson;
  const [key = schemas.data?.key.exampleJson ?? '', setKey] = useState<string>();
  const [value = example ? pretty(example) : schemas.isPending ? '' : '{"hello":"world"}', setValue] = useState<string>();
  const [tombstone, setTombstone] = useState(false);
  const [headers, setHeaders] = useState('');
  const mutation = useApiMutation<Schema['ProduceResult']>();
  const parts = { key: key ? dataOf(key, keys.typed) : undefined, value: tombstone ? undefined : dataOf(value, values.typed) };
  const call = produce(topic, [
    {
      ...(parts.key && { key: parts.key.data, ...keys.members }),
      ...(parts.value ? { value: parts.value.data, ...values.members } : { value: null }),
      ...(headers.trim() && { headers: parseHeaders(headers) }),
    },
  ]);
  const rejected = fieldErrors(mutation.error instanceof Failure ? mutation.error.problem?.errors : []);
  const errorOf = (name: 'key' | 'value') =>
    parts[name]?.error ?? rejected.flatMap(({ part, detail }) => (part === name ? [detail] : [])).join('\n');
  const isReady = !schemas.isPending && !mutation.isPending && !parts.key?.error && !parts.value?.error;
  const submit = () => isReady && mutation.mutate(call);
  const stored = mutation.data?.results[0];
  return (
    <Dialog title={`Produce to ${topic}`} close={close} submit={submit}>
      <ProblemNotice error={schemas.error} />
      <Field label="Key" hint="Records with the same key go to the same partition" error={errorOf('key')}>
        <Input value={key} change={setKey} />
      </Field>
      {keys.fields}
      <Field label="Value" error={errorOf('value')}>
        <Area rows={example ? 8 : 6} disabled={tombstone || schemas.isPending} value={value} change={setValue} onKeyDown={(event) => event.ctrlKey && event.key === 'Enter' && submit()} />
      </Field>
      {values.fields}
      <Check checked={tombstone} change={setTombstone}>
        Tombstone: no value, deletes the key in a compacted topic
      </Check>
      <Field label="Headers" hint="One per line, as name: value">
        <Area rows={2} value={headers} change={setHeaders} />
      </Field>
      <Curl of={call} />
      <div className="pinned">
        {rejected.length === 0 && <ProblemNotice error={mutation.error} />}
        {stored?.offset !== undefined && (
          <div className="notice ok" role="status">
            <strong>Acknowledged</strong>
            <button type="button" className="text" onClick={() => open(`${stored.partition}:${stored.offset}`)}>
              partition {stored.partition}, offset {grouped(stored.offset)}
            </button>
          </div>
        )}
        <footer>
          <button type="button" className="button" onClick={close}>
            Close
          </button>
          <button type="submit" className="button primary" disabled={!isReady}>
            Produce
          </button>
        </footer>
      </div>
    </Dialog>
  );
}

import { useState } from 'react';
import { api, Failure, type Schema } from '../api/client';
import { useApiMutation } from '../api/mutation';
import { useApiQuery } from '../api/query';
import { useTopicSchemas } from '../schemas/encoding';
import { TopicInput } from '../topics/TopicInput';
import { Curl } from '../ui/Curl';
import { Dialog } from '../ui/Dialog';
import { Editor } from '../ui/Editor';
import { TextArea, Checkbox, Field, Input, Select } from '../ui/Field';
import { groupDigits } from '../ui/numbers';
import { ProblemNotice } from '../ui/Problem';
import { DataText } from './DataText';
import { inputFormatOf } from './decoders';
import { parseHeaders } from './headers';
import { pretty } from './json';
import { fieldErrors, produce } from './outgoing';
import { type Draft, usePart } from './usePart';
import { useView } from './view';

/** A stored record that the form starts with. Absent parts are null. */
export interface Original {
  target: string;
  /** As topic:partition:offset. The node encodes the new record as this one. */
  address: string;
  key?: Draft;
  value?: Draft;
  headers: Schema['RecordHeader'][];
}

interface ProduceDialogProps {
  topic: string;
  original?: Original;
  close: () => void;
  /** Replaces this dialog with the panel of a record, given as partition:offset. */
  open: (topic: string, record: string) => void;
}

export function ProduceDialog({ topic: source, original, close, open }: ProduceDialogProps) {
  const [topic, setTopic] = useState(original?.target ?? source);
  const [view] = useView(source);
  const schemas = useTopicSchemas(topic);
  const described = useApiQuery(['topic', topic], (fetch) =>
    api.GET('/api/v1/topics/{topic}', { params: { path: { topic } }, fetch }),
  );
  const draftOf = (part: 'key' | 'value', example: string): Draft => {
    const format = inputFormatOf(view[part]);
    return original?.[part] ?? { text: original || format !== 'text' ? '' : example, format };
  };
  const example = schemas.data?.value.exampleJson;
  const key = usePart('key', schemas.data?.key, draftOf('key', schemas.data?.key.exampleJson ?? ''));
  const value = usePart(
    'value',
    schemas.data?.value,
    draftOf('value', example ? pretty(example) : schemas.isPending ? '' : '{"hello":"world"}'),
  );
  const [tombstone, setTombstone] = useState(original !== undefined && !original.value);
  const [partition, setPartition] = useState('');
  const [dropped, setDropped] = useState<number[]>([]);
  const [headerText, setHeaderText] = useState('');
  const added = parseHeaders(headerText);
  const headers = [...(original?.headers.filter((_, at) => !dropped.includes(at)) ?? []), ...added.headers];
  const hasKey = key.text !== '' || original?.key?.text === '';
  const mutation = useApiMutation<Schema['ProduceResult']>();
  const call = produce(
    topic,
    [
      {
        ...(partition && { partition: Number(partition) }),
        ...(hasKey ? key.members : original && { key: null }),
        ...(tombstone ? { value: null } : value.members),
        ...((original || headers.length > 0) && { headers }),
      },
    ],
    { ...key.query, ...value.query, original: original?.address },
  );
  const invalid = { key: hasKey ? key.error : undefined, value: tombstone ? undefined : value.error };
  const rejected = fieldErrors(mutation.error instanceof Failure ? mutation.error.problem?.errors : []);
  const errorOf = (name: 'key' | 'value') =>
    invalid[name] ?? rejected.flatMap(({ part, detail }) => (part === name ? [detail] : [])).join('\n');
  const isReady = !schemas.isPending && !mutation.isPending && !invalid.key && !invalid.value && !added.error;
  const [sentTo, setSentTo] = useState(topic);
  const submit = () => {
    if (isReady) {
      setSentTo(topic);
      mutation.mutate(call);
    }
  };
  const stored = mutation.data?.results[0];
  const partitions = Array.from(
    { length: described.data?.partitions ?? 0 },
    (_, at) => [String(at), `Partition ${at}`] as const,
  );
  return (
    <Dialog
      title={original ? 'Edit and resend' : `Produce to ${topic}`}
      close={close}
      submit={submit}
      wide={original !== undefined}
    >
      {original ? (
        <Field
          label="Topic"
          hint="The original record stays as it is"
          error={topic ? schemas.error?.message : undefined}
        >
          <TopicInput
            value={topic}
            change={(name) => {
              setTopic(name);
              setPartition('');
            }}
          />
        </Field>
      ) : (
        <ProblemNotice error={schemas.error} />
      )}
      <Field label="Key" hint="Records with the same key go to the same partition" error={errorOf('key')}>
        <Input value={key.text} change={key.setText} />
      </Field>
      {key.schemaFields}
      <Field label="Value" error={errorOf('value')}>
        <Editor
          label="Value"
          rows={original ? 10 : example ? 8 : 6}
          disabled={tombstone || (!original && schemas.isPending)}
          value={value.text}
          change={value.setText}
          submit={submit}
        />
      </Field>
      {value.schemaFields}
      <Checkbox checked={tombstone} change={setTombstone}>
        Tombstone: no value, deletes the key in a compacted topic
      </Checkbox>
      <div className="pair thirds">
        <Field label="Format of the key">{key.formatSelect}</Field>
        <Field label="Format of the value">{value.formatSelect}</Field>
        <Field label="Partition">
          <Select
            label="Partition"
            value={partition}
            options={[['', original ? 'As the original, or by a new key' : 'By key'], ...partitions]}
            change={setPartition}
          />
        </Field>
      </div>
      {original?.headers.map(({ name, value: text, valueBase64: base64 }, at) => (
        <Checkbox
          // biome-ignore lint/suspicious/noArrayIndexKey: headers may share a name, and never move
          key={at}
          checked={!dropped.includes(at)}
          change={(keeps) => setDropped(keeps ? dropped.filter((each) => each !== at) : [...dropped, at])}
        >
          <span className="one-line">
            Keep header {name}: <DataText data={{ text, base64 }} />
          </span>
        </Checkbox>
      ))}
      <Field
        label={original ? 'More headers' : 'Headers'}
        hint="One per line as name: value, or a JSON object"
        error={added.error}
      >
        <TextArea rows={2} value={headerText} change={setHeaderText} />
      </Field>
      <Curl of={call} />
      <div className="pinned">
        {!tombstone && value.warning && (
          <div className="notice leader" role="status">
            {value.warning}
          </div>
        )}
        {rejected.length === 0 && <ProblemNotice error={mutation.error} />}
        {stored?.offset !== undefined && (
          <div className="notice ok" role="status">
            <strong>Acknowledged</strong>
            <button type="button" className="text" onClick={() => open(sentTo, `${stored.partition}:${stored.offset}`)}>
              partition {stored.partition}, offset {groupDigits(stored.offset)}
            </button>
          </div>
        )}
        <footer>
          <button type="button" className="button" onClick={close}>
            Close
          </button>
          <button
            type="submit"
            className="button primary"
            disabled={!isReady}
            onClick={(event) => event.detail > 1 && event.preventDefault()}
          >
            Produce
          </button>
        </footer>
      </div>
    </Dialog>
  );
}

import { IconX } from '@tabler/icons-react';
import { useMutation } from '@tanstack/react-query';
import { useState } from 'react';
import { api, type Call, run, type Schema } from '../api/client';
import { useApiMutation } from '../api/mutation';
import { pretty } from '../messages/json';
import { Curl } from '../ui/Curl';
import { Dialog } from '../ui/Dialog';
import { Editor } from '../ui/Editor';
import { Choice, Field, Input, Select } from '../ui/Field';
import { ProblemNotice } from '../ui/Problem';
import { Diff } from './Diff';
import { schemaTypes, type Version } from './subjects';

type Reference = Schema['SchemaReference'];

const examples: Record<string, string> = {
  AVRO: '{"type":"record","name":"Order","fields":[{"name":"id","type":"long"}]}',
  PROTOBUF: 'syntax = "proto3";\n\nmessage Order {\n  int64 id = 1;\n}\n',
  JSON: '{"type":"object","properties":{"id":{"type":"integer"}},"required":["id"],"additionalProperties":false}',
};

const views = [
  ['edit', 'Edit'],
  ['changes', 'Changes'],
  ['command', 'Command'],
] as const;

/** The version of a reference that the registry replaces with the newest one. */
const LATEST = -1;

interface RegisterDialogProps {
  subject?: string;
  /** The version to start from. */
  base?: Version;
  close: () => void;
  done?: (registered: Version) => void;
}

/** Registers a schema after its compatibility check has passed. */
export function RegisterDialog({ subject: given, base, close, done }: RegisterDialogProps) {
  const [subject, setSubject] = useState(given ?? '');
  const [schemaType, setType] = useState(base?.schemaType ?? 'AVRO');
  const [schema = pretty(base?.schema ?? examples[schemaType] ?? ''), setSchema] = useState<string>();
  const [references, setReferences] = useState(base?.references ?? []);
  const [view, setView] = useState<(typeof views)[number][0]>('edit');
  const body = {
    schemaType,
    schema,
    ...(references.length > 0 && { references }),
    metadata: base?.metadata,
    ruleSet: base?.ruleSet,
  };
  const call: Call<Version> = (fetch) =>
    api.POST('/subjects/{subject}/versions', { params: { path: { subject } }, body, fetch });
  const register = useApiMutation<Version>((registered) => {
    close();
    done?.(registered);
  });
  const draft = { subject, body };
  const check = useMutation({
    mutationFn: (of: typeof draft) =>
      run((fetch) =>
        api.POST('/compatibility/subjects/{subject}/versions', {
          params: { path: { subject: of.subject }, query: { verbose: true } },
          body: of.body,
          fetch,
        }),
      ),
    onMutate: () => register.reset(),
  });
  const isChecked = JSON.stringify(check.variables) === JSON.stringify(draft);
  const isReady = subject !== '' && !check.isPending && !register.isPending;
  // A warning stops the first attempt, since the dialog closes after the registration.
  const isWarned = isChecked && !!check.data?.warnings;
  const submit = () =>
    check.mutate(draft, {
      onSuccess: (result) => result.is_compatible && (isWarned || !result.warnings) && register.mutate(call),
    });
  return (
    <Dialog title={given ? `New version of ${given}` : 'Register schema'} close={close} submit={submit} wide>
      {!given && (
        <Field label="Subject" hint="For the topic orders, use orders-value or orders-key">
          <Input required value={subject} change={setSubject} />
        </Field>
      )}
      <div className="bar pickers">
        <Select label="Type" value={schemaType} options={schemaTypes} change={setType} />
        <span className="push" />
        <Choice
          label="View"
          value={view}
          options={views.filter(([each]) => base || each !== 'changes')}
          change={setView}
        />
      </div>
      <div hidden={view !== 'edit'}>
        <Editor
          label="Schema"
          language={schemaType === 'PROTOBUF' ? 'protobuf' : 'json'}
          rows={18}
          value={schema}
          change={setSchema}
        />
      </div>
      {view === 'edit' && <References of={references} change={setReferences} />}
      {view === 'changes' && base && <Diff older={base} newer={body} />}
      {view === 'command' && <Curl of={call} />}
      <div className="pinned">
        <ProblemNotice error={check.error ?? register.error} />
        {check.data && !register.error && <Verdict of={check.data} isCurrent={isChecked} />}
        <footer>
          <button type="button" className="button" onClick={close}>
            Cancel
          </button>
          <button type="button" className="button" disabled={!isReady} onClick={() => check.mutate(draft)}>
            Check compatibility
          </button>
          <button
            type="submit"
            className="button primary"
            disabled={!isReady || (isChecked && check.data?.is_compatible === false)}
          >
            Register
          </button>
        </footer>
      </div>
    </Dialog>
  );
}

/** The reasons stay visible while the user corrects the schema. */
function Verdict({ of, isCurrent }: { of: Schema['CompatibilityResult']; isCurrent: boolean }) {
  if (of.is_compatible) {
    return (
      isCurrent && (
        <div className={of.warnings ? 'notice' : 'notice ok'} role="status">
          <strong>Compatible</strong>
          {of.warnings && <p>{of.warnings.join(' ')} Choose Register to add it anyway.</p>}
        </div>
      )
    );
  }
  return (
    <div className={`notice${isCurrent ? ' down' : ''}`} role="alert" tabIndex={0}>
      <strong>{isCurrent ? 'Not compatible' : 'Not compatible at the last check'}</strong>
      <ul className="reasons">
        {[...new Set(of.messages)].map((message) => (
          <li key={message}>{message}</li>
        ))}
      </ul>
    </div>
  );
}

function References({ of, change }: { of: Reference[]; change: (references: Reference[]) => void }) {
  return (
    <div className="stack">
      {of.map((reference, at) => {
        const set = (part: Partial<Reference>) => change(of.with(at, { ...reference, ...part }));
        return (
          // biome-ignore lint/suspicious/noArrayIndexKey: all members are edited, and the inputs have no state
          <div key={at} className="reference" role="group" aria-label={`Reference ${at + 1}`}>
            <Field label="Reference">
              <Input
                required
                placeholder="Type name, import path or URI"
                value={reference.name}
                change={(name) => set({ name })}
              />
            </Field>
            <Field label="From subject">
              <Input required value={reference.subject} change={(subject) => set({ subject })} />
            </Field>
            <Field label="Version">
              <Input
                type="number"
                min={1}
                placeholder="latest"
                value={reference.version === LATEST ? '' : String(reference.version)}
                change={(text) => set({ version: text ? Number(text) : LATEST })}
              />
            </Field>
            <button
              type="button"
              className="button plain icon"
              aria-label="Remove reference"
              onClick={() => change(of.toSpliced(at, 1))}
            >
              <IconX size={15} />
            </button>
          </div>
        );
      })}
      <button
        type="button"
        className="text"
        onClick={() => change([...of, { name: '', subject: '', version: LATEST }])}
      >
        Add reference
      </button>
    </div>
  );
}

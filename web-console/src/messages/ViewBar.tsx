import { IconAdjustmentsHorizontal, IconColumns3, IconSend, IconX } from '@tabler/icons-react';
import { getRouteApi } from '@tanstack/react-router';
import { useState } from 'react';
import { api } from '../api/client';
import { useApiQuery } from '../api/query';
import { useTopicSchemas } from '../schemas/encoding';
import { EmptyState } from '../ui/AsyncContent';
import { Dialog } from '../ui/Dialog';
import { Checkbox, Field, Input, Select } from '../ui/Field';
import { matches } from '../ui/filter';
import { IconButton } from '../ui/IconButton';
import { groupDigits } from '../ui/numbers';
import { useZone } from '../ui/zone';
import { decoders } from './decoders';
import type { LogRecord } from './incoming';
import { pathsOf } from './jsonTree';
import { treeOfValue } from './recordColumns';
import { useView } from './view';

/** The records in which the dialog looks for fields, and the fields that it offers at once. */
const SAMPLED_RECORDS = 200;
const OFFERED_FIELDS = 200;

const route = getRouteApi('/topics/$topic/messages');

const zones = [
  ['UTC', 'UTC'],
  ['local', 'Local time'],
] as const;

interface ViewBarProps {
  topic: string;
  listed: LogRecord[];
  selected: number;
  /** Absent while there is nothing to send. */
  copy?: () => void;
  deselect: () => void;
}

/** How the records are shown, and what can be done with them. */
export function ViewBar({ topic, listed, selected, copy, deselect }: ViewBarProps) {
  const [view] = useView(topic);
  const { readerVersion } = route.useSearch();
  const [isOpen, setOpen] = useState(false);
  const [isChoosing, setChoosing] = useState(false);
  const changed = [view.key !== 'auto', view.value !== 'auto', readerVersion].filter(Boolean).length;
  return (
    <>
      {selected > 0 ? (
        <>
          <button type="button" className="button" onClick={copy}>
            <IconSend size={16} aria-hidden /> Send {groupDigits(selected)} selected to a topic…
          </button>
          <IconButton icon={IconX} name="Clear selection" onClick={deselect} />
        </>
      ) : (
        <IconButton icon={IconSend} name="Send all to a topic…" disabled={!copy} onClick={copy} />
      )}
      <IconButton icon={IconColumns3} name="Columns" onClick={() => setChoosing(true)} />
      <button type="button" className="button" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        <IconAdjustmentsHorizontal size={16} aria-hidden /> <span className="word">View</span>
        {changed > 0 && <span className="count">{` ${changed}`}</span>}
      </button>
      {isOpen && <ViewOptions topic={topic} />}
      {isChoosing && <ColumnsDialog topic={topic} listed={listed} close={() => setChoosing(false)} />}
    </>
  );
}

function ViewOptions({ topic }: { topic: string }) {
  const [view, changeView] = useView(topic);
  const [zone, setZone] = useZone();
  return (
    <div className="pair filters">
      <Field label="Decoder of keys">
        <Select label="Decoder of keys" value={view.key} options={decoders} change={(key) => changeView({ key })} />
      </Field>
      <Field label="Decoder of values">
        <Select
          label="Decoder of values"
          value={view.value}
          options={decoders}
          change={(value) => changeView({ value })}
        />
      </Field>
      <Field label="Time zone">
        <Select label="Time zone" value={zone} options={zones} change={setZone} />
      </Field>
      <ReaderVersion topic={topic} />
    </div>
  );
}

function ReaderVersion({ topic }: { topic: string }) {
  const { readerVersion = '' } = route.useSearch();
  const navigate = route.useNavigate();
  const { subject = '', version } = useTopicSchemas(topic).data?.value ?? {};
  const { data: versions = [] } = useApiQuery(
    ['subject', subject, 'reader versions'],
    (fetch) => api.GET('/subjects/{subject}/versions', { params: { path: { subject } }, fetch }),
    { everyMs: false, enabled: version !== undefined },
  );
  return (
    <Field label="Read values as">
      <Select
        label="Read values as"
        value={readerVersion}
        options={[
          ['', 'Their own version'],
          ['latest', 'The newest version'],
          ...versions.map((each) => [String(each), `Version ${each}`] as const).reverse(),
        ]}
        change={(next) =>
          void navigate({ search: (before) => ({ ...before, readerVersion: next || undefined }), replace: true })
        }
      />
    </Field>
  );
}

function ColumnsDialog({ topic, listed, close }: { topic: string; listed: LogRecord[]; close: () => void }) {
  const [{ fields }, changeView] = useView(topic);
  const [filter, setFilter] = useState('');
  const [known] = useState(() => {
    const found = listed.slice(0, SAMPLED_RECORDS).flatMap((record) => {
      const tree = treeOfValue(record);
      return tree ? pathsOf(tree) : [];
    });
    return [...new Map([...found, ...fields].map((path) => [JSON.stringify(path), path]))];
  });
  const chosen = new Set(fields.map((path) => JSON.stringify(path)));
  const offered = known.filter(([, path]) => matches(path.join('.'), filter));
  return (
    <Dialog title="Fields as columns" close={close} submit={close}>
      <Input type="search" aria-label="Filter fields" placeholder="Filter fields" value={filter} change={setFilter} />
      {offered.length === 0 && (
        <EmptyState title="No such field in the listed records">Values that are JSON objects have fields.</EmptyState>
      )}
      {offered.slice(0, OFFERED_FIELDS).map(([id, path]) => (
        <Checkbox
          key={id}
          checked={chosen.has(id)}
          change={(isChosen) =>
            changeView({ fields: isChosen ? [...fields, path] : fields.filter((each) => JSON.stringify(each) !== id) })
          }
        >
          <code className="one-line">{path.join('.')}</code>
        </Checkbox>
      ))}
      {offered.length > OFFERED_FIELDS && (
        <p className="quiet">Filter to see the other {groupDigits(offered.length - OFFERED_FIELDS)} fields.</p>
      )}
      <div className="pinned">
        <footer>
          <button type="button" className="button" onClick={() => changeView({ fields: [], widths: {} })}>
            Reset columns
          </button>
          <button type="submit" className="button primary">
            Done
          </button>
        </footer>
      </div>
    </Dialog>
  );
}

import { IconColumns3, IconSend } from '@tabler/icons-react';
import { useState } from 'react';
import { EmptyState } from '../ui/AsyncContent';
import { Dialog } from '../ui/Dialog';
import { Checkbox, Choice, Input, Select } from '../ui/Field';
import { matches } from '../ui/filter';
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
  const [view, changeView] = useView(topic);
  const [zone, setZone] = useZone();
  const [isChoosing, setChoosing] = useState(false);
  return (
    <div className="bar view-bar">
      <span className="quiet">Keys as</span>
      <Select label="Decoder of keys" value={view.key} options={decoders} change={(key) => changeView({ key })} />
      <span className="quiet">Values as</span>
      <Select
        label="Decoder of values"
        value={view.value}
        options={decoders}
        change={(value) => changeView({ value })}
      />
      <button type="button" className="button" onClick={() => setChoosing(true)}>
        <IconColumns3 size={15} aria-hidden /> Columns{view.fields.length > 0 && ` (${view.fields.length})`}
      </button>
      <Choice label="Time zone" value={zone} options={zones} change={setZone} />
      <span className="push" />
      {selected > 0 && (
        <button type="button" className="button plain" onClick={deselect}>
          Clear selection
        </button>
      )}
      <button type="button" className="button" disabled={!copy} onClick={copy}>
        <IconSend size={15} aria-hidden /> {selected > 0 ? `Send ${groupDigits(selected)} selected` : 'Send all'} to a
        topic…
      </button>
      {isChoosing && <ColumnsDialog topic={topic} listed={listed} close={() => setChoosing(false)} />}
    </div>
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

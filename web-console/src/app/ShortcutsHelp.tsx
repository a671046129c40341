import { Dialog } from '../ui/Dialog';
import { screens } from './screens';

const others = [
  ['Ctrl K', 'Open the command palette'],
  ['/', 'Focus the filter'],
  ['j k', 'Move down or up in a list, or show the next or previous record'],
  ['Space', 'Pause or play the live view'],
  ['Esc', 'Close the dialog or the record'],
  ['?', 'Show keyboard shortcuts'],
] as const;

export function ShortcutsHelp({ close }: { close: () => void }) {
  return (
    <Dialog title="Keyboard shortcuts" close={close}>
      <dl className="facts">
        {screens.map(({ key, name }) => (
          <Key key={key} keys={`g ${key}`} does={name} />
        ))}
        {others.map(([keys, does]) => (
          <Key key={keys} keys={keys} does={does} />
        ))}
      </dl>
    </Dialog>
  );
}

function Key({ keys, does }: { keys: string; does: string }) {
  return (
    <>
      <dt>
        {keys.split(' ').map((key) => (
          <span key={key}>
            <kbd>{key}</kbd>{' '}
          </span>
        ))}
      </dt>
      <dd>{does}</dd>
    </>
  );
}

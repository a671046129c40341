import { lazy, Suspense, type CSSProperties } from 'react';
import { TextArea } from './Field';
import type { Language } from './syntax';

export interface EditorProps {
  /** The accessible name. */
  label: string;
  value: string;
  change: (value: string) => void;
  /** By default JSON if the text looks like it, and otherwise plain text. */
  language?: Language;
  rows: number;
  disabled?: boolean;
  /** Called for Ctrl+Enter. */
  submit?: () => void;
}

/** If the node stops before the editor is loaded, the form still works. */
function PlainEditor({ label, value, change, rows, disabled, submit }: EditorProps) {
  return (
    <TextArea
      aria-label={label}
      value={value}
      change={change}
      rows={rows}
      disabled={disabled}
      onKeyDown={(event) => event.ctrlKey && event.key === 'Enter' && submit?.()}
    />
  );
}

const Loaded = lazy(() => import('./CodeMirror').catch(() => ({ default: PlainEditor })));

/** A text field with colors, line numbers and a mark at a JSON syntax error. Its code is loaded when it is first shown. */
export function Editor(props: EditorProps) {
  return (
    <Suspense fallback={<div className="editor" style={{ '--rows': props.rows } as CSSProperties} />}>
      <Loaded {...props} />
    </Suspense>
  );
}

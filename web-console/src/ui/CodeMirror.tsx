import { defaultKeymap, history, historyKeymap } from '@codemirror/commands';
import { bracketMatching } from '@codemirror/language';
import { linter, lintGutter } from '@codemirror/lint';
import { Compartment, EditorState, type Extension, RangeSetBuilder, Transaction } from '@codemirror/state';
import { Decoration, EditorView, highlightSpecialChars, keymap, lineNumbers } from '@codemirror/view';
import { type CSSProperties, useContext, useLayoutEffect, useRef, useState } from 'react';
import type { EditorProps } from './Editor';
import { FieldIds } from './Field';
import { jsonSyntaxError, type Language, looksLikeJson, tokensOf } from './syntax';

/** Only this many characters get colors, so that typing stays fast in a large value. */
const MAX_COLORED = 100_000;

const theme = EditorView.theme({
  '&': { height: '100%' },
  '&.cm-focused': { outline: 'none' },
  '.cm-scroller': { font: '400 12.5px / 19px var(--mono)', fontVariantLigatures: 'none' },
  '.cm-content': { caretColor: 'var(--ink)' },
  '.cm-gutters': { border: 'none', background: 'var(--canvas)', color: 'var(--ink-2)' },
  '.cm-tooltip': { border: '1px solid var(--control)', background: 'var(--panel)' },
  '.cm-lint-marker': { width: '10px', height: '10px', marginTop: '2px' },
  '.cm-lint-marker-error': { content: 'normal', borderRadius: '5px', background: 'var(--down)' },
  '.cm-lintRange-error': { backgroundImage: 'none', textDecoration: 'underline wavy var(--down)' },
});

function colors(language: Language): Extension {
  return EditorView.decorations.compute(['doc'], ({ doc }) => {
    const marks = new RangeSetBuilder<Decoration>();
    for (const { from, to, style } of tokensOf(doc.sliceString(0, MAX_COLORED), language)) {
      marks.add(from, to, Decoration.mark({ class: style }));
    }
    return marks.finish();
  });
}

/**
 * A program that fills in forms focuses a field and selects its text in one step. On a busy machine, the editor would
 * restore its own selection before the browser reports the new one.
 */
const adoptSelection = EditorView.domEventObservers({
  focus: () => queueMicrotask(() => document.dispatchEvent(new Event('selectionchange'))),
});

const settings = new Compartment();

export default function CodeMirror(props: EditorProps) {
  const { label, value, rows, disabled = false, language = looksLikeJson(value) ? 'json' : 'text' } = props;
  const { id, 'aria-describedby': description, 'aria-invalid': isInvalid } = useContext(FieldIds);
  const frame = useRef<HTMLDivElement>(null);
  const view = useRef<EditorView>(null);
  const [problem, setProblem] = useState('');
  const latest = useRef(props);
  latest.current = props;
  useLayoutEffect(() => {
    const submit = () => {
      latest.current.submit?.();
      return true;
    };
    const editor = new EditorView({
      parent: frame.current as HTMLDivElement,
      doc: latest.current.value,
      extensions: [
        theme,
        adoptSelection,
        lintGutter(),
        lineNumbers(),
        history(),
        bracketMatching(),
        highlightSpecialChars(),
        EditorView.lineWrapping,
        keymap.of([
          { key: 'Ctrl-Enter', run: submit },
          { key: 'Mod-Enter', run: submit },
          ...defaultKeymap,
          ...historyKeymap,
        ]),
        settings.of([]),
        EditorView.updateListener.of(({ transactions, state }) => {
          if (transactions.some((each) => each.docChanged && !each.annotation(Transaction.remote))) {
            latest.current.change(state.doc.toString());
            // Pasting and deleting cause no input event, from which dialogs learn of unsaved input.
            frame.current?.dispatchEvent(new Event('input', { bubbles: true }));
          }
        }),
      ],
    });
    view.current = editor;
    return () => editor.destroy();
  }, []);
  useLayoutEffect(() => {
    const editor = view.current as EditorView;
    if (!editor.state.doc.eq(editor.state.toText(value))) {
      editor.dispatch({
        changes: { from: 0, to: editor.state.doc.length, insert: value },
        annotations: [Transaction.remote.of(true), Transaction.addToHistory.of(false)],
      });
    }
  }, [value]);
  useLayoutEffect(() => {
    const check = ({ state: { doc } }: EditorView) => {
      const error = language === 'json' && doc.length > 0 ? jsonSyntaxError(doc.toString()) : undefined;
      setProblem(error ? `Line ${doc.lineAt(error.from).number}: ${error.message}` : '');
      return error ? [{ ...error, severity: 'error' as const }] : [];
    };
    view.current?.dispatch({
      effects: settings.reconfigure([
        colors(language),
        linter(check, { delay: 300 }),
        EditorState.readOnly.of(disabled),
        EditorView.contentAttributes.of({
          tabindex: '0',
          'aria-label': label,
          'aria-disabled': String(disabled),
          'aria-invalid': String(isInvalid === true),
          ...(id && { id }),
          ...(description && { 'aria-describedby': description }),
        }),
      ]),
    });
  }, [language, disabled, label, id, description, isInvalid]);
  return (
    <div>
      <div ref={frame} className="editor" style={{ '--rows': rows } as CSSProperties} />
      <p className="invalid" aria-live="polite">
        {problem}
      </p>
    </div>
  );
}

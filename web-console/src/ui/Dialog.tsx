import { IconX } from '@tabler/icons-react';
import { type FormEvent, type ReactNode, useEffect, useId, useRef } from 'react';
import { hasUnsavedInput } from '../app/unsavedInput';

interface DialogProps {
  title: string;
  close: () => void;
  submit?: () => void;
  wide?: boolean;
  /** Hides the page, and closes only with the button. */
  covering?: boolean;
  children: ReactNode;
}

/** Initial focus: the first field, or the primary button if there is none. */
const INITIAL_FOCUS = '.form :is(input, select, textarea), .form footer .primary';

/** Modal dialog. The browser traps and restores the focus, and closes the dialog on Escape. */
export function Dialog({ title, close, submit, wide, covering, children }: DialogProps) {
  const dialog = useRef<HTMLDialogElement>(null);
  const name = useId();
  useEffect(() => {
    const element = dialog.current;
    element?.showModal();
    (element?.querySelector<HTMLElement>(INITIAL_FOCUS) ?? element)?.focus();
    return () => element?.close();
  }, []);
  const send = (event: FormEvent) => {
    event.preventDefault();
    submit?.();
  };
  return (
    <dialog
      ref={dialog}
      tabIndex={-1}
      className={wide ? 'wide' : covering ? 'covering' : undefined}
      aria-labelledby={name}
      onCancel={(event) => {
        event.preventDefault();
        if (!covering) {
          close();
        }
      }}
      onMouseDown={(event) => !covering && event.target === dialog.current && !hasUnsavedInput() && close()}
    >
      <header>
        <h2 id={name}>{title}</h2>
        <button type="button" className="button plain icon" aria-label="Close" onClick={close}>
          <IconX size={17} />
        </button>
      </header>
      <form className="form" onSubmit={send}>
        {children}
      </form>
    </dialog>
  );
}

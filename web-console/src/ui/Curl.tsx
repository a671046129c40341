import { IconCheck, IconCopy, IconTerminal2 } from '@tabler/icons-react';
import { type ReactNode, useEffect, useState } from 'react';
import type { Call } from '../api/client';
import { curlOf } from '../api/curl';
import { Dialog } from './Dialog';

/** Text that can be copied. `children` replace how it is shown. */
export function Code({ text, label, children = text }: { text: string; label: string; children?: ReactNode }) {
  const [copied, setCopied] = useState(false);
  const copy = async () => {
    // The clipboard is unavailable over plain HTTP to another machine. The text can still be selected.
    await navigator.clipboard?.writeText(text);
    setCopied(true);
  };
  return (
    <div className="code">
      <pre tabIndex={0} role="region" aria-label={label}>
        {children}
      </pre>
      <button
        type="button"
        className="button plain icon"
        aria-label={copied ? 'Copied' : `Copy ${label}`}
        onClick={() => void copy()}
        onBlur={() => setCopied(false)}
      >
        {copied ? <IconCheck size={15} /> : <IconCopy size={15} />}
      </button>
    </div>
  );
}

/** Returns the equivalent curl command. Empty until it is ready. */
export function useCommand(of: Call<unknown>): string {
  const [text, setText] = useState('');
  useEffect(() => {
    let current = true;
    void curlOf(of).then((command) => current && setText(command));
    return () => {
      current = false;
    };
  });
  return text;
}

export function Curl({ of }: { of: Call<unknown> }) {
  return <Code text={useCommand(of)} label="command" />;
}

/** Shows the API requests of a screen as curl commands. */
export function ShowRequest({ of }: { of: Call<unknown>[] }) {
  const [open, setOpen] = useState(false);
  return (
    <>
      <button
        type="button"
        className="button plain icon"
        title="Show API requests"
        aria-label="Show API requests"
        onClick={() => setOpen(true)}
      >
        <IconTerminal2 size={17} />
      </button>
      {open && (
        <Dialog title="API requests" close={() => setOpen(false)} wide>
          {of.map((call, at) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: the requests of a screen keep their places
            <Curl key={at} of={call} />
          ))}
        </Dialog>
      )}
    </>
  );
}

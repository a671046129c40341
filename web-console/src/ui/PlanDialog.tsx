import { type ReactNode, useState } from 'react';
import type { Call } from '../api/client';
import { useApiMutation } from '../api/mutation';
import { useApiQuery } from '../api/query';
import { AsyncContent } from './AsyncContent';
import { Curl, useCommand } from './Curl';
import { Dialog } from './Dialog';
import { Field, Input } from './Field';
import { ProblemNotice } from './Problem';

interface PlanDialogProps<T> {
  title: string;
  /** Creates the request for the change or its dry run. */
  call: (dryRun: boolean) => Call<T | undefined>;
  /** Renders the response to the dry run. */
  plan: (answer: T) => ReactNode;
  action: string;
  /** Text that the user must type to confirm a destructive change. */
  confirm?: string;
  close: () => void;
  done?: (answer?: T) => void;
  children?: ReactNode;
}

/** Previews a change with a dry run before applying it. */
export function PlanDialog<T>({ title, call, plan, action, confirm, close, done, children }: PlanDialogProps<T>) {
  const [typed, setTyped] = useState('');
  const dry = call(true);
  const command = useCommand(dry);
  const planned = useApiQuery(['plan', command], dry, { everyMs: false, enabled: command !== '' });
  const mutation = useApiMutation<T | undefined>((answer) => {
    close();
    done?.(answer);
  });
  return (
    <Dialog title={title} close={close} submit={() => mutation.mutate(call(false))} wide>
      {children}
      <AsyncContent of={planned}>{(answer) => answer && plan(answer)}</AsyncContent>
      <Curl of={call(false)} />
      {confirm && (
        <Field label={`Type ${confirm} to confirm`}>
          <Input value={typed} change={setTyped} />
        </Field>
      )}
      <ProblemNotice error={mutation.error} />
      <footer>
        <button type="button" className="button" onClick={close}>
          Cancel
        </button>
        <button
          type="submit"
          className={`button ${confirm ? 'danger' : 'primary'}`}
          disabled={mutation.isPending || !planned.data || Boolean(planned.error) || (confirm !== undefined && typed !== confirm)}
        >
          {action}
        </button>
      </footer>
    </Dialog>
  );
}

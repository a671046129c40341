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
  /** Creates the request for the change or its dry run. `isConfirmed` says that the plan needs the typed confirmation. */
  call: (dryRun: boolean, isConfirmed: boolean) => Call<T | undefined>;
  /** Renders the response to the dry run. */
  plan: (response: T) => ReactNode;
  action: string;
  /** Text that the user must type to confirm a destructive change. */
  confirm?: string;
  /** Whether this plan needs the confirmation. By default, all do. */
  isDestructive?: (response: T) => boolean;
  /** Whether the form lacks something that the request needs. */
  isIncomplete?: boolean;
  close: () => void;
  done?: (response?: T) => void;
  children?: ReactNode;
}

/** Previews a change with a dry run before applying it. */
export function PlanDialog<T>({
  title,
  call,
  plan,
  action,
  confirm: word,
  isDestructive,
  isIncomplete,
  close,
  done,
  children,
}: PlanDialogProps<T>) {
  const [typed, setTyped] = useState('');
  const dry = call(true, false);
  const command = useCommand(dry);
  const planned = useApiQuery(['plan', command], dry, { everyMs: false, enabled: command !== '' && !isIncomplete });
  const mutation = useApiMutation<T | undefined>((response) => {
    close();
    done?.(response);
  });
  const confirm = !isDestructive || (planned.data && isDestructive(planned.data)) ? word : undefined;
  const change = call(false, confirm !== undefined);
  const isPlanned = !isIncomplete && Boolean(planned.data) && !planned.error && !planned.isFetching;
  const isReady = isPlanned && !mutation.isPending && (confirm === undefined || typed === confirm);
  return (
    <Dialog title={title} close={close} submit={() => isReady && mutation.mutate(change)} wide>
      {children}
      {!isIncomplete && (
        <>
          <AsyncContent of={planned}>{(response) => response && plan(response)}</AsyncContent>
          <Curl of={change} />
        </>
      )}
      <div className="pinned">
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
          <button type="submit" className={`button ${confirm ? 'danger' : 'primary'}`} disabled={!isReady}>
            {action}
          </button>
        </footer>
      </div>
    </Dialog>
  );
}

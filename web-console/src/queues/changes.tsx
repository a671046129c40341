import { api, type Schema } from '../api/client';
import { Action } from '../ui/Action';
import { plural } from '../ui/numbers';
import { PlanDialog } from '../ui/PlanDialog';

export interface Change {
  operation: 'redrive' | 'discard';
  state: string;
  body: Schema['DeadRecords'];
}

const names = { redrive: 'Redrive', discard: 'Discard' };
const both = ['redrive', 'discard'] as const;
const operations: Record<string, readonly Change['operation'][]> = {
  ready: ['discard'],
  delayed: both,
  dying: both,
  dead: both,
};

/** By the verb that the node names in its dry run. */
const effects: Record<string, (records: string) => string> = {
  cancel: (records) => `Cancel: the queue forgets ${records}. The topic keeps them.`,
  purge: (records) => `Purge: the queue forgets ${records}. The topic keeps them.`,
  'run-now': (records) => `Run now: workers get ${records} at once.`,
  requeue: (records) => `Requeue: workers get ${records} without further delay.`,
};

/** Offers what can be done with records in this state. */
export function ChangeButtons({
  queue,
  state,
  body,
  scope = body.records ? '' : 'all',
  begin,
}: {
  queue: string;
  state: string;
  body: Change['body'];
  /** Says in the buttons which records they change. */
  scope?: string;
  begin: (change: Change) => void;
}) {
  return (
    <span className="bar" style={{ flexWrap: 'nowrap' }}>
      {operations[state]?.map((operation) => (
        <Action
          key={operation}
          needs={['read', 'group', queue]}
          danger={operation === 'discard' && scope !== ''}
          onClick={() => begin({ operation, state, body })}
        >
          {`${names[operation]}${scope && ` ${scope}`}…`}
        </Action>
      ))}
    </span>
  );
}

export function ChangeDialog({
  queue,
  change: { operation, state, body },
  close,
}: {
  queue: string;
  change: Change;
  close: () => void;
}) {
  const discards = operation === 'discard';
  return (
    <PlanDialog<Schema['RecordCount']>
      title={`${names[operation]} ${state} records of ${queue}${body.key ? ` with the key ${body.key}` : ''}${body.reason ? ` whose failure contains “${body.reason}”` : ''}`}
      action={names[operation]}
      confirm={discards && body.records?.length !== 1 ? queue : undefined}
      close={close}
      call={(dryRun) => (fetch) =>
        api.POST(`/api/v1/queues/{queue}/${operation}`, {
          params: { path: { queue }, query: { dryRun: dryRun || undefined } },
          body,
          fetch,
        })
      }
      plan={({ verb = '', records, locked, failed, uncommitted }) => (
        <div className={`notice${discards ? ' down' : ''}`}>
          {effects[verb]?.(plural(records, 'record'))}
          {locked ? ` It leaves ${plural(locked, 'record')} that workers have.` : ''}
          {failed ? ` It leaves ${plural(failed, 'dying record')}.` : ''}
          {uncommitted ? ` It leaves ${plural(uncommitted, 'record')} in or behind an open transaction.` : ''}
        </div>
      )}
    />
  );
}

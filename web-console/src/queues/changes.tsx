import { api, type Schema } from '../api/client';
import { Action } from '../ui/Action';
import { plural } from '../ui/numbers';
import { PlanDialog } from '../ui/PlanDialog';

export interface Change {
  verb: 'redrive' | 'discard';
  name: string;
  state: string;
  body: Schema['DeadRecords'];
}

const ofDead = [
  ['redrive', 'Redrive'],
  ['discard', 'Discard'],
] as const;

const changesByState: Record<string, readonly (readonly [Change['verb'], string])[]> = {
  ready: [['discard', 'Cancel']],
  delayed: [
    ['redrive', 'Run'],
    ['discard', 'Cancel'],
  ],
  dying: ofDead,
  dead: ofDead,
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
      {changesByState[state]?.map(([verb, name]) => (
        <Action
          key={verb}
          needs={['read', 'group', queue]}
          danger={verb === 'discard' && scope !== ''}
          onClick={() => begin({ verb, name, state, body })}
        >
          {`${name}${scope && ` ${scope}`}${name === 'Run' ? ' now' : ''}…`}
        </Action>
      ))}
    </span>
  );
}

export function ChangeDialog({
  queue,
  change: { verb, name, state, body },
  close,
}: {
  queue: string;
  change: Change;
  close: () => void;
}) {
  const discards = verb === 'discard';
  return (
    <PlanDialog<Schema['RecordCount']>
      title={`${name} ${state} records of ${queue}${body.key ? ` with the key ${body.key}` : ''}${body.reason ? ` whose failure contains “${body.reason}”` : ''}`}
      action={name === 'Cancel' ? 'Remove from the queue' : name}
      confirm={discards && body.records?.length !== 1 ? queue : undefined}
      close={close}
      call={(dryRun) => (fetch) =>
        api.POST(`/api/v1/queues/{queue}/${verb}`, {
          params: { path: { queue }, query: { dryRun: dryRun || undefined } },
          body,
          fetch,
        })
      }
      plan={({ records, locked, failed, uncommitted }) => (
        <div className={`notice${discards ? ' down' : ''}`}>
          {discards
            ? `The queue forgets ${plural(records, 'record')}. The topic keeps them.`
            : `Workers get ${plural(records, 'record')} ${name === 'Run' ? 'now' : 'again'}.`}
          {locked ? ` It leaves ${plural(locked, 'record')} that workers have.` : ''}
          {failed ? ` It leaves ${plural(failed, 'dying record')}.` : ''}
          {uncommitted ? ` It leaves ${plural(uncommitted, 'record')} in or behind an open transaction.` : ''}
        </div>
      )}
    />
  );
}

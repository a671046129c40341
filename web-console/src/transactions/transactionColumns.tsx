import { Link } from '@tanstack/react-router';
import type { Schema } from '../api/client';
import type { Column } from '../ui/columns';
import { duration } from '../ui/numbers';
import { Pill, type Tone } from '../ui/Pill';

type Transaction = Schema['Transaction'];

const states: Record<Schema['TransactionState'], [Tone, string]> = {
  empty: ['neutral', 'None yet'],
  ongoing: ['candidate', 'Open'],
  prepareCommit: ['candidate', 'Committing'],
  prepareAbort: ['candidate', 'Aborting'],
  completeCommit: ['ok', 'Committed'],
  completeAbort: ['neutral', 'Aborted'],
};

export function TransactionState({ state }: { state: Schema['TransactionState'] }) {
  const [tone, name] = states[state] ?? ['neutral', state];
  return <Pill tone={tone}>{name}</Pill>;
}

/** Milliseconds since the transaction began; undefined if none is open. */
export const openDurationMs = ({ startedAt }: Transaction, now = Date.now()) =>
  startedAt === undefined ? undefined : Math.max(0, now - Date.parse(startedAt));

/** Milliseconds until the open transaction is aborted. */
export const remainingMs = ({ timesOutAt }: Transaction, now = Date.now()) =>
  timesOutAt === undefined ? undefined : Math.max(0, Date.parse(timesOutAt) - now);

/** A duration in whole seconds; empty if there is none. */
export const seconds = (ms?: number) => (ms === undefined ? '' : duration(Math.floor(ms / 1000) * 1000));

export const transactionColumns: Column<Transaction>[] = [
  {
    id: 'transaction',
    title: 'Transactional id',
    width: 'minmax(84px, 2fr)',
    order: ({ transaction }) => transaction,
    cell: ({ transaction }) => (
      <Link to="/transactions/$transaction" params={{ transaction }} title={transaction}>
        {transaction}
      </Link>
    ),
  },
  {
    id: 'state',
    title: 'State',
    width: 'minmax(106px, 1fr)',
    order: ({ state }) => state,
    cell: ({ state }) => <TransactionState state={state} />,
  },
  {
    id: 'open',
    title: 'Open for',
    width: '80px',
    number: true,
    order: (row) => openDurationMs(row) ?? -1,
    cell: (row) => seconds(openDurationMs(row)),
  },
  {
    id: 'left',
    title: 'Time left',
    width: '96px',
    number: true,
    wideOnly: true,
    order: (row) => remainingMs(row) ?? Infinity,
    cell: (row) => seconds(remainingMs(row)),
  },
  {
    id: 'coordinator',
    title: 'Coordinator',
    width: '96px',
    wideOnly: true,
    order: ({ coordinator = -1 }) => coordinator,
    cell: ({ coordinator }) =>
      coordinator === undefined ? (
        <span className="quiet">none</span>
      ) : (
        <Link to="/nodes/$node" params={{ node: String(coordinator) }}>
          Node {coordinator}
        </Link>
      ),
  },
];

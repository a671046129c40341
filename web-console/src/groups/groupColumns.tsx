import { Link } from '@tanstack/react-router';
import type { Schema } from '../api/client';
import type { Column } from '../ui/columns';
import { groupDigits } from '../ui/numbers';
import { LongName } from '../ui/LongName';
import { Pill, type Tone } from '../ui/Pill';
import { Unknown } from '../ui/Unknown';
import { type Trend, trendOf } from './trend';

type Group = Schema['Group'];

const states: Record<string, [Tone, string]> = {
  stable: ['ok', 'Stable'],
  empty: ['neutral', 'Empty'],
  preparingRebalance: ['candidate', 'Rebalancing'],
  completingRebalance: ['candidate', 'Rebalancing'],
  reconciling: ['candidate', 'Reconciling'],
};

export function GroupState({ state }: { state: string }) {
  const [tone, name] = states[state] ?? ['neutral', state];
  return <Pill tone={tone}>{name}</Pill>;
}

const signs: Record<Trend, [sign: string, colour: string]> = {
  rises: ['↑', 'var(--down)'],
  falls: ['↓', 'var(--ok)'],
  steady: ['', 'inherit'],
};

function Lag({ figures }: { figures: Group['figures'] }) {
  if (figures?.lagRecords === undefined) {
    return <Unknown />;
  }
  const [sign, color] = signs[trendOf(figures) ?? 'steady'];
  const change = figures.lagChange ?? 0;
  const words = `${groupDigits(Math.abs(change))} ${change > 0 ? 'more' : 'fewer'} than a minute ago`;
  return (
    <span title={sign && words}>
      {sign && (
        <span style={{ color }} role="img" aria-label={words}>
          {sign}{' '}
        </span>
      )}
      {groupDigits(figures.lagRecords)}
    </span>
  );
}

export const groupColumns: Column<Group>[] = [
  {
    id: 'name',
    title: 'Name',
    width: 'minmax(96px, 1fr)',
    order: ({ name }) => name,
    cell: ({ name }) => (
      <Link to="/groups/$group" params={{ group: name }} title={name} aria-label={name}>
        <LongName name={name} />
      </Link>
    ),
  },
  {
    id: 'state',
    title: 'State',
    width: '112px',
    order: ({ state }) => state,
    cell: ({ state }) => <GroupState state={state} />,
  },
  {
    id: 'lag',
    title: 'Lag',
    width: '86px',
    number: true,
    order: ({ figures }) => figures?.lagRecords ?? -1,
    cell: ({ figures }) => <Lag figures={figures} />,
  },
  {
    id: 'members',
    title: 'Members',
    width: '72px',
    number: true,
    wideOnly: true,
    order: ({ members = 0 }) => members,
    cell: ({ members = 0 }) => groupDigits(members),
  },
  { id: 'type', title: 'Protocol', width: '80px', wideOnly: true, order: ({ type }) => type, cell: ({ type }) => type },
];

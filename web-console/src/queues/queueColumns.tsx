import { Link } from '@tanstack/react-router';
import type { Schema } from '../api/client';
import type { Column } from '../ui/columns';
import { duration, groupDigits } from '../ui/numbers';
import { LongName } from '../ui/LongName';
import { Pill, type Tone } from '../ui/Pill';

type Queue = Schema['QueueInfo'];

function stateOf({ paused, blocked, push }: Queue): [Tone, string] {
  if (push?.state === 'disabled') {
    return ['down', 'Push disabled'];
  }
  if (paused) {
    return ['neutral', 'Paused'];
  }
  if (blocked) {
    return ['down', 'Blocked'];
  }
  return push && push.state !== 'active'
    ? ['warning', push.state === 'throttled' ? 'Throttled' : 'Push failing']
    : ['ok', 'Active'];
}

export function QueueState({ of: queue }: { of: Queue }) {
  const [tone, name] = stateOf(queue);
  return <Pill tone={tone}>{name}</Pill>;
}

const count = (id: 'ready' | 'locked' | 'delayed' | 'dead', title: string, wideOnly = false): Column<Queue> => ({
  id,
  title,
  width: '72px',
  number: true,
  wideOnly,
  order: (queue) => queue[id],
  cell: (queue) => `${queue.estimated && id === 'ready' ? '~' : ''}${groupDigits(queue[id])}`,
});

export const queueColumns: Column<Queue>[] = [
  {
    id: 'name',
    title: 'Queue',
    width: 'minmax(84px, 1fr)',
    order: ({ name }) => name,
    cell: ({ name }) => (
      <Link to="/queues/$queue" params={{ queue: name }} title={name} aria-label={name}>
        <LongName name={name} />
      </Link>
    ),
  },
  {
    id: 'state',
    title: 'State',
    width: '116px',
    wideOnly: true,
    order: (queue) => stateOf(queue)[1],
    cell: (queue) => <QueueState of={queue} />,
  },
  count('ready', 'Ready'),
  count('locked', 'Locked', true),
  count('delayed', 'Delayed', true),
  count('dead', 'Dead'),
  {
    id: 'oldest',
    title: 'Oldest',
    width: '96px',
    number: true,
    wideOnly: true,
    order: ({ oldestSeconds }) => oldestSeconds,
    cell: ({ ready, oldestSeconds }) => (ready > 0 ? duration(oldestSeconds * 1000) : ''),
  },
];

import { IconCrown } from '@tabler/icons-react';
import type { Schema } from '../api/client';
import { groupDigits, plural } from '../ui/numbers';
import { useIsStateKnown } from './WhileKnown';

/** One chip per replica, preferred leader first. */
export function ReplicaChips({ partition }: { partition: Schema['Partition'] }) {
  const isKnown = useIsStateKnown();
  return (
    <ul className="chips">
      {partition.replicas.map(({ node, inSync, lagRecords, logEndOffset }) => {
        const leads = isKnown && node === partition.leader;
        const state = leads ? 'leader' : !isKnown ? 'quiet' : inSync ? 'follower' : 'behind';
        const role = leads ? 'leader' : !isKnown ? 'state unknown' : inSync ? 'in-sync follower' : 'not in sync';
        const more = isKnown && !leads && lagRecords !== undefined ? `, ${plural(lagRecords, 'record')} behind` : '';
        const end = logEndOffset === undefined ? '' : `, log end ${groupDigits(logEndOffset)}`;
        const name = `Node ${node}: ${role}${more}${end}`;
        return (
          <li key={node} className={state} title={name}>
            {leads && <IconCrown size={12} aria-hidden />}
            <span aria-hidden>{node}</span>
            <span className="hidden-text">{name}</span>
          </li>
        );
      })}
    </ul>
  );
}

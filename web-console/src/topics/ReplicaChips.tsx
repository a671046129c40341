import { IconCrown } from '@tabler/icons-react';
import type { Schema } from '../api/client';
import { groupDigits, plural } from '../ui/numbers';

/** One chip per replica, preferred leader first. */
export function ReplicaChips({ partition }: { partition: Schema['Partition'] }) {
  return (
    <ul className="chips">
      {partition.replicas.map(({ node, inSync, lagRecords, logEndOffset }) => {
        const leads = node === partition.leader;
        const state = leads ? 'leader' : inSync ? 'follower' : 'behind';
        const more = !leads && lagRecords !== undefined ? `, ${plural(lagRecords, 'record')} behind` : '';
        const end = logEndOffset === undefined ? '' : `, log end ${groupDigits(logEndOffset)}`;
        const name = `Node ${node}: ${leads ? 'leader' : inSync ? 'in-sync follower' : 'not in sync'}${more}${end}`;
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

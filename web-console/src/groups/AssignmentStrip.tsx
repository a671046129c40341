import { useState } from 'react';
import type { Schema } from '../api/client';
import { EmptyState } from '../ui/AsyncContent';
import { plural } from '../ui/numbers';
import { strips } from './strips';

type Member = Schema['Member'];

/** Shows the partitions of each topic in a row, each with the letter of its member. */
export function AssignmentStrip({ members }: { members: Member[] }) {
  const [looked, setLooked] = useState<string>();
  if (members.length === 0) {
    return <EmptyState title="No members">New members start at the committed offsets.</EmptyState>;
  }
  const { letters, topics } = strips(members);
  return (
    <div className="body assignment">
      <ul className="members">
        {members.map(({ member, clientId, host, assignment }) => (
          <li key={member}>
            <button
              type="button"
              aria-pressed={looked === member}
              onClick={() => setLooked(looked === member ? undefined : member)}
              onMouseEnter={() => setLooked(member)}
              onMouseLeave={() => setLooked(undefined)}
            >
              <b>{letters.get(member)}</b>
              <span>
                {member}
                <small>
                  {[
                    clientId !== member && clientId,
                    host,
                    plural(
                      assignment.reduce((sum, { partitions }) => sum + partitions.length, 0),
                      'partition',
                    ),
                  ]
                    .filter(Boolean)
                    .join(', ')}
                </small>
              </span>
            </button>
          </li>
        ))}
      </ul>
      {topics.map(({ topic, boxes }) => (
        <div key={topic}>
          <h3 className="quiet">{topic}</h3>
          <ul className="strip" aria-label={`Partitions of ${topic}`}>
            {boxes.map(({ partition, member, letter, coming }) => (
              <li
                key={partition}
                className={`${looked === member ? 'looked' : ''} ${coming ? 'coming' : ''}`}
                title={`Partition ${partition}: ${member}${coming ? ', pending' : ''}`}
              >
                <small>{partition}</small>
                {letter}
              </li>
            ))}
          </ul>
        </div>
      ))}
    </div>
  );
}

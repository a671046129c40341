import { Link } from '@tanstack/react-router';
import { plural } from '../ui/numbers';
import type { Unreadable } from './unreadable';

const SHOWN = 3;

/** Says which partitions are missing from a list of records, why, and how to go on. */
export function UnreadableNotices({ topic, of }: { topic: string; of: Unreadable[] }) {
  return (
    <>
      {of.slice(0, SHOWN).map(({ partition, problem }) => {
        const next = problem.nextOffset?.toString();
        return (
          <div key={partition} className={`notice ${problem.retriable ? 'leader' : 'down'}`} role="alert">
            <strong>
              Partition {partition}: {problem.title}
            </strong>
            <span>{problem.detail}</span>
            {next && (
              <Link
                to="/topics/$topic/messages"
                params={{ topic }}
                search={(before) => ({ ...before, partition: String(partition), from: next })}
              >
                Continue at offset {next}
              </Link>
            )}
            <Link to="/topics/$topic/partitions/$partition" params={{ topic, partition: String(partition) }}>
              Show the partition
            </Link>
          </div>
        );
      })}
      {of.length > SHOWN && <div className="notice">{plural(of.length - SHOWN, 'more partition')} cannot be read.</div>}
    </>
  );
}

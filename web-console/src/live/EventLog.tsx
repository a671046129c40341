import '../styles/story.css';
import { EmptyState, Skeleton } from '../ui/AsyncContent';
import { formatClock, formatTime } from '../ui/numbers';
import type { ClusterEvent } from './feed';
import { summarizeEvents } from './eventSummary';
import { LogPlace } from './LogPlace';
import { toneOf } from './tones';

const MAX_SHOWN = 120;
const MAX_READ = 1_000;

/** Event log, newest first. Also the accessible alternative to the topology. */
export function EventLog({ events, complete }: { events: readonly ClusterEvent[]; complete: boolean }) {
  const newest = summarizeEvents(events.slice(-MAX_READ)).slice(-MAX_SHOWN).reverse();
  return (
    <section className="panel told" aria-label="Events">
      <header>
        <h2>Events</h2>
        <span className="quiet push">UTC</span>
      </header>
      {newest.length === 0 && !complete ? (
        <Skeleton />
      ) : newest.length === 0 ? (
        <EmptyState title="No events yet">Elections, faults and changes to topics and groups appear here.</EmptyState>
      ) : (
        <div className="story" role="log" aria-label="Events, newest first" tabIndex={0}>
          <ol>
            {newest.map(({ id, at, type, sentence, node, details }) => (
              <li key={id} className={toneOf(type)} title={`${type}, reported by node ${node}`}>
                <time dateTime={at}>
                  {formatClock(at)}
                  {!isToday(at) && <small>{formatTime(at).slice(0, 10)}</small>}
                </time>
                <span>
                  {sentence}
                  {type.startsWith('log.') && typeof details?.partition === 'string' && (
                    <LogPlace id={details.partition} node={node} />
                  )}
                </span>
              </li>
            ))}
          </ol>
        </div>
      )}
    </section>
  );
}

const isToday = (at: string) => formatTime(at).startsWith(formatTime(Date.now()).slice(0, 10));

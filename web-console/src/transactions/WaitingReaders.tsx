import { Link } from '@tanstack/react-router';
import { openDurationMs, seconds } from './transactionColumns';
import { useBlockingTransactions } from './waiting';

/** Says which transaction keeps readers of a topic waiting for longest. */
export function WaitingReaders({ topic }: { topic: string }) {
  const [oldest, ...others] = useBlockingTransactions(topic).sort(
    (one, other) => (openDurationMs(other) ?? 0) - (openDurationMs(one) ?? 0),
  );
  return (
    oldest && (
      <div className="notice leader" role="status">
        <span>
          Readers wait for transaction{' '}
          <Link to="/transactions/$transaction" params={{ transaction: oldest.transaction }}>
            {oldest.transaction}
          </Link>{' '}
          since {seconds(openDurationMs(oldest))}
          {others.length > 0 && (
            <>
              {' '}
              and for <Link to="/transactions">{others.length} more</Link>
            </>
          )}
          .
        </span>
      </div>
    )
  );
}

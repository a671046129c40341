import { Link } from '@tanstack/react-router';
import type { Schema } from '../api/client';
import { EmptyState } from '../ui/AsyncContent';
import { Chart } from '../ui/Chart';
import { duration, groupDigits, abbreviate } from '../ui/numbers';
import { withCurrentLag } from './trend';

interface LagPanelProps {
  lag: Schema['GroupLag'];
  /** When the lag was fetched, in milliseconds since 1970. */
  at: number;
  samples: readonly Schema['LagSample'][];
}

/** Maximum gap in the chart. The node takes a sample every 5 seconds. */
const MAX_GAP_SECONDS = 15;

/** Shows the current lag of each partition and the recent trend of the group. */
export function LagPanel({ lag, at, samples }: LagPanelProps) {
  const { times, lags } = withCurrentLag(samples, lag.lagRecords, at);
  // Scale the bars to at least 100 records, so that records in transit do not look like a backlog.
  const maxLag = Math.max(100, ...lag.partitions.map(({ lagRecords = 0 }) => lagRecords));
  return (
    <section className="panel" aria-label="Consumer lag">
      <header>
        <h2>Consumer lag</h2>
        {lag.unavailablePartitions !== undefined && <span className="quiet">at least</span>}
        <strong>{groupDigits(lag.lagRecords)}</strong>
        <span className="quiet">records, {duration(lag.lagSeconds * 1000)}</span>
      </header>
      {samples.length > 0 && (
        <div className="charts">
          <Chart
            title="Last 10 minutes"
            times={times}
            unit={abbreviate}
            height={110}
            knownSeconds={MAX_GAP_SECONDS}
            lines={[{ name: 'records', colour: '--follower', values: lags }]}
          />
        </div>
      )}
      {lag.partitions.length === 0 ? (
        <EmptyState title="No committed offsets" />
      ) : (
        <div className="scroll" tabIndex={0}>
          <table className="grid">
            <thead>
              <tr>
                <th>Partition</th>
                <th className="number">Committed</th>
                <th className="number">Log end</th>
                <th className="number">Lag</th>
                <th className="number">Oldest unread</th>
                <th style={{ width: '20%' }} aria-hidden />
                <th>Member</th>
              </tr>
            </thead>
            <tbody>
              {lag.partitions.map(
                ({ topic, partition, committedOffset, endOffset, lagRecords, lagSeconds, member }) => (
                  <tr key={`${topic} ${partition}`}>
                    <td>
                      <Link
                        to="/topics/$topic/messages"
                        params={{ topic }}
                        search={{
                          partition: String(partition),
                          from: committedOffset === undefined ? 'earliest' : String(committedOffset),
                        }}
                      >
                        {topic} {partition}
                      </Link>
                    </td>
                    <td className="number">{committedOffset === undefined ? 'none' : groupDigits(committedOffset)}</td>
                    <td className="number">{endOffset === undefined ? 'no leader' : groupDigits(endOffset)}</td>
                    <td className="number">{lagRecords === undefined ? '' : groupDigits(lagRecords)}</td>
                    <td className="number">{lagSeconds ? duration(lagSeconds * 1000) : ''}</td>
                    <td aria-hidden>
                      <div className="meter" style={{ width: `${(100 * (lagRecords ?? 0)) / maxLag}%` }} />
                    </td>
                    <td className="quiet">{member ?? 'none'}</td>
                  </tr>
                ),
              )}
            </tbody>
          </table>
        </div>
      )}
    </section>
  );
}

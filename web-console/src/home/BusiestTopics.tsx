import { Link } from '@tanstack/react-router';
import type { Schema } from '../api/client';
import { LongName } from '../ui/LongName';
import { abbreviate, bytes, groupDigits } from '../ui/numbers';
import { Panel } from '../ui/Panel';
import { Unknown } from '../ui/Unknown';

const SHOWN = 6;

const shown = (value: number | undefined, format: (value: number) => string) =>
  value === undefined ? <Unknown /> : format(value);

/** The topics with the most records per second, and then the largest. */
export function BusiestTopics({ topics }: { topics: Schema['Topic'][] }) {
  const busiest = topics
    .map(({ name, figures }) => ({ name, ...figures }))
    .sort((a, b) => (b.recordsPerSecond ?? 0) - (a.recordsPerSecond ?? 0) || (b.sizeBytes ?? 0) - (a.sizeBytes ?? 0))
    .slice(0, SHOWN);
  return (
    <Panel title="Busiest topics" actions={<Link to="/topics">All {groupDigits(topics.length)}</Link>} bare>
      <table className="grid busiest">
        <thead>
          <tr>
            <th>Name</th>
            <th className="number wide-only">Records/s</th>
            <th className="number">Size</th>
            <th className="number wide-only">Largest lag</th>
          </tr>
        </thead>
        <tbody>
          {busiest.map(({ name, recordsPerSecond, sizeBytes, lagRecords }) => (
            <tr key={name}>
              <td className="one-line">
                <Link to="/topics/$topic/messages" params={{ topic: name }} title={name} aria-label={name}>
                  <LongName name={name} />
                </Link>
              </td>
              <td className="number wide-only">{shown(recordsPerSecond, abbreviate)}</td>
              <td className="number">{shown(sizeBytes, bytes)}</td>
              <td className="number wide-only">{lagRecords !== undefined && groupDigits(lagRecords)}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </Panel>
  );
}

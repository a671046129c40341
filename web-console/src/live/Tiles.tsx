import { duration, groupDigits, abbreviate } from '../ui/numbers';
import type { MetricSample } from './feed';
import { partitionHealth } from './partitionHealth';

/** Health and load of the cluster at a glance. */
export function Tiles({ sample }: { sample: MetricSample }) {
  const { nodes, partitions, total } = sample;
  const up = nodes.filter(({ answers, fenced }) => answers && !fenced).length;
  const latency = total.produceP99Ms;
  return (
    <dl className="tiles">
      <Tile name="Nodes" bad={up < nodes.length} value={`${up} of ${nodes.length}`} more="online" />
      <Tile name="Partitions" value={groupDigits(partitions)} {...partitionHealth(sample)} />
      <Tile name="Produced" value={abbreviate(total.producedRecords)} more="records/s" exact={total.producedRecords} />
      <Tile name="Consumed" value={abbreviate(total.fetchedRecords)} more="records/s" exact={total.fetchedRecords} />
      <Tile name="Produce latency" value={latency === undefined ? '–' : duration(latency)} more="p99" />
    </dl>
  );
}

interface TileProps {
  name: string;
  value: string;
  more: string;
  bad?: boolean;
  exact?: number;
}

function Tile({ name, value, more, bad, exact }: TileProps) {
  return (
    <div className={bad ? 'bad' : undefined} title={exact === undefined ? undefined : groupDigits(exact)}>
      <dt>{name}</dt>
      <dd>
        {value} <small>{more}</small>
      </dd>
    </div>
  );
}

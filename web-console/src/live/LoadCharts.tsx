import { Chart } from '../ui/Chart';
import { duration, abbreviate } from '../ui/numbers';
import type { MetricSample } from './feed';
import { lastMinutes } from './series';

/** What the live view shows. The Metrics screen shows up to ten minutes. */
const MINUTES = 3;

export function LoadCharts({ metrics }: { metrics: readonly MetricSample[] }) {
  const shown = lastMinutes(metrics, MINUTES);
  const times = shown.map(({ at }) => Date.parse(at) / 1000);
  const of = (value: (total: MetricSample['total']) => number | undefined) =>
    shown.map(({ total }) => value(total) ?? null);
  return (
    <section className="panel charts" aria-label="Load">
      <Chart
        title="Records per second"
        times={times}
        unit={abbreviate}
        lines={[
          { name: 'produced', colour: '--ok', values: of((total) => total.producedRecords) },
          { name: 'consumed', colour: '--follower', values: of((total) => total.fetchedRecords) },
        ]}
      />
      <Chart
        title="Produce latency"
        times={times}
        unit={duration}
        lines={[
          { name: 'p50', colour: '--ok', values: of((total) => total.produceP50Ms) },
          { name: 'p99', colour: '--leader', values: of((total) => total.produceP99Ms) },
        ]}
      />
    </section>
  );
}

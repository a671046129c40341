import { getRouteApi } from '@tanstack/react-router';
import type { Schema } from '../api/client';
import { api } from '../api/client';
import { root } from '../api/root';
import { type MetricSample, useFeed } from '../live/feed';
import { FeedLoading } from '../live/FeedLoading';
import { lastMinutes } from '../live/series';
import { Chart, type Line } from '../ui/Chart';
import { ShowRequest } from '../ui/Curl';
import { Choice, Select } from '../ui/Field';
import { bytes, duration, abbreviate } from '../ui/numbers';

const route = getRouteApi('/metrics');

type Load = Schema['LoadFigures'];
type Value = (load: Load) => number | undefined;

const charts: {
  title: string;
  unit: (value: number) => string;
  lines: [name: string, colour: string, value: Value][];
}[] = [
  {
    title: 'Records per second',
    unit: abbreviate,
    lines: [
      ['produced', '--ok', (load) => load.producedRecords],
      ['consumed', '--follower', (load) => load.fetchedRecords],
    ],
  },
  {
    title: 'Bytes per second',
    unit: bytes,
    lines: [
      ['produced', '--ok', (load) => load.producedBytes],
      ['consumed', '--follower', (load) => load.fetchedBytes],
    ],
  },
  {
    title: 'Produce latency',
    unit: duration,
    lines: [
      ['p50', '--ok', (load) => load.produceP50Ms],
      ['p99', '--leader', (load) => load.produceP99Ms],
    ],
  },
  {
    title: 'Failed produce requests per second',
    unit: abbreviate,
    lines: [['failed', '--down', (load) => load.failedProduces]],
  },
  { title: 'CPU', unit: (value) => `${value.toFixed(0)}%`, lines: [['used', '--follower', (load) => load.cpuPercent]] },
  { title: 'Heap', unit: bytes, lines: [['used', '--follower', (load) => load.heapUsedBytes]] },
  { title: 'Client connections', unit: abbreviate, lines: [['open', '--follower', (load) => load.clients]] },
  { title: 'Disk', unit: bytes, lines: [['used', '--follower', (load) => load.diskUsedBytes]] },
];

const spans = [
  ['1', '1 min'],
  ['5', '5 min'],
  ['10', '10 min'],
] as const;

export function MetricsScreen() {
  const { node = '', minutes = '5' } = route.useSearch();
  const navigate = route.useNavigate();
  const change = (part: { node?: string; minutes?: string }) =>
    void navigate({ search: (before) => ({ ...before, ...part }), replace: true });
  const { metrics, caughtUp } = useFeed();
  const shown = lastMinutes(metrics, Number(minutes));
  const times = shown.map(({ at }) => Date.parse(at) / 1000);
  const nodes = metrics.at(-1)?.nodes ?? [];
  return (
    <div className="page">
      <div className="head">
        <h1>Metrics</h1>
        <div className="push bar">
          <ShowRequest of={[(fetch) => api.GET('/api/v1/metrics/live', { fetch })]} />
          <div style={{ width: 150 }}>
            <Select
              label="Node"
              value={node}
              options={[
                ['', 'Whole cluster'] as const,
                ...nodes.map((each) => [String(each.node), `Node ${each.node}`] as const),
              ]}
              change={(id) => change({ node: id })}
            />
          </div>
          <Choice label="Time range" value={minutes} options={spans} change={(span) => change({ minutes: span })} />
        </div>
      </div>
      {shown.length === 0 || !caughtUp ? (
        <FeedLoading rows={10} />
      ) : (
        <section className="panel charts" aria-label="Charts">
          {charts.map(({ title, unit, lines }) => (
            <Chart
              key={title}
              title={title}
              unit={unit}
              times={times}
              lines={lines.map(
                ([name, colour, value]): Line => ({
                  name,
                  colour,
                  values: shown.map((sample) => measured(sample, node, value)),
                }),
              )}
              height={170}
            />
          ))}
          <Chart
            title="Partitions"
            unit={abbreviate}
            times={times}
            height={170}
            lines={[
              {
                name: 'under-replicated',
                colour: '--leader',
                values: shown.map(({ underReplicated }) => underReplicated),
              },
              { name: 'offline', colour: '--down', values: shown.map(({ offline }) => offline) },
            ]}
          />
        </section>
      )}
      <p className="quiet">
        The last ten minutes. For a longer history, scrape <a href={`${root}/metrics`}>/metrics</a> on each node with
        Prometheus.
      </p>
    </div>
  );
}

function measured(sample: MetricSample, node: string, value: Value): number | null {
  const load = node ? sample.nodes.find((each) => String(each.node) === node)?.load : sample.total;
  return (load && value(load)) ?? null;
}

import { Link } from '@tanstack/react-router';
import { api, type Call, type Schema } from '../api/client';
import { useApiQuery } from '../api/query';
import { useFeed } from '../live/feed';
import { AsyncContent } from '../ui/AsyncContent';
import { ShowRequest } from '../ui/Curl';
import { bytes, groupDigits, abbreviate } from '../ui/numbers';
import { Pill } from '../ui/Pill';
import { Sparkline } from '../ui/Sparkline';
import { BalancePanel } from './BalancePanel';
import { ResiliencePanel } from './ResiliencePanel';
import { TierPanel } from './TierPanel';

type Node = Schema['Node'];

export function NodesScreen() {
  const call: Call<Schema['NodePage']> = (fetch) => api.GET('/api/v1/nodes', { fetch });
  const query = useApiQuery(['nodes'], call, { everyMs: 2_000 });
  const { metrics } = useFeed();
  return (
    <div className="page">
      <div className="head">
        <h1>Nodes</h1>
        {query.data && <span className="quiet">cluster {query.data.clusterId}</span>}
        <div className="push bar">
          <ShowRequest of={[call]} />
        </div>
      </div>
      <ResiliencePanel />
      <AsyncContent of={query}>
        {({ items, controller }) => (
          <ul className="columns cards">
            {items.map((node) => (
              <NodeCard
                key={node.id}
                node={node}
                controller={controller === node.id}
                samples={metrics.slice(-120).map((sample) => sample.nodes.find((each) => each.node === node.id))}
              />
            ))}
          </ul>
        )}
      </AsyncContent>
      <TierPanel />
      {query.data && query.data.items.length > 1 && <BalancePanel />}
    </div>
  );
}

export function NodeState({
  node,
  answers = true,
  controller,
}: {
  node: Node;
  answers?: boolean;
  controller: boolean;
}) {
  if (node.fenced || !answers) {
    return <Pill tone="down">{answers ? 'Fenced' : 'Not responding'}</Pill>;
  }
  return (
    <>
      {controller ? <Pill tone="leader">Controller</Pill> : <Pill tone="ok">Online</Pill>}
      {node.decommissioning ? (
        <Pill tone="candidate">Decommissioning</Pill>
      ) : (
        node.draining && <Pill tone="candidate">Drained</Pill>
      )}
    </>
  );
}

interface NodeCardProps {
  node: Node;
  controller: boolean;
  samples: (Schema['NodeSample'] | undefined)[];
}

function NodeCard({ node, controller, samples }: NodeCardProps) {
  const now = samples.at(-1);
  const load = now?.load;
  return (
    <li className="panel">
      <header>
        <h2>
          <Link to="/nodes/$node" params={{ node: String(node.id) }}>
            Node {node.id}
          </Link>
        </h2>
        <NodeState node={node} answers={now?.answers} controller={controller} />
        {load && (
          <span className="push">
            <Sparkline
              values={samples.map((sample) => sample?.load?.producedRecords ?? 0)}
              label={`Records produced per second through node ${node.id}`}
            />
          </span>
        )}
      </header>
      <dl className="facts body">
        <dt>Roles</dt>
        <dd>{node.roles.join(', ')}</dd>
        <dt>Partitions</dt>
        <dd>
          leader of {groupDigits(node.leaders)}, replica of {groupDigits(node.replicas)}
        </dd>
        {load && (
          <>
            <dt>Produced, consumed</dt>
            <dd>
              {abbreviate(load.producedRecords)}, {abbreviate(load.fetchedRecords)} records/s
            </dd>
            <dt>CPU</dt>
            <dd>{load.cpuPercent.toFixed(0)}%</dd>
            <dt>Heap</dt>
            <dd>
              {bytes(load.heapUsedBytes)} of {bytes(load.heapMaxBytes)}
            </dd>
            <dt>Disk</dt>
            <dd>
              {bytes(load.diskUsedBytes)} of {bytes(load.diskTotalBytes)}
            </dd>
          </>
        )}
      </dl>
    </li>
  );
}

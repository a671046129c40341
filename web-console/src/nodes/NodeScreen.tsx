import { getRouteApi } from '@tanstack/react-router';
import { useState } from 'react';
import { api, type Call, type Schema } from '../api/client';
import { useApiQuery } from '../api/query';
import { EventLog } from '../live/EventLog';
import { useFeed } from '../live/feed';
import { Action } from '../ui/Action';
import { AsyncContent } from '../ui/AsyncContent';
import { ShowRequest } from '../ui/Curl';
import { bytes, groupDigits, plural } from '../ui/numbers';
import { Panel } from '../ui/Panel';
import { PlanDialog } from '../ui/PlanDialog';
import { NodeConfigs } from './NodeConfigs';
import { NodeState } from './NodesScreen';

const route = getRouteApi('/nodes/$node');

export function NodeScreen() {
  const id = Number(route.useParams().node);
  const params = { path: { node: id } };
  const call: Call<Schema['Node']> = (fetch) => api.GET('/api/v1/nodes/{node}', { params, fetch });
  const query = useApiQuery(['node', id], call, { everyMs: 2_000 });
  const { events, caughtUp, metrics } = useFeed();
  const [moving, setMoving] = useState(false);
  const sample = metrics.at(-1);
  const own = events.filter(
    ({ node, details }) => details?.node === id || (details?.node === undefined && node === id),
  );
  return (
    <div className="page">
      <div className="head">
        <h1>Node {id}</h1>
        {query.data && (
          <NodeState
            node={query.data}
            answers={sample?.nodes.find(({ node }) => node === id)?.answers}
            controller={sample?.controller === id}
          />
        )}
        <div className="push bar">
          <ShowRequest of={[call]} />
          {query.data && (
            <Action needs={['alter', 'cluster']} onClick={() => setMoving(true)}>
              {query.data.draining ? 'Resume…' : 'Drain…'}
            </Action>
          )}
        </div>
      </div>
      <AsyncContent of={query}>
        {(node) => (
          <>
            <div className="columns">
              <Facts node={node} />
              <EventLog events={own} complete={caughtUp} />
            </div>
            <NodeConfigs node={id} />
            {moving && <LeadDialog node={node} close={() => setMoving(false)} />}
          </>
        )}
      </AsyncContent>
    </div>
  );
}

function Facts({ node }: { node: Schema['Node'] }) {
  const facts: [string, string][] = [
    ['Roles', node.roles.join(', ')],
    ['Partitions', `leader of ${groupDigits(node.leaders)}, replica of ${groupDigits(node.replicas)}`],
    ...node.endpoints.map(({ listener, host, port }): [string, string] => [`Listener ${listener}`, `${host}:${port}`]),
    ...(node.rack ? ([['Rack', node.rack]] as [string, string][]) : []),
    ['Incarnation', node.incarnation],
    ...(node.version ? ([['Version', node.version]] as [string, string][]) : []),
    ...(node.logDirectories ?? []).map(({ path, online, offlineReason, usableBytes, totalBytes }): [string, string] => [
      'Log directory',
      `${path}: ${online ? `${bytes(usableBytes)} free of ${bytes(totalBytes)}` : `offline: ${offlineReason}`}`,
    ]),
  ];
  return (
    <Panel title="Details">
      <dl className="facts">
        {facts.map(([name, value]) => (
          <div key={name + value} style={{ display: 'contents' }}>
            <dt>{name}</dt>
            <dd>{value}</dd>
          </div>
        ))}
      </dl>
    </Panel>
  );
}

function LeadDialog({ node, close }: { node: Schema['Node']; close: () => void }) {
  const way = node.draining ? '/api/v1/nodes/{node}/resume' : '/api/v1/nodes/{node}/drain';
  return (
    <PlanDialog<Schema['Node']>
      title={node.draining ? `Resume node ${node.id}` : `Drain node ${node.id}`}
      action={node.draining ? 'Resume' : 'Drain'}
      close={close}
      call={(dryRun) => (fetch) =>
        api.POST(way, { params: { path: { node: node.id }, query: { dryRun: dryRun || undefined } }, fetch })
      }
      plan={(plan) => (
        <div className="notice">
          {node.draining
            ? 'The node becomes a leader again in the next round of preferred leader elections.'
            : `The node leads ${plural(plan.leaders, 'partition')}. Other nodes take over, and its replicas stay in sync, so you can stop it without an interruption.`}
        </div>
      )}
    />
  );
}

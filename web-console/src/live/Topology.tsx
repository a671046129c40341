import { useMemo } from 'react';
import { groupDigits, abbreviate } from '../ui/numbers';
import { useNarrow, useReducedMotion } from '../ui/media';
import { Dots } from './Dots';
import { flowEndpointsAt } from './flowEndpoints';
import type { FlowSample } from './feed';
import { type Layout, layout, type Point } from './layout';
import { NodeMark } from './NodeMark';
import type { TopologyState } from './topologyState';

interface TopologyProps {
  topology: TopologyState;
  flow: readonly FlowSample[];
  time: number;
  live: boolean;
  chosen?: number;
  choose: (node: number) => void;
}

export function Topology({ topology, flow, time, live, chosen, choose }: TopologyProps) {
  const narrow = useNarrow();
  const still = useReducedMotion();
  const { nodes, controller, votes, term, committed } = topology;
  const endpoints = flowEndpointsAt(flow, time);
  const shape = JSON.stringify([
    nodes.map(({ id, voter }) => [id, voter]),
    [...endpoints.sources.keys()],
    [...endpoints.sinks.keys()],
  ]);
  // Recompute the layout only when nodes or clients are added or removed, not with every sample.
  const plan = useMemo(() => {
    const [members, sources, sinks] = JSON.parse(shape) as [[number, boolean][], string[], string[]];
    const of = (voter: boolean) => members.filter((member) => member[1] === voter).map(([id]) => id);
    return layout({ voters: of(true), others: of(false), sources, sinks, narrow });
  }, [shape, narrow]);
  const lead = controller === undefined ? undefined : plan.nodes.get(controller);
  return (
    <svg
      className="topology"
      style={nodes.length > 1 ? undefined : { maxHeight: plan.height }}
      viewBox={`0 0 ${plan.width} ${plan.height}`}
      role="group"
      aria-label="Cluster"
    >
      {lead &&
        nodes.map(
          ({ id, state, voter }) =>
            voter && state !== 'down' && <Spoke key={id} from={lead} to={plan.nodes.get(id) ?? lead} />,
        )}
      {votes.map(({ from, to }) => (
        <Spoke key={from} vote from={plan.nodes.get(from) ?? plan.middle} to={plan.nodes.get(to) ?? plan.middle} />
      ))}
      <g className="quorum" transform={`translate(${plan.middle.x} ${plan.middle.y})`}>
        <text y="-6">term {groupDigits(term)}</text>
        <text y="12" className="quiet">
          {controller === undefined ? 'no controller' : `committed ${groupDigits(committed)}`}
        </text>
      </g>
      <EndpointMarks places={plan.sources} rates={endpoints.sources} kind="source" />
      <EndpointMarks places={plan.sinks} rates={endpoints.sinks} kind="sink" />
      {!still && <Dots flow={flow} layout={plan} time={live ? undefined : time} />}
      {nodes.map((node) => {
        const place = plan.nodes.get(node.id);
        return (
          place && (
            <NodeMark
              key={node.id}
              node={node}
              place={place}
              radius={plan.radius}
              chosen={chosen === node.id}
              choose={() => choose(node.id)}
            />
          )
        );
      })}
    </svg>
  );
}

function Spoke({ from, to, vote }: { from: Point; to: Point; vote?: boolean }) {
  return <path className={vote ? 'spoke vote' : 'spoke'} d={`M${from.x} ${from.y}L${to.x} ${to.y}`} />;
}

interface EndpointMarksProps {
  places: Layout['sources'];
  rates: Map<string, number>;
  kind: 'source' | 'sink';
}

function EndpointMarks({ places, rates, kind }: EndpointMarksProps) {
  return [...places].map(([name, { x, y }]) => (
    <g key={name} className={`end ${kind}`} transform={`translate(${x} ${y})`}>
      <title>{`${kind === 'source' ? 'Producer' : 'Consumer'} ${name}`}</title>
      <rect x="-9" y="-9" width="18" height="18" rx={kind === 'source' ? 4 : 9} />
      <text y="25">{name.length > 16 ? `${name.slice(0, 15)}…` : name}</text>
      <text y="40">{abbreviate(rates.get(name) ?? 0)}/s</text>
    </g>
  ));
}

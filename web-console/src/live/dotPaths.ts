import { type FlowCount, OTHERS, sinkOf, sourceOf } from './flowEndpoints';
import { alongCurve, controlPoint, type Layout, type Point } from './layout';

export const LEG_MS = 650;
export const MAX_DOTS = 80;

/** Path of a dot that stands for the records of one count. It moves from `from` to `to` after `wait` ms. */
export interface DotPath {
  kind: string;
  from: Point;
  over: Point;
  to: Point;
  radius: number;
  wait: number;
}

/** Returns the paths of a count. Records that a node forwarded to the leader take a second leg. */
export function dotPathsOf(count: FlowCount, layout: Layout): DotPath[] {
  const node = layout.nodes.get(count.node);
  const peer = count.peer === undefined ? undefined : layout.nodes.get(count.peer);
  const end = (places: Map<string, Point>, name: string) => places.get(name) ?? places.get(OTHERS);
  const stops =
    count.kind === 'produce'
      ? [end(layout.sources, sourceOf(count)), node, peer]
      : count.kind === 'fetch'
        ? [peer, node, end(layout.sinks, sinkOf(count))]
        : [node, peer];
  const known = stops.filter((stop) => stop !== undefined);
  const radius = Math.min(7, 2.2 + 1.3 * Math.log10(1 + count.records));
  return known.slice(1).map((to, leg) => {
    const from = known[leg] as Point;
    return { kind: count.kind, from, over: controlPoint(from, to), to, radius, wait: leg * LEG_MS };
  });
}

export function positionOn({ from, over, to }: DotPath, ageMs: number): Point {
  return alongCurve(from, over, to, Math.min(1, ageMs / LEG_MS));
}

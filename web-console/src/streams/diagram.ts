import type { Schema } from '../api/client';

type Step = Schema['StreamsStep'];
type Arrow = Schema['StreamsArrow'];

export interface Point {
  x: number;
  y: number;
}

/** A positioned step; `at` is the center of its box. */
export interface Box {
  step: Step;
  number: number;
  at: Point;
}

export interface Line {
  key: string;
  lookup: boolean;
  /** Events a second; undefined if unknown, or for a look-up. */
  rate?: number;
  points: Point[];
}

export interface Diagram {
  width: number;
  height: number;
  boxes: Box[];
  lines: Line[];
}

export const BOX = { width: 168, height: 44 };
const GAP = 24;
const ROW = 86;
const SWEEPS = 40;

/** Hides a step that only writes to a topic, because its arrow already shows that. Steps with errors stay visible. */
function isHidden(step: Step, number: number, steps: Step[], arrows: Arrow[]): boolean {
  const after = arrows.filter(({ from }) => from === number);
  return (
    step.kind === 'step' &&
    step.name.startsWith('to ') &&
    step.errors === 0 &&
    after.length === 1 &&
    steps[after[0]?.to ?? 0]?.kind === 'topic'
  );
}

interface Edge {
  from: number;
  to: number;
  lookup: boolean;
  rate?: number;
}

/** Arrows with their rates, leading past hidden steps. */
export function edgesOf(steps: Step[], arrows: Arrow[]): Edge[] {
  const hidden = new Set(steps.flatMap((step, number) => (isHidden(step, number, steps, arrows) ? [number] : [])));
  return arrows
    .filter(({ from }) => !hidden.has(from))
    .map(({ from, to, lookup }) => {
      const writer = steps[hidden.has(to) ? to : from];
      const writes = hidden.has(to) || (steps[from]?.kind !== 'topic' && steps[to]?.kind === 'topic');
      return {
        from,
        to: hidden.has(to) ? (arrows.find((next) => next.from === to)?.to ?? to) : to,
        lookup,
        // A branch forwards every event to both outputs, and each output keeps only the events that match.
        rate: lookup
          ? undefined
          : writes
            ? writer?.inPerSecond
            : steps[from]?.name === 'branch'
              ? steps[to]?.outPerSecond
              : writer?.outPerSecond,
      };
    });
}

/** Removes edges that close a cycle, for example when an application reads its own output. */
function withoutCycles(edges: Edge[], nodes: number[]): Edge[] {
  const left: Edge[] = [];
  const done = new Set<number>();
  const open = new Set<number>();
  const visit = (node: number) => {
    open.add(node);
    for (const edge of edges.filter(({ from }) => from === node)) {
      if (!open.has(edge.to)) {
        left.push(edge);
        if (!done.has(edge.to)) {
          visit(edge.to);
        }
      }
    }
    open.delete(node);
    done.add(node);
  };
  const begun = new Set(edges.map(({ to }) => to));
  for (const node of [...nodes.filter((one) => !begun.has(one)), ...nodes]) {
    if (!done.has(node)) {
      visit(node);
    }
  }
  return left;
}

/** Numbers the rows from above: each node is below all that lead to it, and as close to what follows as it can be. */
function rowsOf(nodes: number[], edges: Edge[]): Map<number, number> {
  const rows = new Map(nodes.map((node) => [node, 0]));
  const row = (node: number) => rows.get(node) ?? 0;
  for (let changed = true; changed;) {
    changed = false;
    for (const { from, to } of edges) {
      if (row(to) <= row(from)) {
        rows.set(to, row(from) + 1);
        changed = true;
      }
    }
  }
  for (const node of [...nodes].sort((a, b) => row(b) - row(a))) {
    const after = edges.filter(({ from }) => from === node);
    if (after.length > 0 && edges.filter(({ to }) => to === node).length <= after.length) {
      rows.set(node, Math.min(...after.map(({ to }) => row(to))) - 1);
    }
  }
  return rows;
}

const mean = (values: number[]) => values.reduce((sum, value) => sum + value, 0) / values.length;

/** Places the nodes of all rows near their neighbours, without overlaps. */
function columnsOf(rows: string[][], neighbours: Map<string, string[]>): Map<string, number> {
  const step = BOX.width + GAP;
  const x = new Map(rows.flatMap((row) => row.map((key, at) => [key, (at - (row.length - 1) / 2) * step] as const)));
  const preferredX = (key: string) => {
    const near = neighbours.get(key) ?? [];
    return near.length ? mean(near.map((other) => x.get(other) ?? 0)) : (x.get(key) ?? 0);
  };
  for (let sweep = 0; sweep < SWEEPS; sweep++) {
    for (const row of sweep % 2 ? [...rows].reverse() : rows) {
      const wished = row.map((key) => [key, preferredX(key)] as const).sort(([, a], [, b]) => a - b);
      let least = -Infinity;
      const placed = wished.map(([key, at]) => {
        const free = Math.max(at, least);
        least = free + step;
        return [key, free, at] as const;
      });
      const shift = mean(placed.map(([, free, at]) => free - at));
      for (const [key, free] of placed) {
        x.set(key, free - shift);
      }
    }
  }
  return x;
}

/** Lays out a topology from top to bottom. An arrow gets a slot in each row it spans, so that it crosses no box. */
export function diagramOf(steps: Step[], arrows: Arrow[]): Diagram {
  const edges = edgesOf(steps, arrows);
  const nodes = steps.flatMap((step, number) => (isHidden(step, number, steps, arrows) ? [] : [number]));
  const rowOf = rowsOf(nodes, withoutCycles(edges, nodes));
  const rows: string[][] = Array.from({ length: 1 + Math.max(0, ...rowOf.values()) }, () => []);
  const neighbours = new Map<string, string[]>();
  const meet = (one: string, other: string) => {
    neighbours.set(one, [...(neighbours.get(one) ?? []), other]);
    neighbours.set(other, [...(neighbours.get(other) ?? []), one]);
  };
  for (const node of nodes) {
    rows[rowOf.get(node) ?? 0]?.push(String(node));
  }
  const paths = edges.map(({ from, to }) => {
    const [first = 0, last = 0] = [rowOf.get(from), rowOf.get(to)];
    const down = last > first ? 1 : -1;
    const path = [String(from)];
    for (let row = first + down; row !== last && last !== first; row += down) {
      const key = `${from}>${to}@${row}`;
      rows[row]?.push(key);
      path.push(key);
    }
    path.push(String(to));
    path.slice(1).forEach((key, at) => {
      meet(path[at] ?? key, key);
    });
    return path;
  });
  const x = columnsOf(rows, neighbours);
  const left = Math.min(0, ...x.values()) - BOX.width / 2 - 1;
  const y = (key: string) => BOX.height / 2 + 1 + ROW * rows.findIndex((row) => row.includes(key));
  const place = (key: string): Point => ({ x: (x.get(key) ?? 0) - left, y: y(key) });
  return {
    width: Math.max(0, ...x.values()) + BOX.width / 2 + 1 - left,
    height: ROW * (rows.length - 1) + BOX.height + 2,
    boxes: nodes.flatMap((number) => {
      const step = steps[number];
      return step ? [{ step, number, at: place(String(number)) }] : [];
    }),
    lines: edges.map(({ from, to, lookup, rate }, at) => ({
      key: `${from}>${to}${lookup ? '?' : ''}`,
      lookup,
      rate,
      points: (paths[at] ?? []).map(place),
    })),
  };
}

/** The path of a line from the edge of one box to that of the next. */
export function curveOf({ points }: Line): string {
  return points
    .slice(1)
    .map((to, at) => {
      const from = points[at] ?? to;
      const down = to.y >= from.y ? 1 : -1;
      const half = (BOX.height / 2) * down;
      const start = from.y + (at === 0 ? half : 0);
      const end = to.y - (at === points.length - 2 ? half + 3 * down : 0);
      const middle = (start + end) / 2;
      return `${at === 0 ? `M${from.x} ${start}` : ''}C${from.x} ${middle} ${to.x} ${middle} ${to.x} ${end}`;
    })
    .join('');
}

/** Where the rate of a line is written: beside its first part. */
export function labelPosition({ points: [from, to] }: Line): Point {
  return from && to ? { x: (from.x + to.x) / 2 + 7, y: (from.y + to.y) / 2 + 4 } : { x: 0, y: 0 };
}

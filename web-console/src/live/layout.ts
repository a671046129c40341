export interface Point {
  x: number;
  y: number;
}

export interface Layout {
  width: number;
  height: number;
  /** Radius of a node's circle. */
  radius: number;
  /** Position of the term and the commit index. */
  middle: Point;
  nodes: Map<number, Point>;
  sources: Map<string, Point>;
  sinks: Map<string, Point>;
}

interface LayoutInput {
  voters: number[];
  /** Nodes that are not voters. */
  others: number[];
  sources: string[];
  sinks: string[];
  narrow: boolean;
}

const TURN = 2 * Math.PI;

/** Places voters on a ring, other brokers in rows below, and clients at the left and right, or above and below on phones. */
export function layout({ voters, others, sources, sinks, narrow }: LayoutInput): Layout {
  const width = narrow ? 400 : 720;
  const many = others.length > 12;
  const radius = many || narrow ? 27 : 34;
  const ring = voters.length < 2 ? 0 : narrow ? 104 : Math.min(150, 126 + 8 * Math.max(0, voters.length - 3));
  const edge = narrow ? 70 : 0;
  const top = edge + ring + radius + 30;
  const middle = { x: width / 2, y: top + (voters.length < 2 ? 88 : 0) };
  const nodes = new Map<number, Point>();
  voters.forEach((node, at) => {
    const angle = (at / voters.length) * TURN - TURN / 4;
    nodes.set(node, { x: width / 2 + ring * Math.cos(angle), y: top + ring * Math.sin(angle) });
  });
  const step = 2 * radius + (many ? 14 : 44);
  const inRow = Math.max(1, Math.floor((width - (narrow ? 24 : 240)) / step));
  const below = Math.max(middle.y + 30, top + ring + radius + 40) + radius;
  others.forEach((node, at) => {
    const row = Math.floor(at / inRow);
    const length = Math.min(inRow, others.length - row * inRow);
    const x = width / 2 + ((at % inRow) - (length - 1) / 2) * step;
    nodes.set(node, { x, y: below + row * (2 * radius + 34) });
  });
  const end = Math.max(middle.y + 30, ...[...nodes.values()].map(({ y }) => y + radius + 26));
  // One node needs only the height of its clients.
  const minHeight = nodes.size > 1 ? 300 : Math.min(300, 60 * (Math.max(sources.length, sinks.length) + 1));
  const height = Math.max(narrow ? 0 : minHeight, end + edge + 10);
  return {
    width,
    height,
    radius,
    middle,
    nodes,
    sources: narrow ? along(sources, width, 22) : beside(sources, 60, height),
    sinks: narrow ? along(sinks, width, height - 50) : beside(sinks, width - 60, height),
  };
}

function beside(names: string[], x: number, height: number): Map<string, Point> {
  return new Map(names.map((name, at) => [name, { x, y: (height * (at + 1)) / (names.length + 1) }]));
}

function along(names: string[], width: number, y: number): Map<string, Point> {
  return new Map(names.map((name, at) => [name, { x: (width * (at + 0.5)) / names.length, y }]));
}

/** Control point of a slight curve, which separates the two directions. */
export function controlPoint(from: Point, to: Point, bend = 0.12): Point {
  return { x: (from.x + to.x) / 2 - (to.y - from.y) * bend, y: (from.y + to.y) / 2 + (to.x - from.x) * bend };
}

export function alongCurve(from: Point, over: Point, to: Point, part: number): Point {
  const rest = 1 - part;
  const at = (a: number, b: number, c: number) => rest * rest * a + 2 * rest * part * b + part * part * c;
  return { x: at(from.x, over.x, to.x), y: at(from.y, over.y, to.y) };
}

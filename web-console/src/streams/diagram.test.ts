import { expect, test } from 'vitest';
import type { Schema } from '../api/client';
import { BOX, diagramOf, edgesOf } from './diagram';

const step = (
  kind: string,
  name: string,
  inPerSecond?: number,
  outPerSecond?: number,
  errors = 0,
): Schema['StreamsStep'] => ({
  kind,
  name,
  inPerSecond,
  outPerSecond,
  errors,
});
const arrow = (from: number, to: number, lookup = false) => ({ from, to, lookup });

const wordCount = [
  step('topic', 'lines', 0, 10),
  step('step', 'flatMap', 10, 60),
  step('step', 'keyBy words', 60, 0),
  step('topic', 'word-count.words', 0, 59),
  step('table', 'count', 59, 58),
  step('step', 'to counts', 40, 0),
  step('topic', 'counts'),
];
const chain = [0, 1, 2, 3, 4, 5].map((at) => arrow(at, at + 1));

test('arrows have the rate of what goes along them, and a step that only writes a topic is one', () => {
  expect(edgesOf(wordCount, chain).map(({ from, to, rate }) => [from, to, rate])).toEqual([
    [0, 1, 10],
    [1, 2, 60],
    [2, 3, 60],
    [3, 4, 59],
    [4, 6, 40],
  ]);
  const failing = wordCount.with(5, step('step', 'to counts', 40, 0, 3));
  expect(edgesOf(failing, chain)).toHaveLength(6);
});

test('a chain is a straight line from above', () => {
  const { boxes, lines, width } = diagramOf(wordCount, chain);
  expect(new Set(boxes.map(({ at }) => Math.round(at.x))).size).toBe(1);
  expect(boxes.map(({ at }) => at.y)).toEqual([...boxes.map(({ at }) => at.y)].sort((a, b) => a - b));
  expect(width).toBe(BOX.width + 2);
  expect(lines).toHaveLength(5);
});

test('a table is just above the join that looks it up, and no boxes overlap', () => {
  const steps = ['orders', 'map', 'filter', 'join', 'customers', 'table', 'other', 'sink'].map((name) =>
    step('step', name),
  );
  const { boxes } = diagramOf(steps, [
    arrow(0, 1),
    arrow(1, 2),
    arrow(2, 3),
    arrow(4, 5),
    arrow(5, 3, true),
    arrow(0, 6),
    arrow(3, 7),
    arrow(0, 7),
  ]);
  const at = (name: string) => boxes.find((box) => box.step.name === name)?.at ?? { x: 0, y: 0 };
  expect(at('table').y).toBe(at('filter').y);
  expect(at('customers').y).toBe(at('map').y);
  for (const one of boxes) {
    for (const other of boxes) {
      expect(one === other || one.at.y !== other.at.y || Math.abs(one.at.x - other.at.x) >= BOX.width).toBe(true);
    }
  }
});

test('an application that reads what it writes is drawn, too', () => {
  const { boxes, lines } = diagramOf(
    [step('topic', 'again'), step('step', 'map'), step('step', 'keyBy again')],
    [arrow(0, 1), arrow(1, 2), arrow(2, 0)],
  );
  expect(boxes).toHaveLength(3);
  expect(lines.every(({ points }) => points.length >= 2)).toBe(true);
  expect(diagramOf([], []).boxes).toEqual([]);
});

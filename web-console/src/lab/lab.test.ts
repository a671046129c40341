import { expect, test } from 'vitest';
import type { Schema } from '../api/client';
import { defaultNode } from './defaultNode';
import { demoLoadDuring, stepsOf } from './recoverySteps';
import { verbsFor } from './verbs';

test('only nodes with a fault can be healed', () => {
  const lab = { enabled: true, verbs: ['kill', 'heal', 'resume'], silent: [] };
  const ids = (faults: { verb: string; node?: number; from?: number; to?: number }[], node: number) =>
    verbsFor({ ...lab, faults: faults.map((fault) => ({ ...fault, secondsLeft: 9 })) }, node).map(({ id }) => id);
  expect(ids([], 1)).toEqual(['kill']);
  expect(ids([{ verb: 'pause', node: 1 }], 1)).toEqual(['kill', 'resume', 'heal']);
  expect(ids([{ verb: 'link', from: 2, to: 1 }], 1)).toEqual(['kill', 'heal']);
  expect(ids([{ verb: 'pause', node: 2 }], 1)).toEqual(['kill']);
});

test('the lab preselects a node that does not serve the page', () => {
  expect([defaultNode([1, 2, 3], 1), defaultNode([1, 2, 3], 3), defaultNode([1], 1)]).toEqual([2, 1, 1]);
});

test('a new controller is a step only if the old one was lost', () => {
  const incident = { id: 'a', cause: 'kill', at: '', done: false, detectedMs: 300, ledMs: 700 };
  expect(stepsOf(incident).map(({ name }) => name)).not.toContain('New controller elected');
  expect(stepsOf({ ...incident, wasController: true, controllerMs: 400 })[1]).toEqual({
    name: 'New controller elected',
    ms: 400,
  });
});

test('only a demo load that ran during the incident can report lost records', () => {
  const loads = [
    { id: 'ended', running: false, startedAt: '2026-01-01T00:00:00Z' },
    { id: 'there', running: true, startedAt: '2026-01-01T00:00:00Z' },
    { id: 'later', running: true, startedAt: '2026-01-01T00:02:00Z' },
  ] as Schema['DemoLoad'][];
  const incident = { id: 'a', cause: 'kill', at: '2026-01-01T00:01:00Z', done: true };
  expect(demoLoadDuring(incident, loads)?.id).toBe('there');
  expect(demoLoadDuring(incident, loads.slice(2))).toBeUndefined();
});

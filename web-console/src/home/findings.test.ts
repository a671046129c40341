import { expect, test } from 'vitest';
import type { Schema } from '../api/client';
import {
  type Finding,
  backupFindings,
  groupFindings,
  uncheckedGroups,
  nodeFindings,
  queueFindings,
  rejectionFindings,
} from './findings';

const NOW = Date.UTC(2026, 0, 2);
const ago = (minutes: number) => new Date(NOW - minutes * 60_000).toISOString();
const lines = (findings: Finding[]) =>
  findings.map(({ level, subject, text }) => `${level}: ${subject} ${text}`.replaceAll('\u202f', ' '));

test('only queues in trouble have lines', () => {
  const queue = (name: string, more: object) =>
    ({ name, dead: 0, ready: 80, oldestSeconds: 5, ...more }) as Schema['QueueInfo'];
  const queues = [
    queue('busy', { push: { state: 'throttled' } }),
    queue('mail', { dead: 120 }),
    queue('hook', { push: { state: 'probing', lastError: 'Status 500.' } }),
  ];
  expect(lines(queueFindings(queues))).toEqual([
    'warning: Queue mail has 120 dead jobs.',
    'urgent: Queue hook has a failing webhook. Status 500.',
  ]);
});

test('a topic has one line for its recent rejections', () => {
  const event = (topic: string, minutes: number, reason: string) => ({
    id: 1,
    node: 1,
    type: 'records.rejected',
    at: ago(minutes),
    sentence: 'Any words.',
    details: { topic, reason },
  });
  expect(lines(rejectionFindings([event('old', 20, 'A.'), event('a', 9, 'B.'), event('a', 2, 'C.')], NOW))).toEqual([
    'warning: Topic a rejected records 2 min ago. C.',
  ]);
  const kept = {
    ...event('a', 1, ''),
    type: 'records.old-version',
    details: { topic: 'a', schemaId: 1 },
  };
  expect(lines(rejectionFindings([kept], NOW))).toEqual([
    'warning: Topic a stores posts with the older schema 1. To apply the newest one, set schema.value.version=latest.',
  ]);
});

test('disks are named before they are full', () => {
  const node = (id: number, diskUsedBytes: number, disk: string) => ({
    disk,
    node: id,
    answers: true,
    fenced: false,
    load: { diskUsedBytes, diskTotalBytes: 1_000 },
  });
  const sample = {
    nodes: [node(1, 800, 'ok'), node(2, 900, 'low'), node(3, 990, 'critical')],
    offline: 0,
    underReplicated: 0,
  } as Schema['MetricSample'];
  expect(nodeFindings(sample).map(({ level, subject }) => `${level} ${subject}`)).toEqual([
    'warning Node 2',
    'urgent Node 3',
  ]);
});

test('a backup is a warning when the node says that it is overdue', () => {
  const status = (minutes: number, overdue: boolean) =>
    ({ lastBackupAt: ago(minutes), intervalMs: 300_000, overdue }) as Schema['BackupStatus'];
  expect(lines([...backupFindings(status(16, false), NOW), ...backupFindings(status(120, true), NOW)])).toEqual([
    'fact: Backups: The last backup is 16 min old.',
    'warning: Backups: The last backup is 2 h old.',
  ]);
});

test('a group is behind, up to date or unchecked', () => {
  const groups = [
    { name: 'late', members: 0, figures: { lagRecords: 3, lagSeconds: 7_200 } },
    { name: 'busy', figures: { lagRecords: 900, lagSeconds: 2 } },
    { name: 'unknown', figures: { lagRecords: 5 } },
    { name: 'queue', type: 'share' },
  ] as Schema['Group'][];
  expect(lines(groupFindings(groups))).toEqual([
    'warning: Group late is 2 h behind, with 3 unread records and no members.',
  ]);
  expect(uncheckedGroups(groups).map(({ name }) => name)).toEqual(['unknown']);
});

import type { LinkOptions } from '@tanstack/react-router';
import type { Schema } from '../api/client';
import { BEHIND_SECONDS } from '../groups/lagCause';
import { bytes, duration, groupDigits, plural } from '../ui/numbers';

/** One line of the home page. `fact` needs no action. */
export interface Finding {
  level: 'urgent' | 'warning' | 'fact';
  /** What it is about, such as the name of a group. */
  subject: string;
  text: string;
  /** The page that resolves it. */
  link: LinkOptions;
  /** The page of the manual that explains it. */
  manual: string;
}

const MINUTE_MS = 60_000;
const REJECTIONS_MS = 15 * MINUTE_MS;

/** Jobs may wait longer than the records of a group, since queues exist to spread work. */
const WAITING_SECONDS = 15 * 60;

const age = (ms: number) => (ms < MINUTE_MS ? 'less than a minute' : duration(ms - (ms % MINUTE_MS)));

/** The groups whose lag the node could not measure. Share groups are checked as queues. */
export const uncheckedGroups = (groups: Schema['Group'][]) =>
  groups.filter(({ type, figures }) => type !== 'share' && figures?.lagSeconds === undefined);

export function groupFindings(groups: Schema['Group'][]): Finding[] {
  return groups
    .filter(({ type }) => type !== 'share')
    .map(({ name, members, figures: { lagRecords = 0, lagSeconds = 0 } = {} }) => ({
      group: name,
      members,
      lagRecords,
      lagSeconds,
    }))
    .filter(({ lagSeconds }) => lagSeconds >= BEHIND_SECONDS)
    .sort((a, b) => b.lagSeconds - a.lagSeconds)
    .map(({ group, lagRecords, lagSeconds, members }) => ({
      level: 'warning',
      subject: `Group ${group}`,
      text: `is ${age(lagSeconds * 1000)} behind, with ${plural(lagRecords, 'unread record')}${members === 0 ? ' and no members' : ''}.`,
      link: { to: '/groups/$group', params: { group } },
      manual: 'operate/troubleshooting.html#JofkaGroupLagGrows',
    }));
}

export function queueFindings(queues: Schema['QueueInfo'][]): Finding[] {
  return queues.flatMap(({ name, dead, blocked, push, ready, oldestSeconds, paused }) => {
    const line = (level: Finding['level'], state: string, text: string): Finding[] => [
      {
        level,
        subject: `Queue ${name}`,
        text,
        link: { to: '/queues/$queue', params: { queue: name }, search: { state } },
        manual: 'use/queues.html',
      },
    ];
    const isFailing = push !== undefined && push.state !== 'active' && push.state !== 'throttled';
    return [
      ...(blocked ? line('urgent', 'ready', `is blocked. ${blocked}`) : []),
      ...(isFailing && !blocked ? line('urgent', 'ready', `has a failing webhook. ${push.lastError ?? ''}`) : []),
      ...(dead > 0 ? line('warning', 'dead', `has ${plural(dead, 'dead job')}.`) : []),
      ...(ready > 0 && oldestSeconds >= WAITING_SECONDS
        ? line(
            'warning',
            'ready',
            `${paused ? 'is paused, and ' : ''}has had a job waiting for ${age(oldestSeconds * 1000)}.`,
          )
        : []),
    ];
  });
}

export function rejectionFindings(events: readonly Schema['Event'][], now: number): Finding[] {
  const recent = events.filter(
    ({ type, at }) =>
      ['records.rejected', 'records.old-version'].includes(type) && now - Date.parse(at) < REJECTIONS_MS,
  );
  const latest = new Map(recent.map((event) => [`${event.type} ${event.details?.topic}`, event]));
  return [...latest.values()].map(({ type, at, details }) => ({
    level: 'warning',
    subject: `Topic ${details?.topic}`,
    text:
      type === 'records.rejected'
        ? `rejected records ${age(now - Date.parse(at))} ago. ${details?.reason ?? ''}`
        : `stores posts with the older schema ${details?.schemaId}. To apply the newest one, set schema.value.version=latest.`,
    link: { to: '/topics/$topic/schemas', params: { topic: String(details?.topic) } },
    manual: 'use/schemas.html',
  }));
}

export function nodeFindings({ nodes, offline, underReplicated }: Schema['MetricSample']): Finding[] {
  const findings = nodes.flatMap(({ node, answers, fenced, load, disk }): Finding[] => {
    const about = { subject: `Node ${node}`, link: { to: '/nodes/$node', params: { node: String(node) } } } as const;
    if (!answers || fenced) {
      return [{ ...about, level: 'urgent', text: 'is offline.', manual: 'operate/failures.html' }];
    }
    if (!load || (disk !== 'low' && disk !== 'critical')) {
      return [];
    }
    const { diskUsedBytes: used, diskTotalBytes: total } = load;
    const text = `has a disk that is ${Math.floor((100 * used) / total)} % full, with ${bytes(total - used)} left.`;
    const level = disk === 'low' ? 'warning' : 'urgent';
    return [{ ...about, level, text, manual: 'operate/troubleshooting.html#JofkaDiskLow' }];
  });
  const link = { to: '/topics', search: { sort: 'health' } } as const;
  if (offline > 0) {
    findings.push({
      level: 'urgent',
      subject: 'Partitions',
      text: `without a leader: ${groupDigits(offline)}.`,
      link,
      manual: 'operate/troubleshooting.html#JofkaPartitionsOffline',
    });
  } else if (underReplicated > 0) {
    findings.push({
      level: 'warning',
      subject: 'Partitions',
      text: `with replicas that are not in sync: ${groupDigits(underReplicated)}.`,
      link,
      manual: 'operate/troubleshooting.html#JofkaPartitionsUnderReplicated',
    });
  }
  return findings;
}

export function resilienceFindings({ hasQuorum, survivesAnyNode, summary, domains }: Schema['Resilience']): Finding[] {
  // A single-node cluster obviously cannot survive a node failure, so that needs no warning.
  const level = !hasQuorum ? 'urgent' : survivesAnyNode || domains.length <= 1 ? 'fact' : 'warning';
  return [
    {
      level,
      subject: 'Loss of a node:',
      text: summary,
      link: { to: '/nodes' },
      ...(hasQuorum
        ? { manual: 'operate/troubleshooting.html#JofkaCannotLoseNode' }
        : { manual: 'operate/troubleshooting.html#JofkaNoActiveController' }),
    },
  ];
}

export function backupFindings(status: Schema['BackupStatus'], now: number): Finding[] {
  const { lastBackupAt, intervalMs, problem, overdue } = status;
  const ageMs = lastBackupAt === undefined ? undefined : now - Date.parse(lastBackupAt);
  const none = intervalMs > 0 ? 'There is no backup yet.' : 'None are scheduled, and those to folders are not tracked.';
  const text = ageMs === undefined ? none : `The last backup is ${age(ageMs)} old.`;
  return [
    {
      level: problem || overdue ? 'warning' : 'fact',
      subject: 'Backups:',
      text: `${text} ${problem ?? ''}`.trim(),
      link: { to: '/nodes' },
      manual: 'operate/backup.html',
    },
  ];
}

import type { Schema } from '../api/client';

/** Faults and actions for nodes, with the explanation that the dialog shows. */
export const verbs = [
  {
    id: 'kill',
    name: 'Kill',
    text: 'Ends the process immediately, like kill -9. Other nodes take over its partitions within about two seconds, and no acknowledged records are lost. The node stays down until you restart it.',
    lasts: false,
  },
  {
    id: 'restart',
    name: 'Restart',
    text: 'Stops the node if it is running, and starts it. It catches up automatically.',
    lasts: false,
  },
  {
    id: 'pause',
    name: 'Pause',
    text: 'Suspends the process with all its connections open, like a very long garbage collection.',
    lasts: true,
  },
  { id: 'resume', name: 'Resume', text: 'Resumes the paused process early.', lasts: false },
  {
    id: 'isolate',
    name: 'Isolate',
    text: 'Drops all messages between this node and the others. Clients can still connect, but the node acknowledges no records that need other replicas.',
    lasts: true,
  },
  { id: 'slow-disk', name: 'Slow disk', text: 'Delays every write.', lasts: true },
  {
    id: 'flip-bit',
    name: 'Flip a bit',
    text: 'Changes one bit of a committed batch in a log file of the newest topic with records. The node finds the damage and copies the batch from another replica. It refuses if there is no intact copy.',
    lasts: false,
  },
  { id: 'heal', name: 'Heal', text: 'Ends all faults that affect the node.', lasts: false },
] as const;

type Lab = Schema['Lab'];

/** Actions that are available for a node. Resume and heal need a fault. */
export function verbsFor(lab: Lab, node: number) {
  const faults = lab.faults.filter((fault) => fault.node === node || fault.from === node || fault.to === node);
  const applicable = { resume: faults.some(({ verb }) => verb === 'pause'), heal: faults.length > 0 } as Record<
    string,
    boolean
  >;
  return verbs.filter(({ id }) => lab.verbs.includes(id) && (applicable[id] ?? true));
}

export type Verb = (typeof verbs)[number]['id'];

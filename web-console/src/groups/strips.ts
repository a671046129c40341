import type { Schema } from '../api/client';

type Member = Schema['Member'];

interface Box {
  partition: number;
  member: string;
  letter: string;
  /** The partition is in the target assignment of the member, but not assigned yet. */
  coming: boolean;
}

/** A, B … Z, AA, AB … */
export function letterOf(at: number): string {
  return (at >= 26 ? letterOf(Math.floor(at / 26) - 1) : '') + String.fromCharCode(65 + (at % 26));
}

export function strips(members: readonly Member[]) {
  const letters = new Map(members.map(({ member }, at) => [member, letterOf(at)]));
  const topics = new Map<string, Map<number, Box>>();
  const put = (member: string, assignment: Member['assignment'], coming: boolean) => {
    for (const { topic, partitions } of assignment) {
      const boxes = topics.get(topic) ?? new Map<number, Box>();
      topics.set(topic, boxes);
      for (const partition of partitions) {
        if (!boxes.has(partition)) {
          boxes.set(partition, { partition, member, letter: letters.get(member) ?? '', coming });
        }
      }
    }
  };
  for (const { member, assignment } of members) {
    put(member, assignment, false);
  }
  for (const { member, target = [] } of members) {
    put(member, target, true);
  }
  return {
    letters,
    topics: [...topics]
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .map(([topic, boxes]) => ({
        topic,
        boxes: [...boxes.values()].sort((a, b) => a.partition - b.partition),
      })),
  };
}

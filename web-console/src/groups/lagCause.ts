import type { Schema } from '../api/client';
import { duration, plural } from '../ui/numbers';

/** A group whose oldest unread record is this old is behind. */
export const BEHIND_SECONDS = 60;

/** A partition in which the group has read all that an open transaction lets it read. */
export interface Blocker {
  topic: string;
  partition: number;
  /** Absent if the user may not see it. */
  transaction?: string;
}

/** Returns the likely cause of a group's lag. Undefined if the group is not behind. */
export function lagCause(
  { partitions, lagSeconds }: Schema['GroupLag'],
  members: number,
  blockers: Blocker[] = [],
): string | undefined {
  const behind = partitions.filter((each) => (each.lagSeconds ?? 0) >= BEHIND_SECONDS);
  const [first] = behind;
  if (!first) {
    return undefined;
  }
  const age = `The oldest unread record is ${duration(lagSeconds * 1000)} old.`;
  const [blocker] = blockers;
  if (blocker && (members > 0 || blockers.length >= behind.length)) {
    const name = blocker.transaction ? `the open transaction ${blocker.transaction}` : 'an open transaction';
    const others =
      behind.length > 1
        ? ` Open transactions hold back ${blockers.length} of the ${behind.length} partitions that are behind.`
        : '';
    return `${age} In partition ${blocker.partition} of ${blocker.topic}, the group waits for ${name} to end.${others}${members === 0 ? ' The group has no members.' : ''}`;
  }
  if (members === 0) {
    return `${age} The group has no members: start its consumers, or reset its offsets.`;
  }
  if (behind.every(({ committedOffset }) => committedOffset === undefined)) {
    return `${age} The members have never committed in ${plural(behind.length, 'partition')}.`;
  }
  if (behind.every(({ member }) => member === undefined)) {
    return `${age} No member is assigned to the partitions that are behind.`;
  }
  if (behind.length === 1 && partitions.length > 1) {
    return `${age} Only partition ${first.partition} of ${first.topic} is behind. Open it below to see the record at which member ${first.member} stands.`;
  }
  return `${age} ${plural(behind.length, 'partition')} of ${partitions.length} ${behind.length === 1 ? 'is' : 'are'} behind, with ${plural(members, 'member')} in the group.`;
}

/** How many records were deleted before the group read them. */
export const deletedUnread = ({ partitions }: Schema['GroupLag']) =>
  partitions.reduce((sum, { deletedRecords = 0 }) => sum + deletedRecords, 0);

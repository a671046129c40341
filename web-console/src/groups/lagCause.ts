import type { Schema } from '../api/client';
import { duration, plural } from '../ui/numbers';

/** A group whose oldest unread record is this old is behind. */
export const BEHIND_SECONDS = 60;

/** Returns the likely cause of a group's lag. Undefined if the group is not behind. */
export function lagCause({ partitions, lagSeconds }: Schema['GroupLag'], members: number): string | undefined {
  const behind = partitions.filter((each) => (each.lagSeconds ?? 0) >= BEHIND_SECONDS);
  const [first] = behind;
  if (!first) {
    return undefined;
  }
  const age = `The oldest unread record is ${duration(lagSeconds * 1000)} old.`;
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

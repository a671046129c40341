import { groupDigits } from '../ui/numbers';
import type { MetricSample } from './feed';

type Counts = Pick<MetricSample, 'controller' | 'offline' | 'underReplicated'>;

/** Only a controller records failures, so without one, leaders and in-sync replicas may be out of date. */
export const isStateKnown = ({ controller }: { controller?: number }) => controller !== undefined;

/** The state of the partitions in a few words. */
export function partitionHealth({ controller, offline, underReplicated }: Counts): { bad: boolean; more: string } {
  if (!isStateKnown({ controller })) {
    return { bad: true, more: 'state unknown' };
  }
  if (offline > 0) {
    return { bad: true, more: `${groupDigits(offline)} offline` };
  }
  return { bad: false, more: underReplicated > 0 ? `${groupDigits(underReplicated)} under-replicated` : 'all in sync' };
}

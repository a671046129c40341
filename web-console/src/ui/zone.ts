import { formatTime, isDate } from './numbers';
import { useStored } from './stored';

export type Zone = 'UTC' | 'local';

const zoneOf = (text: string | null): Zone => (text === 'local' ? text : 'UTC');

/** The zone in which the times of records are shown and typed. */
export const useZone = () => useStored('jofka.zone', zoneOf);

/** Shifts a time by the zone's offset, so that its UTC fields show the time in that zone. */
const shiftToZone = (ms: number, zone: Zone) =>
  zone === 'UTC' || !isDate(ms) ? ms : ms - new Date(ms).getTimezoneOffset() * 60_000;

export const formatTimeIn = (zone: Zone, ms: number, precision?: 's' | 'ms') =>
  formatTime(shiftToZone(ms, zone), precision);

/** Date and time with milliseconds and zone, or the number if it is no date. */
export function fullTime(zone: Zone, ms: number): string {
  return isDate(ms)
    ? `${new Date(shiftToZone(ms, zone)).toISOString().slice(0, 23).replace('T', ' ')} ${zone}`
    : `${ms} ms since 1970`;
}

/** The value of a datetime-local input for a time in RFC 3339. Empty for other text. */
export function toInput(zone: Zone, time = ''): string {
  const ms = Date.parse(time);
  return /^\d{4}-/.test(time) && isDate(ms) ? new Date(shiftToZone(ms, zone)).toISOString().slice(0, 19) : '';
}

/** The time in RFC 3339 that such an input means. Undefined while it is incomplete. */
export function fromInput(zone: Zone, value: string): string | undefined {
  const ms = Date.parse(zone === 'UTC' ? `${value}Z` : value);
  return value && isDate(ms) ? `${new Date(ms).toISOString().slice(0, 19)}Z` : undefined;
}

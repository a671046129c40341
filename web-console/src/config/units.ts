import { groupDigits } from '../ui/numbers';

/** From the largest to the smallest. */
const DURATIONS = [
  ['days', 86_400_000n],
  ['hours', 3_600_000n],
  ['minutes', 60_000n],
  ['seconds', 1_000n],
  ['milliseconds', 1n],
] as const;

const SIZES = [
  ['TiB', 1n << 40n],
  ['TB', 10n ** 12n],
  ['GiB', 1n << 30n],
  ['GB', 10n ** 9n],
  ['MiB', 1n << 20n],
  ['MB', 10n ** 6n],
  ['KiB', 1n << 10n],
  ['kB', 1_000n],
  ['bytes', 1n],
] as const;

export type Units = readonly (readonly [name: string, factor: bigint])[];

/** A number as it is typed, and the name of its unit. */
export interface Amount {
  number: string;
  unit: string;
}

export const durationUnits: Units = DURATIONS;

/** The units in which people read and type a value, by the unit that the node names for it. */
export const unitsOf = (unit?: string): Units | undefined =>
  unit === 'milliseconds' ? DURATIONS : unit === 'bytes' ? SIZES : undefined;

const MAX_LONG = '9223372036854775807';

/** The value in the largest unit that keeps it exact. */
export function amountOf(units: Units, value: string): Amount {
  const exact = /^[1-9]\d*$/.test(value) ? units.find(([, factor]) => BigInt(value) % factor === 0n) : undefined;
  // For special values such as -1, preselect a large unit, so that a typed retention deletes little data.
  return exact
    ? { number: String(BigInt(value) / exact[1]), unit: exact[0] }
    : { number: value, unit: units === DURATIONS ? 'days' : 'GiB' };
}

/** The stored value of an amount. Negative numbers have special meanings, and no unit. Undefined if it is no whole value. */
export function storedValue(units: Units, { number, unit }: Amount): string | undefined {
  const [, whole, fraction = ''] = /^(\d+)(?:\.(\d{1,2}))?$/.exec(number.trim()) ?? [];
  if (whole === undefined) {
    return /^-\d+$/.test(number.trim()) ? number.trim() : undefined;
  }
  const scaled = BigInt(whole + fraction) * (units.find(([name]) => name === unit)?.[1] ?? 1n);
  const scale = 10n ** BigInt(fraction.length);
  return scaled % scale === 0n ? String(scaled / scale) : undefined;
}

export const isUnlimited = (name: string, value: string) =>
  value === MAX_LONG || (value === '-1' && /^(log\.)?retention\./.test(name));

/** A value as people read it, such as 30 days. */
export function formatConfigValue(of: { name: string; unit?: string }, value: string): string {
  const units = unitsOf(of.unit);
  if (!units || !/^-?\d+$/.test(value)) {
    return value;
  }
  if (isUnlimited(of.name, value)) {
    return 'no limit';
  }
  if (BigInt(value) <= 0n) {
    return value;
  }
  const { number, unit } = amountOf(units, value);
  return `${groupDigits(BigInt(number))} ${number === '1' ? unit.replace(/s$/, '') : unit}`;
}

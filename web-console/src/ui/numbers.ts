const THIN_SPACE = '\u202f';

/** Groups digits, for example 12 345 678. */
export function groupDigits(value: number | bigint): string {
  return value.toString().replace(/\B(?=(\d{3})+(?!\d))/g, THIN_SPACE);
}

/** Shortens a number, for example 12 k. Show the exact number in the title. */
export function abbreviate(value: number): string {
  const units = ['', 'k', 'M', 'G', 'T'];
  let rest = Math.abs(value);
  let unit = 0;
  while (rest >= 999.5 && unit < units.length - 1) {
    rest /= 1000;
    unit++;
  }
  const digits = rest < 10 && (unit > 0 || !Number.isInteger(rest)) ? 1 : 0;
  return `${value < 0 ? '−' : ''}${rest.toFixed(digits)}${unit ? THIN_SPACE + units[unit] : ''}`;
}

export function bytes(value: number): string {
  const units = ['B', 'kB', 'MB', 'GB', 'TB', 'PB'];
  let rest = value;
  let unit = 0;
  while (rest >= 999.5 && unit < units.length - 1) {
    rest /= 1000;
    unit++;
  }
  return `${rest.toFixed(rest < 10 && unit > 0 ? 1 : 0)}${THIN_SPACE}${units[unit]}`;
}

/** Formats a duration, for example 850 ms, 6.2 s, 3 min 20 s, 2 h 5 min, 4 d 3 h. */
export function duration(ms: number): string {
  if (ms < 999.5) {
    return `${ms > 0 && ms < 9.95 ? ms.toFixed(1) : Math.round(ms)}${THIN_SPACE}ms`;
  }
  if (ms < 59_950) {
    return `${(ms / 1000).toFixed(1)}${THIN_SPACE}s`;
  }
  const seconds = Math.round(ms / 1000);
  const steps: [number, string][] = [
    [86_400, 'd'],
    [3600, 'h'],
    [60, 'min'],
    [1, 's'],
  ];
  const at = steps.findIndex(([size]) => seconds >= size);
  return steps
    .slice(at, at + 2)
    .map(([size, name], place) => {
      const outer = steps[at + place - 1];
      return [Math.floor((place && outer ? seconds % outer[0] : seconds) / size), name] as const;
    })
    .filter(([count]) => count > 0)
    .map(([count, name]) => `${count}${THIN_SPACE}${name}`)
    .join(' ');
}

/** Whether milliseconds since 1970 are within the years 1 to 9999, in every zone. */
export const isDate = (ms: number) => ms > Date.parse('0001-01-02') && ms < Date.parse('9999-12-31');

/** Date and time in UTC, in seconds or milliseconds. Invalid dates are returned unchanged. */
export function formatTime(at: number | string, precision: 's' | 'ms' = 's'): string {
  return isDate(new Date(at).getTime())
    ? new Date(at)
        .toISOString()
        .slice(0, precision === 's' ? 19 : 23)
        .replace('T', ' ')
    : String(at);
}

/** Time of day in UTC with milliseconds, for what has happened in the last minutes. */
export const formatClock = (at: number | string) => formatTime(at, 'ms').slice(11);

export const plural = (count: number, one: string, many = `${one}s`) =>
  `${groupDigits(count)} ${count === 1 ? one : many}`;

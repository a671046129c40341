const SECOND = 1_000;
const MINUTE = 60 * SECOND;
const HOUR = 60 * MINUTE;
const DAY = 24 * HOUR;

/** The distances between the labels of an axis: 1, 2, 5, 10, 20 and so on. */
export const ROUND_STEPS = Array.from({ length: 16 }, (_, power) =>
  [1, 2, 5].map((digit) => digit * 10 ** power),
).flat();

/** The same for an axis of milliseconds. */
export const DURATION_STEPS = [
  ...ROUND_STEPS.filter((step) => step < SECOND),
  ...[SECOND, MINUTE].flatMap((unit) => [1, 2, 5, 10, 15, 30].map((count) => count * unit)),
  ...[1, 2, 3, 6, 12].map((count) => count * HOUR),
  ...ROUND_STEPS.map((count) => count * DAY),
];

const units = [
  [DAY, 'd'],
  [HOUR, 'h'],
  [MINUTE, 'min'],
  [SECOND, 's'],
] as const;

/** Labels in the largest unit in which all of them are whole numbers. */
export function durationLabels(ticks: number[]): string[] {
  const [size, name] = units.find(([each]) => ticks.every((tick) => tick % each === 0)) ?? [1, 'ms'];
  return ticks.map((tick) => `${tick / size}\u202f${name}`);
}

import type { Schema } from '../api/client';

/** Changes below this number of records, or below a tenth of the lag, are normal fluctuation. */
const MIN_LAG_CHANGE = 10;

export type Trend = 'rises' | 'falls' | 'steady';

/** Trend of a lag over the last minute. Undefined if it is unknown. */
export function trendOf({ lagRecords, lagChange }: Schema['GroupFigures'] = {}): Trend | undefined {
  if (lagRecords === undefined || lagChange === undefined) {
    return undefined;
  }
  const most = Math.max(lagRecords, lagRecords - lagChange);
  if (Math.abs(lagChange) < Math.max(MIN_LAG_CHANGE, most / 10)) {
    return 'steady';
  }
  return lagChange > 0 ? 'rises' : 'falls';
}

/** Appends the current lag to the samples. The browser clock may be behind the node clock. */
export function withCurrentLag(samples: readonly Schema['LagSample'][], lagRecords: number, atMs: number) {
  const times = samples.map(({ at }) => Date.parse(at) / 1000);
  return {
    times: [...times, Math.max(atMs / 1000, (times.at(-1) ?? 0) + 1)],
    lags: [...samples.map((sample) => sample.lagRecords), lagRecords],
  };
}

interface Sample {
  id: number;
  at: string;
}

/** The newest samples, sorted by id, up to a limit. Ignores duplicates. */
export class Series<T extends Sample> {
  private kept: readonly T[] = [];

  constructor(private readonly most: number) {}

  get items() {
    return this.kept;
  }

  get lastId() {
    return this.kept.at(-1)?.id ?? 0;
  }

  take(samples: readonly T[]) {
    const first = samples[0]?.id ?? 0;
    if (first > this.lastId) {
      this.kept = [...this.kept, ...samples].slice(-this.most);
    } else if (samples.length > 0) {
      // History is loaded while the stream runs, so the two overlap.
      const byId = new Map([...this.kept, ...samples].map((sample) => [sample.id, sample]));
      this.kept = [...byId.values()].sort((a, b) => a.id - b.id).slice(-this.most);
    }
  }
}

/** The samples of the last minutes before the newest one. */
export function lastMinutes<T extends Sample>(samples: readonly T[], minutes: number): readonly T[] {
  const newest = samples.at(-1);
  return newest ? samples.slice(indexAfter(samples, Date.parse(newest.at) - minutes * 60_000)) : samples;
}

/** Index of the first sample after a time, or the number of samples if there is none. */
export function indexAfter(samples: readonly Sample[], time: number): number {
  let low = 0;
  let high = samples.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (Date.parse((samples[middle] as Sample).at) > time) {
      high = middle;
    } else {
      low = middle + 1;
    }
  }
  return low;
}

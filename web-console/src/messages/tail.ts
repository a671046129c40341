import type { LogRecord } from './incoming';

/** Keeps the newest records of a stream and counts all of them, at any rate. */
export class Tail {
  private ring: LogRecord[] = [];
  private fresh: LogRecord[] = [];
  seen = 0;

  constructor(private readonly most = 1_000) {}

  add(record: LogRecord) {
    this.seen++;
    this.fresh.push(record);
    if (this.fresh.length > this.most) {
      this.fresh.shift();
    }
  }

  /** Newest first. Returns the same array until new records arrive. */
  newest(): LogRecord[] {
    if (this.fresh.length > 0) {
      this.ring = [...this.fresh.reverse(), ...this.ring].slice(0, this.most);
      this.fresh = [];
    }
    return this.ring;
  }
}

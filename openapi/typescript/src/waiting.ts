/** Waits for a time, or until the signal aborts. */
export function pause(ms: number, signal?: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    if (signal?.aborted) {
      return resolve();
    }
    const end = () => {
      clearTimeout(timer);
      signal?.removeEventListener('abort', end);
      resolve();
    };
    const timer = setTimeout(end, ms);
    signal?.addEventListener('abort', end);
  });
}

/** Waits for the next turn of the event loop. Only Node.js can do that without a delay. */
export function nextTurn(): Promise<void> {
  const { setImmediate = setTimeout } = globalThis as { setImmediate?: (run: () => void) => unknown };
  return new Promise((resolve) => setImmediate(() => resolve()));
}

/** A delay that doubles with each failure. Its jitter keeps clients from returning all at once. */
export const backoffMs = (failures: number, firstMs = 100, maxMs = 5000) =>
  Math.min(firstMs * 2 ** (failures - 1), maxMs) * (0.75 + Math.random() / 4);

/** Runs work with a signal that aborts after a time, or when the outer signal does. */
export async function withTimeout<T>(
  ms: number,
  work: (signal: AbortSignal) => Promise<T>,
  outer?: AbortSignal,
): Promise<T> {
  const controller = new AbortController();
  const follow = () => controller.abort(outer?.reason);
  const timer = setTimeout(() => controller.abort(new Error(`timed out after ${Math.round(ms)} ms`)), ms);
  outer?.addEventListener('abort', follow);
  if (outer?.aborted) {
    follow();
  }
  try {
    return await work(controller.signal);
  } finally {
    clearTimeout(timer);
    outer?.removeEventListener('abort', follow);
  }
}

/** Lets tasks wait until some state fulfils a condition. Whoever changes that state calls `notify`. */
export class Condition {
  #waiting: (() => void)[] = [];

  notify(): void {
    for (const wake of this.#waiting.splice(0)) {
      wake();
    }
  }

  async until(holds: () => boolean): Promise<void> {
    while (!holds()) {
      await new Promise<void>((resolve) => this.#waiting.push(resolve));
    }
  }
}

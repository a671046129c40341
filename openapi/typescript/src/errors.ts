import type { Problem } from './schemas.js';

interface Details {
  status?: number;
  problem?: Problem;
  retriable?: boolean;
  retryAfterMs?: number;
  cause?: unknown;
}

/** A failure of a request or of the client. */
export class JofkaError extends Error {
  override readonly name: string = 'JofkaError';
  /** The code of the node's problem, or one of the client, such as `NO_RESPONSE`. */
  readonly code: string;
  /** The HTTP status, if there was a response. */
  readonly status?: number;
  readonly problem?: Problem;
  /** Whether the same request may succeed later. */
  readonly retriable: boolean;
  readonly retryAfterMs?: number;

  constructor(code: string, message: string, details: Details = {}) {
    super(message, details.cause === undefined ? undefined : { cause: details.cause });
    this.code = code;
    this.status = details.status;
    this.problem = details.problem;
    this.retriable = details.retriable ?? false;
    this.retryAfterMs = details.retryAfterMs;
  }
}

/** Why a record was not acknowledged. */
export class SendError extends JofkaError {
  override readonly name: string = 'SendError';
  /** True if an attempt had an unknown outcome, so that sending the record again may store it twice. */
  readonly mayBeStored: boolean;

  constructor(error: JofkaError, mayBeStored: boolean) {
    super(error.code, mayBeStored ? `${error.message} The record may be stored.` : error.message, error);
    this.mayBeStored = mayBeStored;
  }
}

/** A login may be valid again later, so a 401 counts as retriable. */
export const fromProblem = (problem: Problem, retryAfterMs?: number) =>
  new JofkaError(problem.code, problem.detail, {
    problem,
    status: problem.status,
    retriable: problem.retriable || problem.status === 401,
    retryAfterMs,
  });

export const hasCode = (error: unknown, ...codes: string[]) =>
  error instanceof JofkaError && codes.includes(error.code);

export const isRetriable = (error: unknown): error is JofkaError => error instanceof JofkaError && error.retriable;

/** Describes anything that was thrown, as text that a node accepts. */
export function describe(thrown: unknown, maxLength = 1000): string {
  let text: string;
  try {
    text = thrown instanceof JofkaError ? `${thrown.code}: ${thrown.message}` : String(thrown);
  } catch {
    text = 'an error without a text';
  }
  return text.slice(0, maxLength).replace(/\p{Surrogate}/gu, '\ufffd');
}

/** Returns an option that must be an integer in a range. The default maximum is the longest delay of a timer. */
export function inRange(name: string, value: number, min: number, max = 2 ** 31 - 1): number {
  if (!Number.isInteger(value) || value < min || value > max) {
    throw new RangeError(`${name} must be an integer from ${min} to ${max}, not ${value}.`);
  }
  return value;
}

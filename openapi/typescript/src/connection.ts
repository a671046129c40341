import { describe, fromProblem, inRange, isRetriable, JofkaError } from './errors.js';
import { parseExactly } from './numbers.js';
import { toBase64 } from './outgoing.js';
import type { Problem } from './schemas.js';
import { backoffMs, pause, withTimeout } from './waiting.js';

export interface ClientOptions {
  /** The address of a node or a gateway, with its path if it has one. After a failure, the next of several is used. */
  url: string | readonly string[];
  /** A bearer token, or a function that is asked for one before each request. */
  token?: string | (() => string | Promise<string>);
  user?: string;
  password?: string;
  /** How long a request may take beyond the time that it waits for records. The default is 30 seconds. */
  requestTimeoutMs?: number;
  /** Gets every failure after which the client goes on. The default is `console.warn`. */
  onWarning?: (message: string, cause?: unknown) => void;
  /** Replaces the global `fetch`, for example to add headers or a client certificate. */
  fetch?: (url: string, init: RequestInit) => Promise<Response>;
}

export interface Call<T> {
  method: 'GET' | 'POST' | 'PUT' | 'DELETE';
  /** The part after `/api/v1`. */
  path: string;
  body?: string;
  headers?: Record<string, string>;
  /** A member of the response that tells it from the page of a gateway. */
  expects?: keyof T & string;
  /** How long the node may wait before it responds. */
  waitMs?: number;
  /** Lowers the request timeout and the pause of a `Retry-After`, for a request that a lock or a session depends on. */
  timeoutMs?: number;
}

/** With these, a gateway rejects the size of the request. Any other response without a problem is an outage. */
const FINAL_STATUSES = [413, 414, 431];
const MAX_RETRY_AFTER_MS = 60_000;

/** Encodes a name as a segment of a path. */
export function segment(name: string): string {
  if (typeof name !== 'string' || /^\.{0,2}$|\p{Surrogate}/u.test(name)) {
    throw new TypeError(`'${name}' is not a valid name.`);
  }
  return encodeURIComponent(name);
}

/** Browsers have `crypto.randomUUID` only on secure pages. */
export const randomId = () =>
  Array.from(crypto.getRandomValues(new Uint8Array(16)), (byte) => byte.toString(16).padStart(2, '0')).join('');

function baseOf(address: string): string {
  const url = new URL(address, globalThis.location?.href);
  if (!address || !/^https?:$/.test(url.protocol) || url.username || url.password || url.search || url.hash) {
    throw new TypeError('A URL must begin with http:// or https://, and have no login, query or fragment.');
  }
  return `${url.origin}${url.pathname.replace(/\/+$/, '')}/api/v1`;
}

function parseObject(text: string): Record<string, unknown> {
  try {
    return Object(parseExactly(text));
  } catch {
    return {};
  }
}

function resultOf<T>(call: Call<T>, base: string, response: Response, text: string): T {
  const { status } = response;
  const body = parseObject(text);
  if (call.expects ? response.ok && call.expects in body : status === 204) {
    return body as T;
  }
  const retryAfterMs = Math.min(Number(response.headers.get('Retry-After')) * 1000 || 0, MAX_RETRY_AFTER_MS);
  if (typeof body.code === 'string' && typeof body.retriable === 'boolean') {
    throw fromProblem(body as Problem, retryAfterMs);
  }
  const start = text.slice(0, 200).replace(/\s+/g, ' ');
  throw new JofkaError('UNEXPECTED_RESPONSE', `${base} responded with status ${status}, but not as a node: ${start}`, {
    status,
    retriable: !FINAL_STATUSES.includes(status),
    retryAfterMs,
  });
}

/** Sends requests to the given addresses, and to no others. */
export class Connection {
  readonly requestTimeoutMs: number;
  readonly #options: ClientOptions;
  readonly #bases: string[];
  readonly #basic?: string;
  #current = 0;

  constructor(options: ClientOptions) {
    const { url, token, user, password = '' } = options;
    this.#options = options;
    this.#bases = [url ?? []].flat().map(baseOf);
    this.requestTimeoutMs = inRange('requestTimeoutMs', options.requestTimeoutMs ?? 30_000, 1, 3_600_000);
    if (this.#bases.length === 0) {
      throw new TypeError('The option url is required.');
    }
    if (token && user) {
      throw new TypeError('Give either a token or a user, not both.');
    }
    this.#basic = user ? `Basic ${toBase64(new TextEncoder().encode(`${user}:${password}`))}` : undefined;
  }

  warn(message: string, cause?: unknown): void {
    const text = cause === undefined ? message : `${message} ${describe(cause)}`;
    try {
      (this.#options.onWarning ?? ((line) => console.warn(`Jofka: ${line}`)))(text, cause);
    } catch (error) {
      console.warn(`Jofka: ${text}`, error);
    }
  }

  /** Sends a request once. Throws only `JofkaError`. */
  async send<T>(call: Call<T>, signal?: AbortSignal): Promise<T> {
    const index = this.#current;
    const timeoutMs = (call.waitMs ?? 0) + Math.min(this.requestTimeoutMs, call.timeoutMs ?? Infinity);
    try {
      return await withTimeout(timeoutMs, (timed) => this.#exchange(call, this.#bases[index] as string, timed), signal);
    } catch (error) {
      if (isRetriable(error) && !signal?.aborted && this.#current === index) {
        this.#current = (index + 1) % this.#bases.length;
      }
      throw error;
    }
  }

  /** Repeats a request until it succeeds or fails for good. When the signal aborts, it throws the last failure. */
  async repeat<T>(call: Call<T>, signal?: AbortSignal): Promise<T> {
    for (let failures = 1; ; failures++) {
      try {
        return await this.send(call, signal);
      } catch (error) {
        if (!isRetriable(error) || !(await this.backOff(call, error, failures, signal))) {
          throw error;
        }
      }
    }
  }

  /** Warns of a failure and waits. Returns whether the request should be repeated. */
  async backOff<T>(call: Call<T>, error: JofkaError, failures: number, signal?: AbortSignal): Promise<boolean> {
    if (!signal?.aborted) {
      this.warn(`${call.method} ${call.path.split('?')[0]} failed and is repeated.`, error);
      const askedMs = Math.min(error.retryAfterMs ?? 0, (call.timeoutMs ?? Infinity) / 4);
      await pause(Math.max(backoffMs(failures), askedMs), signal);
    }
    return !signal?.aborted;
  }

  async #exchange<T>(call: Call<T>, base: string, signal: AbortSignal): Promise<T> {
    const authorization = this.#options.token ? await this.#bearer(signal) : this.#basic;
    const init: RequestInit = {
      method: call.method,
      body: call.body,
      headers: {
        ...(authorization && { Authorization: authorization }),
        ...(call.body && { 'Content-Type': 'application/json' }),
        ...call.headers,
      },
      signal,
      redirect: 'error',
      // Without redirects and a window, Node.js does not copy the body.
      window: null,
    };
    let response: Response;
    let text: string;
    try {
      response = await (this.#options.fetch ?? fetch)(base + call.path, init);
      text = await response.text();
    } catch (cause) {
      const reason = describe((cause instanceof Error && cause.cause) || cause);
      throw new JofkaError('NO_RESPONSE', `${base} did not respond (${reason}).`, { retriable: true, cause });
    }
    return resultOf(call, base, response, text);
  }

  async #bearer(signal: AbortSignal): Promise<string> {
    const { token } = this.#options;
    try {
      signal.throwIfAborted();
      const supplied = await new Promise((resolve, reject) => {
        signal.addEventListener('abort', () => reject(signal.reason));
        Promise.resolve(typeof token === 'function' ? token() : token).then(resolve, reject);
      });
      // The error of fetch for an invalid header would show the token.
      if (typeof supplied !== 'string' || !/^[!-~]+$/.test(supplied.trim())) {
        throw new TypeError('a token must be a string of visible ASCII characters');
      }
      return `Bearer ${supplied.trim()}`;
    } catch (cause) {
      throw new JofkaError('NO_TOKEN', `There is no token (${describe(cause)}).`, { retriable: true, cause });
    }
  }
}

import { vi } from 'vitest';
import { type ClientOptions, Jofka } from './index.js';

export interface Seen {
  method: string;
  url: string;
  /** The last segment of the path. */
  action: string;
  headers: Record<string, string>;
  // biome-ignore lint/suspicious/noExplicitAny: each test knows the bodies that it causes
  body: any;
}

/** A response, or the body of one with the status 200. */
export type Reply = Response | object;

export const problem = (status: number, code: string, more: object = {}) => ({
  status,
  code,
  detail: `The detail of ${code}.`,
  retriable: status === 429 || status > 502,
  ...more,
});

export const rejection = (status: number, code: string, more?: object) =>
  Response.json(problem(status, code, more), { status });

export const gateway = (status: number) => new Response('<h1>Gateway</h1>', { status });

export const never = <T = never>() => new Promise<T>(() => {});

export const after = (ms: number) => new Promise<void>((resolve) => setTimeout(resolve, ms));

export const advance = (ms: number) => vi.advanceTimersByTimeAsync(ms);

/** A client whose requests go to a function. If that throws, the connection breaks. */
export function fakeNode(serve: (request: Seen) => Reply | Promise<Reply>, options: Partial<ClientOptions> = {}) {
  const requests: Seen[] = [];
  const warnings: string[] = [];
  const fetch = (url: string, { method = '', headers, body, signal }: RequestInit) =>
    new Promise<Response>((resolve, reject) => {
      signal?.throwIfAborted();
      signal?.addEventListener('abort', () => reject(signal.reason));
      const action = new URL(url).pathname.replace(/.*\//, '');
      const request = { method, url, action, headers: headers as Seen['headers'], body: body && JSON.parse(`${body}`) };
      requests.push(request);
      Promise.resolve(serve(request)).then(
        (reply) => resolve(reply instanceof Response ? reply : Response.json(reply)),
        reject,
      );
    });
  const jofka = new Jofka({ url: 'http://node', fetch, onWarning: (text) => warnings.push(text), ...options });
  return { jofka, requests, warnings };
}

/** Shows the state of a promise without waiting for it. */
export function watch<T>(promise: Promise<T>) {
  const state: { isSettled: boolean; value?: T; error?: unknown } = { isSettled: false };
  promise.then(
    (value) => Object.assign(state, { isSettled: true, value }),
    (error) => Object.assign(state, { isSettled: true, error }),
  );
  return state;
}

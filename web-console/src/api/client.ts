import createClient from 'openapi-fetch';
import type { components, paths } from '../../target/generated/schema';
import { loginNumber, loginRequired } from './login';
import { root } from './root';

export type Schema = components['schemas'];
export type Problem = Schema['Problem'];
type Fetch = (request: Request) => Promise<Response>;

/** A request that has not been sent. `run` sends it, `curlOf` shows it as a curl command. */
export type Call<T> = (fetch?: Fetch) => Promise<{ data?: T; error?: unknown; response: Response }>;

export const api = createClient<paths, 'application/json'>({
  baseUrl: `${globalThis.location?.origin ?? 'http://localhost'}${root}`,
});

/** Default request timeout. */
const TIMEOUT_MS = 20_000;

/** A failed request. `problem` is undefined if the node did not respond, or responded as the schema registry. */
export class Failure extends Error {
  constructor(
    message: string,
    readonly problem?: Problem,
  ) {
    super(message);
  }
}

/** Names the controls of a form for the parameters that the node suggests. `labels` has them by `name` or `name=value`. */
export function suggestedControls(suggestions: string[] = [], labels: Record<string, string | undefined>): string {
  const controls = suggestions.flatMap((suggestion) => {
    const [name = '', value] = suggestion.split('=');
    const label = labels[suggestion] ?? labels[name];
    return label ? [`“${label}”${value && !labels[suggestion] ? ` with ${value}` : ''}`] : [];
  });
  return controls.length > 0 ? ` Use ${controls.join(' or ')}.` : '';
}

/** An error of the schema registry, which has a format of its own. */
export class RegistryFailure extends Failure {
  constructor(
    message: string,
    readonly status: number,
  ) {
    super(message);
  }
}

export const isNonRetriable = (error: Error) =>
  error instanceof RegistryFailure
    ? error.status < 500
    : error instanceof Failure && error.problem?.retriable === false;

const fetchWithTimeout =
  (timeoutMs: number): Fetch =>
  (request) => {
    // So that the browser does not ask for a password: the console has its own login.
    request.headers.set('X-Requested-With', 'XMLHttpRequest');
    return fetch(request, { signal: AbortSignal.timeout(timeoutMs) });
  };

/** Sends a request as it is. `run` also handles errors. */
export const send = fetchWithTimeout(TIMEOUT_MS);

export async function run<T>(call: Call<T>, timeoutMs = TIMEOUT_MS): Promise<T> {
  const login = loginNumber();
  const { data, error, response } = await call(fetchWithTimeout(timeoutMs)).catch((cause: unknown) => {
    throw new Failure(
      cause instanceof DOMException && cause.name === 'TimeoutError'
        ? 'The node did not respond in time. The change may have been applied.'
        : 'The node is not responding.',
    );
  });
  if (response.ok) {
    return data as T;
  }
  if (response.status === 401) {
    loginRequired(login);
  }
  const body = typeof error === 'object' && error ? error : undefined;
  if (body && 'error_code' in body && 'message' in body) {
    throw new RegistryFailure(String(body.message), response.status);
  }
  const problem = body as Problem | undefined;
  throw new Failure(problem?.detail ?? `The node responded with status ${response.status}.`, problem);
}

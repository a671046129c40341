import { rootOf } from '../api/root';
import type { ServingNode } from '../api/serving';

/** Another node that can serve this page. The URL contains the complete state of the page. */
export interface FailoverTarget {
  id: number;
  origin: string;
  page: string;
}

/**
 * Returns the other nodes, fenced ones last. The list is empty behind a proxy, because then the same URL leads to any
 * available node.
 */
export function failoverTargets(
  { self, nodes }: ServingNode,
  { protocol, port, pathname, search }: Location,
): FailoverTarget[] {
  const places = nodes.flatMap(({ id, fenced, endpoints }) => {
    const rest = endpoints.find(({ listener }) => listener === 'rest');
    return rest ? [{ id, fenced, ...rest }] : [];
  });
  const own = places.find(({ id }) => id === self);
  const direct = rootOf(pathname) === '' && own?.port === Number(port || (protocol === 'https:' ? 443 : 80));
  return places
    .filter(({ id }) => direct && id !== self)
    .sort((one, other) => Number(one.fenced) - Number(other.fenced) || one.id - other.id)
    .map(({ id, host, port: rest }) => {
      const origin = `${protocol}//${host.includes(':') ? `[${host}]` : host}:${rest}`;
      return { id, origin, page: `${origin}${pathname}${search}` };
    });
}

/** Returns the first node that responds, or undefined if the node of this page still does. */
export async function findTarget(
  others: readonly FailoverTarget[],
  answers: (origin: string) => Promise<boolean>,
): Promise<FailoverTarget | undefined> {
  if (others.length === 0 || (await answers(''))) {
    return undefined;
  }
  for (const other of others) {
    if (await answers(other.origin)) {
      return other;
    }
  }
  return undefined;
}

const PROBE_TIMEOUT_MS = 1_500;

/** Whether a node responds. CORS hides the response from this page, but receiving one is enough. */
export const responds = (origin: string) =>
  fetch(`${origin}/health/live`, {
    mode: 'no-cors',
    cache: 'no-store',
    signal: AbortSignal.timeout(PROBE_TIMEOUT_MS),
  }).then(
    () => true,
    () => false,
  );

/** URL hash that passes the failed node and the theme to the next page. Local storage is separate for each origin. */
export const handoverHash = (self: number, theme: string) => `#${new URLSearchParams({ gone: String(self), theme })}`;

export function parseHandover(hash: string): { gone: number; theme: string } | undefined {
  const parameters = new URLSearchParams(hash.slice(1));
  const gone = parameters.get('gone') ?? '';
  return /^\d{1,10}$/.test(gone) ? { gone: Number(gone), theme: parameters.get('theme') ?? '' } : undefined;
}

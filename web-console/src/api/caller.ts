import { type QueryClient, useQuery } from '@tanstack/react-query';
import { api, type Schema, send } from './client';
import { loginNumber, loginRequired, setUser } from './login';

type Caller = Schema['Principal'];

async function whoami(): Promise<Caller | null> {
  const { data, response } = await api.GET('/api/v1/whoami', { fetch: send });
  if (!data && response.status !== 401) {
    throw new Error(`The node responded with status ${response.status}.`);
  }
  setUser(data?.mechanism ? data.name : '');
  return data ?? null;
}

const KEY = ['caller'];

async function current(queries: QueryClient): Promise<Caller | null> {
  const login = loginNumber();
  const now = await whoami();
  const before = queries.getQueryData<Caller | null>(KEY);
  if (!now && before) {
    // The session has ended. The page still belongs to this user.
    loginRequired(login);
    return before;
  }
  return now;
}

/** The user of this page. Null if the node checks who callers are and this one has not logged in; undefined until known. */
export const useCaller = () =>
  useQuery({ queryKey: KEY, queryFn: ({ client }) => current(client), refetchInterval: 60_000 }).data;

export const forgetCaller = (queries: QueryClient) => queries.resetQueries({ queryKey: KEY });

/** Whether anyone may use the node without a login. */
export const needsNoLogin = (caller: Caller | null | undefined) => caller?.mechanism === '';

export const logIn = async (user: string, password: string) =>
  api.POST('/api/v1/session', { body: { user, password }, fetch: send });

/** Logs out and verifies it, because a response in flight could restore the session. */
export async function logOut() {
  for (let attempt = 0; attempt < 3; attempt++) {
    await api.DELETE('/api/v1/session', { fetch: send });
    if ((await whoami())?.mechanism !== 'Session') {
      return;
    }
  }
}

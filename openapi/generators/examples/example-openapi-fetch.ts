// What an application does with openapi-fetch. Arguments: the node's address, a topic to make.
// It logs in with JOFKA_TOKEN, or with JOFKA_USER and JOFKA_PASSWORD, if they are set.
import createClient from 'openapi-fetch';
import type { paths } from './schema.js';

declare const process: { argv: string[]; env: Record<string, string | undefined> };

const [baseUrl = 'http://localhost:8080', topic = 'orders'] = process.argv.slice(2);
const { JOFKA_TOKEN: token, JOFKA_USER: user, JOFKA_PASSWORD: password } = process.env;
const authorization = token ? `Bearer ${token}` : user && `Basic ${btoa(`${user}:${password}`)}`;
const api = createClient<paths>({ baseUrl, headers: { authorization } });

/** openapi-fetch returns errors instead of throwing them. */
async function must<T>(request: Promise<{ data?: T; error?: unknown; response: Response }>): Promise<T> {
  const { data, error, response } = await request;
  if (!response.ok) throw new Error(`${response.status} ${JSON.stringify(error)}`);
  return data as T;
}

console.log('user', (await must(api.GET('/api/v1/whoami'))).name);
await must(api.POST('/api/v1/topics', { body: { name: topic, partitions: 1 } }));

const records = '/api/v1/topics/{topic}/records';
const params = { path: { topic } };
const body = { records: [{ key: 'o-17', value: { total: 12.5 } }, { key: 'o-18', value: 'plain text' }] };
console.log('stored', (await must(api.POST(records, { params, body }))).results.length);

const first = (await must(api.GET(records, { params }))).records[0]!;
console.log('read', first.key, (first.value as { total: number }).total);

const path = { topic: `${topic}-ids` };
await must(api.POST('/subjects/{subject}/versions', { params: { path: { subject: `${path.topic}-value` } }, body: { schema: '"long"' } }));
await must(api.POST('/api/v1/topics', { body: { name: path.topic, configs: { 'schema.value': 'full' } } }));
// as a number, JavaScript would round it
await must(api.POST(records, { params: { path }, body: { records: [{ value: '1712238412889623555' }] } }));
console.log('long', (await must(api.GET(records, { params: { path } }))).records[0]!.value);
await must(api.DELETE('/api/v1/topics/{topic}', { params: { path } }));

const { error } = await api.GET('/api/v1/topics/{topic}', { params: { path } });
console.log('problem', error?.status, error?.code);

// What an application does with the client of Hey API. Arguments: the node's address, a topic to make.
// It logs in with JOFKA_TOKEN, or with JOFKA_USER and JOFKA_PASSWORD, if they are set.
import { client } from './hey-api/client.gen.js';
import { createTopic, deleteTopic, getTopic, getWhoami, produceRecords, readTopic, registerSchema } from './hey-api/index.js';

declare const process: { argv: string[]; env: Record<string, string | undefined> };

const [baseUrl = 'http://localhost:8080', topic = 'orders'] = process.argv.slice(2);
const { JOFKA_TOKEN: token, JOFKA_USER: user, JOFKA_PASSWORD: password } = process.env;
client.setConfig({ baseUrl, auth: token ?? (({ scheme }) => (scheme === 'basic' && user ? `${user}:${password}` : undefined)) });
const throwOnError = true;

console.log('user', (await getWhoami({ throwOnError })).data.name);
await createTopic({ body: { name: topic, partitions: 1 }, throwOnError });

const records = [{ key: 'o-17', value: { total: 12.5 } }, { key: 'o-18', value: 'plain text' }];
const stored = await produceRecords({ path: { topic }, body: { records }, throwOnError });
console.log('stored', stored.data.results.length);

const first = (await readTopic({ path: { topic }, throwOnError })).data.records[0]!;
console.log('read', first.key, (first.value as { total: number }).total);

const path = { topic: `${topic}-ids` };
await registerSchema({ path: { subject: `${path.topic}-value` }, body: { schema: '"long"' }, throwOnError });
await createTopic({ body: { name: path.topic, configs: { 'schema.value': 'full' } }, throwOnError });
// as a number, JavaScript would round it
await produceRecords({ path, body: { records: [{ value: '1712238412889623555' }] }, throwOnError });
console.log('long', (await readTopic({ path, throwOnError })).data.records[0]!.value);
await deleteTopic({ path, throwOnError });

const { error } = await getTopic({ path });
console.log('problem', error?.status, error?.code);

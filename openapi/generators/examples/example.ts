// What an application does with the generated client. Arguments: the node's address, a topic to make.
// It logs in with JOFKA_TOKEN, or with JOFKA_USER and JOFKA_PASSWORD, if they are set.
import { Configuration, GroupsApi, QueuesApi, RecordsApi, ResponseError, SchemasApi, SecurityApi, TopicsApi, type Problem } from './client/index.js';

declare const process: { argv: string[]; env: Record<string, string | undefined> };

const [basePath = 'http://localhost:8080', topic = 'orders'] = process.argv.slice(2);
const { JOFKA_TOKEN: accessToken, JOFKA_USER: username, JOFKA_PASSWORD: password } = process.env;
const configuration = new Configuration({ basePath, accessToken, username, password });
console.log('user', (await new SecurityApi(configuration).getWhoami()).name);

const topics = new TopicsApi(configuration);
await topics.createTopic({ topicSpec: { name: topic, partitions: 1 } });

const records = new RecordsApi(configuration);
const stored = await records.produceRecords({
  topic,
  produceRequest: { records: [{ key: 'o-17', value: { total: 12.5 } }, { key: 'o-18', value: 'plain text' }] },
});
console.log('stored', stored.results.length);

const page = await records.readTopic({ topic, from: 'earliest' });
const first = page.records[0]!;
console.log('read', first.key, (first.value as { total: number }).total);

const groups = new GroupsApi(configuration);
const me = { group: `${topic}-readers`, member: 'worker-1' };
const membership = await groups.joinGroup({ ...me, memberSpec: { topics: [topic] } });
const poll = await groups.pollRecords({ ...me, pollRequest: { cursor: membership.cursor, waitMs: 5000 } });
console.log('polled', poll.records.length);
// the next poll would commit these; who stops commits by hand
await groups.commitOffsets({ ...me, commitRequest: { cursor: poll.cursor } });
await groups.leaveGroup(me);

const queues = new QueuesApi(configuration);
const queue = `${topic}-jobs`;
await queues.setQueue({ queue, queueSpec: { topics: [topic] } });
const { records: jobs } = await queues.receiveRecords({ queue, receiveRequest: { maxRecords: 10, waitMs: 5000 } });
await queues.acknowledgeRecords({
  queue,
  acknowledgeRequest: { acks: [{ receipt: jobs[0]!.receipt }, { receipt: jobs[1]!.receipt, action: 'reject', reason: 'not JSON' }] },
});
console.log('worked', jobs.length, 'dead', (await queues.getQueue({ queue })).dead);

const typed = `${topic}-ids`;
await new SchemasApi(configuration).registerSchema({ subject: `${typed}-value`, schemaSpec: { schema: '"long"' } });
await topics.createTopic({ topicSpec: { name: typed, configs: { 'schema.value': 'full' } } });
// as a number, JavaScript would round it
await records.produceRecords({ topic: typed, produceRequest: { records: [{ value: '1712238412889623555' }] } });
console.log('long', (await records.readTopic({ topic: typed })).records[0]!.value);
await topics.deleteTopic({ topic: typed });

try {
  await topics.getTopic({ topic: typed });
} catch (error) {
  if (!(error instanceof ResponseError)) throw error;
  const problem = (await error.response.json()) as Problem;
  console.log('problem', problem.status, problem.code);
}

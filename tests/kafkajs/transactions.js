// Commits and aborts transactions with kafkajs, which keeps its epoch over many of them.
// usage: node transactions.js HOST:PORT,... TOPIC GROUP TRANSACTIONS
const {Kafka, logLevel} = require('kafkajs');

async function main() {
  const [broker, topic, groupId, transactions] = process.argv.slice(2);
  const kafka = new Kafka({clientId: 'kafkajs-transactions', brokers: broker.split(','), logLevel: logLevel.ERROR});
  const producer = kafka.producer({transactionalId: 'kafkajs', maxInFlightRequests: 1, idempotent: true});
  await producer.connect();
  const seen = {committed: 0, aborted: 0};
  for (let i = 0; i < Number(transactions); i++) {
    const transaction = await producer.transaction();
    const messages = [0, 1, 2].map((partition) => ({partition, value: `js${i}-${partition}`}));
    await transaction.send({topic, messages});
    const partitions = [{partition: 0, offset: String(i)}];
    await transaction.sendOffsets({consumerGroupId: groupId, topics: [{topic, partitions}]});
    if (i % 3 === 0) {
      await transaction.abort();
      seen.aborted++;
    } else {
      await transaction.commit();
      seen.committed++;
    }
  }
  await producer.disconnect();
  // kafkajs does not ask for stable offsets; the next producer with this id starts only when all markers are written
  const next = kafka.producer({transactionalId: 'kafkajs', maxInFlightRequests: 1, idempotent: true});
  await next.connect();
  await next.transaction();
  await next.disconnect();
  const admin = kafka.admin();
  await admin.connect();
  seen.offset = Number((await admin.fetchOffsets({groupId, topics: [topic]}))[0].partitions[0].offset);
  await admin.disconnect();
  console.log(JSON.stringify(seen));
}

main().catch((failure) => {
  console.error(failure);
  process.exit(1);
});

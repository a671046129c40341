import { type APIRequestContext, expect } from '@playwright/test';
import { produce, url } from './console';

const HOUR_MS = 3_600_000;
const PREFIX = 'prod.eu-central-1.order-management';

/** The names of a shop's topics, groups and queues. */
export const shop = {
  orders: `${PREFIX}.checkout-service.orders.v2`,
  deadLetters: `${PREFIX}.checkout-service.orders.v2.dlq`,
  counters: `${PREFIX}.inventory-service.stock-counts-changelog`,
  mails: `${PREFIX}.notification-service.outgoing-mails`,
  group: 'billing-invoice-export',
  queue: 'mail-sender',
};

const services = ['shipment', 'fraud-detection', 'payment-gateway', 'returns', 'customer-profile'];
const kinds = ['events', 'commands', 'state-changelog', 'repartition', 'audit-trail', 'notifications'];
const ends = [
  'v1',
  'v2',
  'v1.dlq',
  'v2.dlq',
  'v1.retry-5m',
  'v2.retry-5m',
  'v1.retry-1h',
  'v2.retry-1h',
  'v3',
  'v3.dlq',
];
const others = services.flatMap((service) =>
  kinds.flatMap((kind) => ends.map((end) => `${PREFIX}.${service}-service.${kind}.${end}`)),
);

export function int64(value: bigint): string {
  const bytes = Buffer.alloc(8);
  bytes.writeBigInt64BE(value);
  return bytes.toString('base64');
}

const cities = ['Oslo', 'Köln', 'Málaga', 'Lyon'];

/** An envelope as Python writes it: letters beyond ASCII are escaped, and the payload is JSON in a string. */
function order(id: number): string {
  const payload = `{"orderId":90071992547410${id + 10},"customer":{"id":"c-${id % 29}","city":"${cities[id % 4]}"},"total":${id * 3}.50,"items":["tea","cups"]}`;
  const envelope = {
    specversion: '1.0',
    type: 'com.example.order.created',
    source: '/eu-central-1/order-management/checkout-service',
    id: `e-${id}`,
    data: { payload },
  };
  return JSON.stringify(envelope).replace(
    /[^ -~]/g,
    (letter) => `\\u${letter.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}

const stackTrace = [
  'java.lang.IllegalStateException: total must be positive',
  ...Array.from({ length: 30 }, (_, at) => `\tat com.example.billing.Step${at}.apply(Step${at}.java:${at + 7})`),
].join('\n');

async function inBatches(names: string[], send: (name: string) => Promise<unknown>) {
  for (let from = 0; from < names.length; from += 25) {
    await Promise.all(names.slice(from, from + 25).map(send));
  }
}

async function createTopic(request: APIRequestContext, name: string, partitions: number, more = {}) {
  await expect(await request.post(`${url()}/api/v1/topics`, { data: { name, partitions, ...more } })).toBeOK();
}

/** Creates 300 topics with long names, binary and large records, dead letters, 120 dead jobs and a group two days behind. */
export async function createShop(request: APIRequestContext) {
  await inBatches(others, (name) => createTopic(request, name, 1, { replicationFactor: 1 }));
  await createTopic(request, shop.orders, 2);
  await inBatches([shop.deadLetters, shop.counters, shop.mails], (name) => createTopic(request, name, 1));
  // One order every half hour, a quarter of an hour away from each full one.
  const orders = Array.from({ length: 96 }, (_, id) => ({
    key: `o-${id}`,
    value: order(id),
    partition: id % 2,
    timestampMs: Date.now() - (95.5 - id) * (HOUR_MS / 2),
  }));
  await produce(request, shop.orders, orders);
  await expect(
    await request.patch(`${url()}/api/v1/groups/${shop.group}/offsets`, {
      data: { to: 'earliest', topics: [shop.orders] },
    }),
  ).toBeOK();
  const headers = [
    { name: 'kafka_dlt-original-topic', value: shop.orders },
    { name: 'kafka_dlt-exception-message', value: 'total must be positive' },
    { name: 'kafka_dlt-original-offset', valueBase64: int64(200n) },
    { name: 'kafka_dlt-exception-stacktrace', value: stackTrace },
  ];
  await produce(
    request,
    shop.deadLetters,
    Array.from({ length: 12 }, (_, id) => ({
      key: `failed-${id}`,
      valueBase64: btoa(`{"orderId":9007199254740993,"total":-${id}.10}`),
      headers,
    })),
  );
  const counts = [3n, 7n, 200n, 12_345n, -1n].map((count) => ({
    keyBase64: int64(count),
    valueBase64: int64(count * 1_000n),
  }));
  await produce(request, shop.counters, [
    ...counts,
    { keyBase64: int64(8n), value: null },
    { key: '', value: 'x'.repeat(900_000) },
  ]);
  await killJobs(request, 120);
}

async function killJobs(request: APIRequestContext, count: number) {
  const queue = `${url()}/api/v1/queues/${shop.queue}`;
  await produce(
    request,
    shop.mails,
    Array.from({ length: count }, (_, at) => ({
      keyBase64: int64(BigInt(at)),
      value: { to: `user-${at}@example.com`, template: 'order-confirmation' },
    })),
  );
  await expect(await request.put(queue, { data: { topics: [shop.mails] } })).toBeOK();
  await expect(async () => {
    const { records } = await (
      await request.post(`${queue}/receive`, { data: { maxRecords: count, waitMs: 500 } })
    ).json();
    const acks = records.map(({ receipt }: { receipt: string }) => ({
      receipt,
      action: 'reject',
      reason: '550 mailbox unavailable',
    }));
    await request.post(`${queue}/acknowledge`, { data: { acks } });
    expect((await (await request.get(queue)).json()).dead).toBe(count);
  }).toPass();
}

/** Topics with one replica would stay offline when a later test kills their node. */
export async function deleteShop(request: APIRequestContext) {
  await request.delete(`${url()}/api/v1/queues/${shop.queue}`);
  await request.delete(`${url()}/api/v1/groups/${shop.group}`);
  await inBatches([...others, shop.orders, shop.deadLetters, shop.counters, shop.mails], (name) =>
    request.delete(`${url()}/api/v1/topics/${name}`),
  );
}

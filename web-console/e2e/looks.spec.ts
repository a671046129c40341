import { resolve } from 'node:path';
import { expect, test } from '@playwright/test';
import { createTopic, open, openTransaction, produce, runApplication, url, violations, whole } from './console';
import { createShop, deleteShop, shop } from './realistic';

const folder = resolve(import.meta.dirname, '../target/e2e/screens');
const topic = 'orders';
let load = '';
let stopApplication = async () => {};

const screens: [name: string, path: string][] = [
  ['live', '/live'],
  ['live-node', '/live?node=1'],
  ['topics', '/topics'],
  ['topics-empty', '/topics?q=nothing-is-called-so'],
  ['create-topic', '/topics?create=yes'],
  ['messages', `/topics/${topic}/messages`],
  ['record', `/topics/${topic}/messages?record=0:0`],
  ['produce', `/topics/${topic}/messages?produce=yes`],
  ['tail', '/topics/demo/messages?from=live'],
  ['partitions', `/topics/${topic}/partitions`],
  ['partition', `/topics/${topic}/partitions/0`],
  ['readers', '/topics/demo/groups'],
  ['envelopes', `/topics/${shop.orders}/messages?record=1:47`],
  ['dead-letter', `/topics/${shop.deadLetters}/messages?record=0:3`],
  ['found', `/topics/${shop.orders}/messages?text=köln`],
  ['binary', `/topics/${shop.counters}/messages`],
  ['settings', `/topics/${topic}/settings`],
  ['missing-topic', '/topics/not-there/messages'],
  ['groups', '/groups'],
  ['group', '/groups/demo'],
  ['reset', '/groups/demo?reset=yes'],
  ['group-behind', `/groups/${shop.group}`],
  ['queues', '/queues'],
  ['queue', `/queues/${shop.queue}`],
  ['create-queue', '/queues?create=yes'],
  ['quotas', '/quotas'],
  ['schemas', '/schemas'],
  ['subject', `/schemas/${topic}-value?compare=1`],
  ['topic-schemas', `/topics/${topic}/schemas`],
  ['search', `/topics/${topic}/messages?where=value.total>100`],
  ['transactions', '/transactions'],
  ['transaction', '/transactions/billing-1'],
  ['waiting', '/topics/invoices/partitions'],
  ['streams', '/streams'],
  ['application', '/streams/word-count'],
  ['application-row', '/streams/word-count?key=absent'],
  ['nodes', '/nodes'],
  ['node', '/nodes/1'],
  ['links', '/links'],
  ['raft', '/raft'],
  ['metrics', '/metrics'],
  ['about', '/about'],
];

test.beforeAll(async ({ request }) => {
  await whole(request);
  await createShop(request);
  await createTopic(request, topic).catch(() => undefined);
  await produce(
    request,
    topic,
    Array.from({ length: 60 }, (_, at) => ({
      key: `o-${at}`,
      value: { order: 1000 + at, customer: `c-${at % 7}`, total: at * 3.5, items: ['tea', 'cups'] },
      partition: at % 3,
    })),
  );
  for (const type of ['int', 'long']) {
    const schema = JSON.stringify({ type: 'record', name: 'Order', fields: [{ name: 'order', type }] });
    await expect(await request.post(`${url()}/subjects/${topic}-value/versions`, { data: { schema } })).toBeOK();
  }
  await openTransaction(request, 'billing-1', 'invoices');
  stopApplication = runApplication('word-count');
  load = (
    await (await request.post(`${url()}/api/v1/demo`, { data: { recordsPerSecond: 400, ttlSeconds: 3_600 } })).json()
  ).id;
});

test.afterAll(async ({ request }) => {
  await stopApplication();
  await deleteShop(request);
  await request.delete(`${url()}/api/v1/demo/${load}`);
});

for (const colorScheme of ['light', 'dark'] as const) {
  for (const width of [1440, 390]) {
    test(`every screen is accessible and fits: ${colorScheme}, ${width} px`, async ({ browser }) => {
      test.setTimeout(900_000);
      const context = await browser.newContext({ colorScheme, viewport: { width, height: width === 390 ? 844 : 900 } });
      const page = await context.newPage();
      const foreign: string[] = [];
      const errors: string[] = [];
      page.on(
        'request',
        (request) => !request.url().startsWith('blob:') && foreign.push(new URL(request.url()).origin),
      );
      page.on('pageerror', (error) => errors.push(error.message));
      page.on('console', (message) => /content security policy/i.test(message.text()) && errors.push(message.text()));
      const found: string[] = [];
      for (const [name, path] of screens) {
        await open(page, path);
        await page.waitForLoadState('load');
        await expect(page.locator('.main h1')).toBeAttached();
        await expect(page.getByRole('status', { name: 'Loading' })).toHaveCount(0);
        await page.evaluate(() => document.fonts.ready.then(() => undefined));
        if (name === 'live') {
          await expect(page.locator('.dots circle:visible').first()).toBeAttached();
        }
        await page.screenshot({ path: `${folder}/${name}-${colorScheme}-${width}.png` });
        const wide = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
        found.push(...(await violations(page)).map((violation) => `${name}: ${violation}`));
        if (wide > 0) {
          found.push(`${name}: ${wide} px wider than the window`);
        }
      }
      await context.close();
      expect(found).toEqual([]);
      expect(errors).toEqual([]);
      expect([...new Set(foreign)]).toEqual([new URL(process.env.CONSOLE_URL ?? url()).origin]);
    });
  }
}

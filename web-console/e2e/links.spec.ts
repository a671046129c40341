import { resolve } from 'node:path';
import { expect, test } from '@playwright/test';
import { standbyNode } from './cluster';
import { createTopic, produce, url, violations, whole } from './console';

const screens = resolve(import.meta.dirname, '../target/e2e/screens');
let standby: Awaited<ReturnType<typeof standbyNode>>;

test.beforeAll(async ({ request }) => {
  test.setTimeout(600_000);
  await whole(request);
  const { items } = await (await request.get(`${url()}/api/v1/nodes`)).json();
  const { host, port } = items[0].endpoints.find(({ listener }: { listener: string }) => listener === 'kafka');
  standby = await standbyNode('main', `${host}:${port}`);
});
test.afterAll(() => standby.end());

test('an operator pauses a link, resumes it and promotes its copies', async ({ page, request }) => {
  const topic = `invoices-${Date.now().toString(36)}`;
  const api = `${standby.origin}/api/v1`;
  await createTopic(request, topic);
  await page.goto(`${standby.origin}/console/links`);
  await expect(page.getByText('No links')).toBeVisible();
  await expect(await request.post(`${api}/links`, { data: { name: 'main', topics: [topic] } })).toBeOK();
  const cells = page.getByRole('row', { name: topic }).getByRole('cell');
  await expect(cells).toContainText([topic, 'following', '3', /^0$/]);

  await page.getByRole('button', { name: 'Pause' }).click();
  await page.getByRole('button', { name: 'Promote' }).click();
  await expect(page.getByRole('dialog')).toContainText('The link is paused.');
  await page.screenshot({ path: `${screens}/links.png` });
  expect(await violations(page)).toEqual([]);
  await page.getByRole('button', { name: 'Cancel' }).click();
  await produce(request, topic, [{ value: 'paid' }]);

  await page.getByRole('button', { name: 'Resume' }).click();
  await expect
    .poll(async () => (await request.get(`${api}/topics/${topic}/records?from=earliest`)).text())
    .toContain('paid');
  await page.getByRole('button', { name: 'Promote' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Promote', exact: true }).click();
  await expect(cells).toContainText([topic, 'promoted']);
  await expect(
    await request.post(`${api}/topics/${topic}/records`, { data: { records: [{ value: 'own' }] } }),
  ).toBeOK();
});

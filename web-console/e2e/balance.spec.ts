import { resolve } from 'node:path';
import { expect, type Page, test } from '@playwright/test';
import { open, produce, url, violations, whole } from './console';

const screens = resolve(import.meta.dirname, '../target/e2e/screens');
const api = () => `${url()}/api/v1`;

test.beforeAll(({ request }) => whole(request));
test.use({ viewport: { width: 1280, height: 1400 } });

async function look(page: Page, name: string) {
  await page.screenshot({ path: `${screens}/${name}.png` });
  expect(await violations(page)).toEqual([]);
}

test('an operator cancels a move, releases pins and applies the proposal', async ({ page, request }) => {
  const topic = `uneven-${Date.now().toString(36)}`;
  const post = async (path: string, data: object) => expect(await request.post(api() + path, { data })).toBeOK();
  const rows = (name: string) => page.getByRole('region', { name }).getByRole('row', { name: topic });
  await post('/topics', { name: topic, assignment: [0, 1, 2].map((partition) => ({ partition, replicas: [1] })) });
  for (let batch = 0; batch < 4; batch++) {
    await produce(request, topic, [{ partition: 0, value: 'x'.repeat(900_000) }]);
  }
  await open(page, '/nodes');
  const propose = page.getByRole('button', { name: 'Propose only' });
  await propose.click();
  await expect(propose).toHaveAttribute('aria-pressed', 'true');

  await post('/reassignments', { moves: [{ topic, partition: 0, replicas: [2] }], throttleBytesPerSecond: 1_000 });
  await expect(rows('Running moves')).toBeVisible();
  await look(page, 'moves-running');
  await rows('Running moves').getByRole('button', { name: 'Cancel and pin' }).click();
  await expect(rows('Running moves')).toHaveCount(0);
  await post('/reassignments', { moves: [{ topic, partition: 0, replicas: [1] }], throttleBytesPerSecond: 0 });

  await rows('Pinned topics').getByRole('button', { name: 'Release' }).click();
  await expect(rows('Proposed moves')).toHaveCount(2);
  await rows('Proposed moves').first().getByRole('button', { name: 'Pin' }).click();
  await expect(rows('Pinned topics')).toBeVisible();
  await look(page, 'moves-proposed');
  await page.getByRole('button', { name: 'Balance now…' }).click();
  await expect(page.getByRole('dialog').getByRole('row', { name: topic })).toHaveCount(2);
  await page.getByRole('button', { name: 'Start moves' }).click();
  await expect(rows('Proposed moves')).toHaveCount(0);
  await expect(await request.delete(`${api()}/topics/${topic}`)).toBeOK();
  await expect(await request.put(`${api()}/balance`, { data: { mode: 'default' } })).toBeOK();
});

test('a node that cannot use the store is named with the cause', async ({ page }) => {
  // The cluster of these tests has no store.
  const nodes = [
    { node: 1, state: 'ready', pendingBytes: 0 },
    { node: 2, state: 'failing', problem: 'Access denied', pendingBytes: 5_000_000 },
  ];
  await page.route('**/api/v1/tier', (route) =>
    route.fulfill({ json: { url: 's3://history/jofka', remoteBytes: 9e10, nodes, waitingTopics: ['clicks'] } }),
  );
  await open(page, '/nodes');
  await expect(page.getByRole('region', { name: 'Tiered storage' })).toContainText(
    /Node 2Failing.*to uploadAccess denied.*Not tiered: clicks/,
  );
  await look(page, 'store-failing');
});

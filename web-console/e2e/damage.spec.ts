import { closeSync, openSync, writeSync } from 'node:fs';
import { resolve } from 'node:path';
import { type APIRequestContext, expect, type Page, test } from '@playwright/test';
import { createTopic, nodeUrls, open, produce, url, violations, whole } from './console';

const screens = resolve(import.meta.dirname, '../target/e2e/screens');

test.beforeAll(({ request }) => whole(request));

/** Creates a topic with one partition and three batches of two records. */
async function filled(request: APIRequestContext, name: string) {
  const topic = `${name}-${Date.now().toString(36)}`;
  await createTopic(request, topic, 1);
  for (const batch of ['first', 'second', 'third']) {
    await produce(request, topic, [{ value: `${batch} a` }, { value: `${batch} b` }]);
  }
  return topic;
}

async function look(page: Page, name: string) {
  await page.screenshot({ path: `${screens}/${name}.png` });
  expect(await violations(page)).toEqual([]);
}

test('the lab flips a bit, and the stopwatch and the events show its repair', async ({ page, request }) => {
  const topic = await filled(request, 'flipped');
  await open(page, '/live?node=2');
  await page.getByRole('button', { name: 'Flip a bit…' }).click();
  await look(page, 'flip-bit');
  await page.getByRole('button', { name: 'Flip a bit on node 2' }).click();

  const stopwatch = page.getByRole('article', { name: `a bit is flipped in partition 0 of ${topic} on node 2` });
  await expect(stopwatch.getByRole('listitem')).toContainText([/Started/, /Damage detected\+\d/, /Log repaired\+\d/]);
  const repaired = page
    .getByRole('log')
    .getByRole('listitem')
    .filter({ hasText: new RegExp(`repaired at offsets.*partition 0 of ${topic} on node 2`) });
  await expect(repaired).toBeVisible();
  await look(page, 'flip-bit-repaired');
  await repaired.getByRole('link').click();
  await expect(page.getByText('No damage found')).toBeVisible();
  await look(page, 'partition');
});

test('records that are damaged on all replicas are named, skipped and given up', async ({ page, request }) => {
  const topic = await filled(request, 'lost');
  const { id } = await (await request.get(`${url()}/api/v1/topics/${topic}`)).json();
  for (const [node, address] of await nodeUrls(request)) {
    const { logDirectories } = await (await request.get(`${address}/api/v1/nodes/${node}`)).json();
    const file = openSync(`${logDirectories[0].path}/${id}-0/${'0'.repeat(20)}.log`, 'r+');
    // among the records of the first batch
    writeSync(file, 'damage', 65);
    closeSync(file);
  }
  await open(page, `/topics/${topic}/partitions`);
  await page.getByRole('link', { name: 'Partition 0' }).click();
  await page.getByRole('button', { name: 'Check now' }).click();
  await expect(page.getByRole('row', { name: /Lost Offsets 0 to 1 0{20}\.log/ })).toHaveCount(3);
  await look(page, 'partition-lost');

  for (const place of ['', '?from=earliest', '?from=0&partition=0']) {
    await open(page, `/topics/${topic}/messages${place}`);
    await expect(page.getByRole('alert')).toContainText(
      'The log is damaged at offsets 0 to 1, and no replica has a copy.',
    );
  }
  await look(page, 'messages-lost');
  await page.getByRole('link', { name: 'Continue at offset 2' }).click();
  await expect(page.getByText('second a')).toBeVisible();
  await page.goBack();
  await page.getByRole('link', { name: 'Show the partition' }).click();

  await page.getByRole('button', { name: 'Accept loss…' }).click();
  const dialog = page.getByRole('dialog');
  const accept = dialog.getByRole('button', { name: 'Accept loss' });
  await expect(dialog.getByText('Damaged offsets: 0 to 1')).toBeVisible();
  await expect(accept).toBeDisabled();
  await dialog.getByLabel(`Type ${topic} to confirm`).fill(topic);
  await look(page, 'accept-loss');
  await accept.click();
  await expect(page.getByText('Offsets given up: 0 to 1.')).toBeVisible();
  await expect(page.getByText('No damage found')).toBeVisible({ timeout: 60_000 });
});

test('records that are being repaired appear by themselves afterwards', async ({ page, request }) => {
  const topic = await filled(request, 'repairing');
  // A real repair is too quick to be seen reliably.
  const problem = {
    title: 'Records are being repaired',
    detail: 'The log is damaged at offset 0.',
    code: 'RECORDS_DAMAGED',
    retriable: true,
  };
  await page.route('**/records?*', (route) =>
    route.fulfill({ json: { records: [], cursor: 'c', atEnd: false, unavailable: [{ partition: 0, problem }] } }),
  );
  await open(page, `/topics/${topic}/messages`);
  await expect(page.getByRole('alert')).toContainText('Partition 0: Records are being repaired');
  await page.unrouteAll();
  await expect(page.getByText('first a')).toBeVisible();
  await expect(page.getByRole('alert')).toHaveCount(0);
});

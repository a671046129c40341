import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { type APIRequestContext, expect, type Page, test } from '@playwright/test';
import { open, produce, url, violations, whole } from './console';

const screens = resolve(import.meta.dirname, '../target/e2e/screens');
const unique = (name: string) => `${name}-${Date.now().toString(36)}`;
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

const fields = [
  { name: 'id', type: 'long' },
  { name: 'total', type: { type: 'bytes', logicalType: 'decimal', precision: 22, scale: 2 } },
];
const order = (...more: object[]) =>
  JSON.stringify({ type: 'record', name: 'Order', fields: [...fields, ...more] }, null, 2);

test.use({ actionTimeout: 20_000 });
test.beforeAll(({ request }) => whole(request));

async function look(page: Page, name: string) {
  await page.screenshot({ path: `${screens}/${name}.png` });
  expect(await violations(page)).toEqual([]);
}

async function typedTopic(request: APIRequestContext) {
  const name = unique('typed');
  await expect(await request.post(`${url()}/subjects/${name}-value/versions`, { data: { schema: order() } })).toBeOK();
  await expect(
    await request.post(`${url()}/api/v1/topics`, {
      data: { name, partitions: 1, configs: { 'schema.value': 'full', 'retention.ms': -1 } },
    }),
  ).toBeOK();
  return name;
}

test('register a schema, correct a refused change, compare the versions and delete one', async ({ page }) => {
  const subject = unique('shop/order');
  const editor = page.getByRole('textbox', { name: 'Schema' });
  await open(page, '/schemas');
  await button(page, 'Register schema').click();
  await page.getByLabel('Subject', { exact: true }).fill(subject);
  await editor.fill('{\n"type": "record"\n"name": "Order"}');
  await expect(page.getByText('Line 3: Expected a comma.')).toBeVisible();
  await expect(page.locator('.cm-lintRange-error')).toHaveText('"name"');
  await editor.fill(order());
  await button(page, 'Register').click();

  await button(page, 'New version').click();
  await editor.fill(order({ name: 'currency', type: 'string' }));
  await button(page, 'Register').click();
  await expect(page.getByRole('alert')).toContainText(/Not compatible.*currency/);
  await look(page, 'schema-refused');
  await editor.fill(order({ name: 'currency', type: 'string', default: 'EUR' }));
  await button(page, 'Register').click();
  await expect(page.getByText('2 versions')).toBeVisible();
  await page.reload();
  await expect(page.getByRole('insertion')).toContainText(['"name": "currency"', '"default": "EUR"']);
  await look(page, 'schema-diff');

  await open(page, `/schemas/${encodeURIComponent(subject)}?version=latest`);
  await button(page, 'Compatibility: BACKWARD (global)').click();
  await page.getByRole('radio', { name: /^NONE/ }).check();
  await button(page, 'Save').click();
  await expect(button(page, 'Compatibility: NONE')).toBeVisible();
  for (const how of ['', ' permanently']) {
    await button(page, `Delete version${how}…`).click();
    await page.getByLabel(`Type ${subject} to confirm`).fill(subject);
    await button(page, `Delete${how}`).click();
  }
  await expect(page.getByRole('option')).toHaveText(['Version 1']);
});

test('produce, resend, load, save and look up typed records without losing a digit', async ({ page, request }) => {
  const topic = await typedTopic(request);
  const exact = '{"id":9007199254740993,"total":12345678901234567890.10}';
  const shown = '{"id":"9007199254740993","total":"12345678901234567890.10"}';
  const value = page.getByLabel('Value', { exact: true });
  const load = async (name: string, buffer: Buffer) => {
    await button(page, 'Load file').click();
    await page.getByLabel('File', { exact: true }).setInputFiles({ name, mimeType: 'text/csv', buffer });
    await page.getByRole('button', { name: /^Load \d/ }).click();
    await expect(page.getByText(/Stored (\d) of \1 record/)).toBeVisible();
    await page.keyboard.press('Escape');
  };
  await open(page, `/topics/${topic}/messages?produce=yes`);
  await expect(value).toContainText(/"total": /);
  await page.getByLabel('Key', { exact: true }).fill('o-1');
  await value.fill('{"id":1,"total":true}');
  await button(page, 'Produce').click();
  await expect(value).toHaveAccessibleDescription(/\/total: /);
  await value.fill(exact);
  await button(page, 'Produce').click();
  await button(page, 'partition 0, offset 0').click();
  await button(page, 'Edit and resend…').click();
  await expect(value).toContainText(/"id": "9007199254740993"/);
  await button(page, 'Produce').dblclick();
  await button(page, 'partition 0, offset 1').click();
  await expect(page.getByRole('heading', { name: 'Partition 0, offset 1' })).toBeVisible();
  await page.keyboard.press('Escape');

  await load('orders.csv', Buffer.from('id,total\r\n2,0.50\r\n'));
  await button(page, 'Save file').click();
  await page.getByRole('combobox', { name: 'Format' }).selectOption('csv-dump');
  const download = page.waitForEvent('download');
  await button(page, 'Save').click();
  const dump = readFileSync(await (await download).path());
  await page.keyboard.press('Escape');
  await load('dump.csv', dump);
  await expect(page.getByRole('cell', { name: shown })).toHaveCount(4);
  await expect(page.getByRole('cell', { name: '{"id":2,"total":0.50}' })).toHaveCount(2);

  await button(page, 'Look up key').click();
  await page.getByLabel('Key', { exact: true }).fill('o-1');
  await button(page, 'Look up').click();
  await expect(page.getByRole('heading', { name: 'Partition 0, offset 4' })).toBeVisible();
  await expect(page.getByRole('region', { name: 'value' })).toContainText('"id": "9007199254740993"');
  await page.getByRole('link', { name: /^id \d+$/ }).click();
  await expect(page.getByRole('link', { name: `${topic}-value, version 1` })).toBeVisible();
});

test('stop and continue a search, and see why an expression fails', async ({ page, request }) => {
  const topic = await typedTopic(request);
  await produce(
    request,
    topic,
    Array.from({ length: 100 }, (_, id) => ({ value: { id, total: id }, timestampMs: Date.UTC(2020, 0, 1, 0, id) })),
  );
  const where = page.getByRole('searchbox', { name: 'Where' });
  // A real search of this size is too quick to be stopped, so pages are made small and the second one gets no response.
  let pages = 0;
  await page.route('**/records?*', (route) =>
    ++pages === 2
      ? undefined
      : route.continue({ url: route.request().url().replace('maxRecords=200', 'maxRecords=4') }),
  );
  await open(page, `/topics/${topic}/messages?where=value.total>=90`);
  await expect(page.getByRole('progressbar')).toBeVisible();
  await button(page, 'Stop').click();
  await expect(page.getByText('Search incomplete')).toBeVisible();
  await look(page, 'search-stopped');
  const time = page.getByRole('cell', { name: '2020-01-01 01:39:00' });
  expect(await time.evaluate((cell) => cell.scrollWidth - cell.clientWidth), 'hidden pixels').toBe(0);
  expect(pages).toBe(2);
  await button(page, 'Continue').click();
  await expect(page.getByText('10 records, no older records')).toBeVisible();

  await where.fill('value.totl > 1');
  await where.press('Enter');
  await expect(page.getByText('The filter failed on 100 records')).toBeVisible();
  await where.fill('value.total >');
  await where.press('Enter');
  await expect(page.getByRole('alert')).toContainText('column');

  for (const partition of ['', '0']) {
    await open(
      page,
      `/topics/${topic}/messages?partition=${partition}&since=2020-01-01T00:10:00Z&until=2020-01-01T00:15:00Z`,
    );
    await expect(page.getByText('6 records, end of time range')).toBeVisible();
    await expect(page.getByRole('button', { name: /^Record/ })).toContainText(['15', '14', '13', '12', '11', '10']);
  }
});

test('a filter on a renamed field reads old records as the newest version', async ({ page, request }) => {
  const topic = await typedTopic(request);
  await produce(request, topic, [{ value: { id: 7, total: 1 } }]);
  const schema = order().replace('"name": "id"', '"name": "number", "aliases": ["id"]');
  await expect(await request.post(`${url()}/subjects/${topic}-value/versions`, { data: { schema } })).toBeOK();
  await open(page, `/topics/${topic}/messages?where=value.number==7`);
  await expect(page.getByText('1 record not searched')).toBeVisible();
  await page.getByRole('link', { name: 'Read all records as version 2' }).click();
  await expect(page.getByText('Search complete')).toBeVisible();
  await expect(page.getByRole('cell', { name: /^version 2.*"number":7/ })).toBeVisible();
});

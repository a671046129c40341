import { readFileSync, statSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { createTopic, nodeUrls, open, openTransaction, produce, runApplication, url, whole } from './console';

const unique = (name: string) => `${name}-${Date.now().toString(36)}`;

test.beforeAll(({ request }) => whole(request));

test('create a topic, produce a record, follow the live tail and read the records', async ({ page, request }) => {
  const topic = unique('orders');
  await open(page, '/topics');
  await page.getByRole('button', { name: 'Create topic' }).first().click();
  await page.getByLabel('Name', { exact: true }).fill(topic);
  await expect(page.getByRole('region', { name: 'command' })).toContainText(`"name":"${topic}"`);
  await page.getByRole('button', { name: 'Create', exact: true }).click();
  await expect(page.getByRole('heading', { name: topic })).toBeVisible();

  await page.getByRole('link', { name: 'Produce' }).click();
  await page.getByLabel('Key', { exact: true }).fill('o-1');
  await page.getByLabel('Value', { exact: true }).fill('{"id":9007199254740993,"total":12.50}');
  await page.getByRole('button', { name: 'Produce', exact: true }).click();
  await page.getByRole('button', { name: /partition \d, offset 0/ }).click();
  // JSON.parse would return ...992 and 12.5.
  await expect(page.getByRole('region', { name: 'value' })).toContainText('"id": 9007199254740993,');
  await expect(page.getByRole('region', { name: 'value' })).toContainText('"total": 12.50');
  await page.keyboard.press('Escape');

  await page.getByLabel('Start position').selectOption('Live');
  await expect(page.getByText('Following')).toBeVisible();
  await produce(
    request,
    topic,
    Array.from({ length: 50 }, (_, at) => ({ key: `k${at}`, value: `tail ${at}` })),
  );
  await expect(page.getByText('50 received')).toBeVisible();
  await page.getByRole('button', { name: 'Pause' }).click();
  await produce(request, topic, [{ value: 'while paused' }]);
  await expect(page.getByText('1 new')).toBeVisible();
  await expect(page.getByText('while paused')).toBeHidden();

  await page.getByLabel('Start position').selectOption('Oldest');
  await page.getByRole('searchbox', { name: 'Contains' }).fill('tail 4');
  await page.keyboard.press('Enter');
  await expect(page.getByText('11 records, end of log')).toBeVisible();
});

test('load the CSV of a spreadsheet, and save the topic without formulas', async ({ page, request }) => {
  const topic = unique('sheet');
  await request.post(`${url()}/api/v1/topics`, { data: { name: topic, replicationFactor: 1 } });
  await open(page, `/topics/${topic}/messages`);
  await expect(page.getByText('One replica')).toBeVisible();
  await page.getByRole('button', { name: 'Load file' }).click();
  const buffer = Buffer.from('Orders;\r\nid;note\r\n=1+1;"two\nlines"\r\n18;Müller\r\n', 'latin1');
  await page.getByLabel('File', { exact: true }).setInputFiles({ name: 'orders.csv', mimeType: 'text/csv', buffer });
  await expect(page.getByRole('alert')).toContainText('not UTF-8');
  await page.getByRole('combobox', { name: 'Encoding' }).selectOption('windows-1252');
  await page.getByRole('combobox', { name: 'Key', exact: true }).selectOption('id');
  await page.getByRole('button', { name: 'Load 2 records' }).click();
  await expect(page.getByText('Stored 2 of 2 records')).toBeVisible();
  await page.screenshot({ path: 'target/load.png' });
  await page.keyboard.press('Escape');

  await page.getByRole('button', { name: 'Save file' }).click();
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save', exact: true }).click();
  const saved = readFileSync(await (await download).path(), 'utf8');
  expect(saved).toContain(`,"'=1+1",`);
  expect(saved).toContain(',18,18,"Müller","{""id"":""18"",""note"":""Müller""}",,');
  // With one replica, it would stay offline when a later test kills its node.
  await expect(await request.delete(`${url()}/api/v1/topics/${topic}`)).toBeOK();
});

test('the live tail continues after a node that was starting rejected it', async ({ page, request }) => {
  const topic = unique('restart');
  await createTopic(request, topic);
  let streams = 0;
  await page.route(/\/records\?/, (route) => {
    const rejected = route.request().resourceType() === 'eventsource' && ++streams === 1;
    return rejected ? route.fulfill({ status: 503, headers: { 'Retry-After': '1' } }) : route.continue();
  });
  await open(page, `/topics/${topic}/messages`);
  await page.getByLabel('Start position').selectOption('Live');
  await expect(page.getByText('Following')).toBeVisible();
  expect(streams).toBeGreaterThan(1);
  await produce(request, topic, [{ value: 'after the start' }]);
  await expect(page.getByText('after the start')).toBeVisible();
});

test('preview and reset the offsets of a group', async ({ page, request }) => {
  const topic = unique('clicks');
  const group = unique('billing');
  await createTopic(request, topic, 2);
  await produce(
    request,
    topic,
    Array.from({ length: 20 }, (_, at) => ({ partition: at % 2, value: `${at}` })),
  );
  const member = `${url()}/api/v1/groups/${group}/members/one`;
  let { cursor } = await (await request.put(member, { data: { topics: [topic] } })).json();
  for (let poll = 0; poll < 2; poll++) {
    ({ cursor } = await (await request.post(`${member}/poll`, { data: { cursor, waitMs: 200 } })).json());
  }

  await open(page, `/groups/${group}`);
  await expect(page.getByRole('list', { name: `Partitions of ${topic}` }).getByText('A')).toHaveCount(2);
  await request.delete(member);
  await expect(page.getByText('No members', { exact: true })).toBeVisible();
  await page.getByRole('button', { name: 'Reset offsets…' }).click();
  await expect(page.getByText('20 records will be read again.')).toBeVisible();
  const lag = page.getByRole('region', { name: 'Consumer lag' }).locator('header strong');
  await expect(lag).toHaveText('0');
  await page.getByRole('button', { name: 'Reset', exact: true }).click();
  await expect(lag).toHaveText('20');
});

test('find and abort the transaction that readers wait for', async ({ page, request }) => {
  const topic = unique('invoices');
  const id = unique('billing');
  await createTopic(request, topic);
  await openTransaction(request, id, topic);
  await open(page, `/topics/${topic}/partitions`);
  await page.getByRole('status').getByRole('link', { name: id }).click({ timeout: 30_000 });
  await expect(page.getByText('Open', { exact: true })).toBeVisible();
  await page.getByRole('button', { name: 'Abort…' }).click();
  await expect(page.getByText('Its records in 1 partition disappear.')).toBeVisible();
  await page.getByLabel(`Type ${id} to confirm`).fill(id);
  await page.getByRole('button', { name: 'Abort transaction' }).click();
  await expect(page.getByText('Aborted', { exact: true })).toBeVisible();
});

test('a URL restores the view, also in another browser', async ({ page, browser, request }) => {
  const topic = unique('deep');
  await createTopic(request, topic, 1);
  await produce(request, topic, [
    { key: 'a', value: 'first' },
    { key: 'b', value: 'second' },
  ]);
  await open(page, `/topics/${topic}/messages`);
  await page.getByRole('button', { name: 'More filters' }).click();
  await page.getByLabel('Key equals').fill('b');
  await page.keyboard.press('Enter');
  // The unfiltered list has this record too, and a click on it is lost while the result replaces it.
  await expect(page.getByRole('button', { name: /^Record/ })).toHaveCount(1);
  await page.getByRole('button', { name: 'Record 0: 1' }).click();
  const value = page.getByRole('region', { name: 'value' });
  await expect(value).toHaveText('second');
  await page.reload();
  await expect(value).toHaveText('second');

  const other = await (await browser.newContext()).newPage();
  await other.goto(page.url());
  await expect(other.getByRole('region', { name: 'value' })).toHaveText('second');
  await other.keyboard.press('Escape');
  await expect(other.getByRole('button', { name: /^Record/ })).toHaveCount(1);
  await other.close();
});

test('a browser connected to another node shows the changes', async ({ page, browser, request }) => {
  const topic = unique('shared');
  const [, second = ''] = (await nodeUrls(request)).values();
  const other = await (await browser.newContext()).newPage();
  await other.goto(`${process.env.CONSOLE_URL ?? second}/console/topics?q=${topic}`);
  await expect(other.getByText(`No topics match “${topic}”`)).toBeVisible();
  await open(page, `/topics?create=yes`);
  await page.getByLabel('Name', { exact: true }).fill(topic);
  await page.getByRole('button', { name: 'Create', exact: true }).click();
  await other.getByRole('link', { name: topic }).click();
  await other.getByLabel('Start position').selectOption('Live');
  await expect(other.getByText('Following')).toBeVisible();

  await page.getByRole('link', { name: 'Produce' }).click();
  await page.getByLabel('Value', { exact: true }).fill('seen elsewhere');
  await page.getByRole('button', { name: 'Produce', exact: true }).click();
  await expect(other.getByText('seen elsewhere')).toBeVisible();
  await other.context().close();
});

test('keyboard shortcuts reach screens, filters and topics', async ({ page, request }) => {
  const topic = unique('keys');
  await createTopic(request, topic, 1);
  await open(page, '/nodes');
  await expect(page.getByRole('heading', { name: 'Nodes' })).toBeVisible();
  await page.keyboard.press('g');
  await page.keyboard.press('t');
  await expect(page.getByRole('heading', { name: 'Topics' })).toBeVisible();
  await page.keyboard.press('/');
  await page.keyboard.type(topic);
  await expect(page.getByRole('link', { name: topic })).toBeVisible();
  await page.keyboard.press('Control+k');
  await page.keyboard.type(topic);
  await expect(page.getByRole('option', { name: topic })).toBeVisible();
  await page.keyboard.press('Enter');
  await expect(page.getByRole('heading', { name: topic })).toBeVisible();
});

test('a record of 10 MB does not block the page and can be downloaded', async ({ page, request }) => {
  const topic = unique('large');
  const size = 10_000_000;
  const data = { name: topic, partitions: 1, replicationFactor: 3, configs: { 'max.message.bytes': 2 * size } };
  expect((await request.post(`${url()}/api/v1/topics`, { data })).status()).toBe(201);
  await produce(request, topic, [{ key: 'large', value: 'x'.repeat(size) }]);
  await open(page, `/topics/${topic}/messages`);
  await page.getByRole('button', { name: 'Record 0: 0' }).click();
  const save = page.getByRole('button', { name: /^Download all 10/ });
  await expect(save).toBeVisible();
  const longest = await page.evaluate(async () => {
    const frames: number[] = [];
    for (let frame = 0, last = performance.now(); frame < 30; frame++) {
      const now = await new Promise<number>(requestAnimationFrame);
      frames.push(now - last);
      last = now;
    }
    return Math.max(...frames);
  });
  expect(longest).toBeLessThan(300);
  const download = page.waitForEvent('download');
  await save.click();
  expect(statSync(await (await download).path()).size).toBe(size);
});

test('replay the past and share a moment by URL', async ({ page }) => {
  await open(page, '/live');
  await expect(page.locator('.tiles').getByText('3 of 3')).toBeVisible();
  // A replay needs at least two samples.
  await expect(async () => {
    await page.getByRole('slider', { name: 'Time', exact: true }).press('Home');
    await expect(page.getByText('replay', { exact: true })).toBeVisible({ timeout: 500 });
  }).toPass();
  const moment = new URL(page.url()).searchParams.get('at');
  await page.reload();
  await expect(page.getByText('replay', { exact: true })).toBeVisible();
  expect(new URL(page.url()).searchParams.get('at')).toBe(moment);
  await page.getByRole('button', { name: '0.25×' }).click();
  await expect(page.getByRole('button', { name: 'Pause', exact: true })).toBeVisible();
  await page.getByRole('button', { name: 'Back to live' }).click();
  await expect(page.getByText('live', { exact: true }).first()).toBeVisible();
});

test('watch a stream-processing application, and look up a row by keyboard', async ({ page }) => {
  const application = unique('word-count');
  const stop = runApplication(application);
  await open(page, '/streams');
  await page.getByRole('link', { name: application }).click();
  await expect(page.getByRole('group', { name: 'Topology' }).getByText('120/s').first()).toBeVisible();
  await expect(page.getByText('Restoring 40 %')).toBeVisible();
  await expect(page.getByRole('link', { name: '3 errors' })).toHaveAttribute(
    'href',
    new RegExp(`/topics/${application}.errors/messages$`),
  );
  await expect(page.getByRole('cell', { name: '1203' })).toBeVisible();

  await page.keyboard.press('/');
  await page.keyboard.type('nobody');
  await page.keyboard.press('Enter');
  await expect(page.getByText('No row for “nobody”')).toBeVisible();
  await expect(page.getByRole('searchbox', { name: 'Key in count' })).toBeFocused();
  await stop();
  // the page and its rows are polled separately, and each reports the error
  await expect(page.getByText(/No member of a stream-processing application/).first()).toBeVisible();
});

import { type APIRequestContext, expect, type Page, test } from '@playwright/test';
import { open, openTransaction, produce, url, violations } from './console';
import { createShop, deleteShop, int64, shop } from './realistic';

test.use({ viewport: { width: 1440, height: 900 }, timezoneId: 'Asia/Kolkata' });
test.beforeAll(({ request }) => createShop(request));
test.afterAll(({ request }) => deleteShop(request));

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const get = async (request: APIRequestContext, path: string) => (await request.get(`${url()}/api/v1/${path}`)).json();

test('the home page leads to every dead job, and to why a group is behind', async ({ page }) => {
  await open(page, '/');
  const attention = page.getByRole('region', { name: 'Needs attention' });
  await expect(attention.getByText('Checking…')).toBeHidden();
  await attention.getByRole('link', { name: `Queue ${shop.queue} has 120 dead jobs` }).click();
  await button(page, 'Next page').click();
  await expect(page.getByRole('link', { name: `${shop.mails}:0:50` })).toBeVisible();
  await button(page, 'Next page').click();
  await expect(page.getByRole('link', { name: `${shop.mails}:0:119` })).toBeVisible();
  await page.goBack();
  await attention.getByRole('link', { name: new RegExp(`Group ${shop.group} is 1.d 23.h behind`) }).click();
  await expect(page.getByText('The group has no members')).toBeVisible();
});

test('rewind one partition by an hour', async ({ page, request }) => {
  await expect(
    await request.patch(`${url()}/api/v1/groups/${shop.group}/offsets`, { data: { to: 'latest' } }),
  ).toBeOK();
  await open(page, `/groups/${shop.group}?reset=yes`);
  await page.getByRole('combobox', { name: 'Reset to' }).selectOption('A time ago');
  await page.getByRole('combobox', { name: 'Partitions' }).selectOption('Partition 1');
  await expect(page.getByText('1 record will be read again.')).toBeVisible();
  await expect(button(page, 'Reset')).toBeInViewport({ ratio: 1 });
  const reset = page.waitForRequest(`**/groups/${shop.group}/offsets`);
  await button(page, 'Reset').click();
  expect((await reset).postDataJSON().allowSkip).toBeUndefined();
  await expect(page.getByRole('dialog')).toBeHidden();
  expect(
    (await get(request, `groups/${shop.group}/offsets`)).items.map(({ offset }: { offset: number }) => offset),
  ).toEqual([48, 47]);
});

test('long names can be told apart, and several words filter them', async ({ page }) => {
  await page.setViewportSize({ width: 1000, height: 900 });
  await open(page, '/topics?q=dlq+fraud+audit');
  const names = page.getByRole('link', { name: /dlq$/ });
  await expect(names).toHaveCount(3);
  const hiddenPixels = await names
    .first()
    .evaluate(
      (link) =>
        (link.querySelector('span > :last-child')?.getBoundingClientRect().right ?? Infinity) -
        (link.parentElement?.getBoundingClientRect().right ?? 0),
    );
  expect(hiddenPixels).toBeLessThanOrEqual(1);
  await open(page, '/topics?q=outgoing-mails');
  await expect(page.getByRole('link', { name: '1 queue' })).toBeVisible();
});

test('the records have most of the page, and dead letters show their error', async ({ page }) => {
  await open(page, `/topics/${shop.deadLetters}/messages`);
  const rows = page.getByRole('row', { name: /failed-/ });
  await expect(rows.first()).toContainText('total must be positive');
  await expect(page.getByText('Retention 7 days')).toBeVisible();
  expect((await rows.first().boundingBox())?.y).toBeLessThan(260);
  await page.setViewportSize({ width: 390, height: 844 });
  await expect(rows.nth(7)).toBeInViewport({ ratio: 1 });
});

test('binary keys and values are told apart, and their decoder is remembered', async ({ page, request }) => {
  await open(page, `/topics/${shop.counters}/messages`);
  await expect(page.getByRole('cell', { name: '0x0000000000000007' })).toBeVisible();
  await button(page, 'View').click();
  await page.getByLabel('Decoder of keys').selectOption('Int64');
  await page.getByLabel('Decoder of values').selectOption('Int64');
  await page.reload();
  await expect(page.getByRole('row', { name: / 12345 12345000 / })).toBeVisible();
  await expect(page.getByRole('row', { name: / 8 null / })).toBeVisible();
  await page.getByRole('searchbox', { name: 'Contains' }).fill('12345');
  await page.keyboard.press('Enter');
  await button(page, 'Find the key 12345').click();
  await expect(page.getByText('1 record, no older records')).toBeVisible();
  await open(page, `/topics/${shop.counters}/messages?key=200`);
  await expect(page.getByRole('row', { name: / 200 200000 / })).toBeVisible();
  await page.getByRole('link', { name: 'Produce' }).click();
  await page.getByLabel('Key', { exact: true }).fill('9007199254740993');
  await page.getByLabel('Value', { exact: true }).fill('-5');
  await page.getByRole('dialog').getByRole('combobox', { name: 'Partition' }).selectOption('Partition 0');
  await page.getByLabel('Headers').fill('{"source":"web"}');
  await button(page, 'Produce').click();
  await expect(page.getByText('Acknowledged')).toBeVisible();
  const [stored] = (await get(request, `topics/${shop.counters}/partitions/0/records?offset=-1&format=base64`)).records;
  expect(stored).toMatchObject({
    keyBase64: int64(9_007_199_254_740_993n),
    valueBase64: int64(-5n),
    headers: [{ name: 'source', value: 'web' }],
  });
});

test('find orders, show their fields as columns, and step through them', async ({ page }) => {
  await open(page, `/topics/${shop.orders}/messages?text=k%C3%B6ln`);
  await expect(page.getByText('24 records, no older records')).toBeVisible();
  const match = page.locator('.records mark').first();
  await expect(match).toHaveText('Köln');
  await expect(match).toBeInViewport({ ratio: 1 });
  await button(page, 'Columns').click();
  await page.getByLabel('data.payload.customer.city').check();
  await page.getByLabel('data.payload.orderId').check();
  await button(page, 'Done').click();
  await page
    .getByRole('row', { name: /o-93 Köln 90071992547410103/ })
    .getByRole('button')
    .click();
  const value = page.getByRole('region', { name: 'value' });
  await expect(value).toContainText('"id": "e-93"');
  await page.keyboard.press('j');
  await expect(value).toContainText('"id": "e-89"');
  await value.getByRole('button', { name: 'data' }).click();
  await expect(value).not.toContainText('Köln');
  expect(await violations(page)).toEqual([]);

  const time = page.getByRole('table').locator('time').first();
  const inUtc = Date.parse(`${(await time.getAttribute('title'))?.replace(' UTC', 'Z')}`);
  await button(page, 'View').click();
  await page.getByLabel('Time zone').selectOption('Local time');
  await expect(time).toHaveAttribute(
    'title',
    `${new Date(inUtc + 5.5 * 3_600_000).toISOString().slice(0, 23).replace('T', ' ')} local`,
  );
  const handle = page.getByRole('separator', { name: 'Width of Time (local)' });
  await handle.press('ArrowRight');
  await expect(handle).toHaveAttribute('aria-valuenow', '180');
});

test('repair a dead letter, and replay the others once although a response is lost', async ({ page, request }) => {
  await open(page, `/topics/${shop.deadLetters}/messages?record=0:0`);
  await page.getByText('31 lines').click();
  await expect(page.getByText('Step29.apply')).toBeVisible();
  await button(page, 'Edit and resend…').click();
  await expect(page.getByRole('dialog').getByLabel('Topic', { exact: true })).toHaveValue(shop.orders);
  await page.getByLabel('Value', { exact: true }).fill('{"orderId":9007199254740993,"total":0.10}');
  await page.getByLabel('Keep header kafka_dlt-exception-stacktrace').uncheck();
  await button(page, 'Produce').click();
  await expect(page.getByText('Acknowledged')).toBeVisible();
  const repaired = await get(request, `topics/${shop.orders}/records/latest?key=failed-0&format=text`);
  expect(repaired.value).toBe('{"orderId":9007199254740993,"total":0.10}');
  expect(repaired.headers.at(-1)).toEqual({ name: 'kafka_dlt-original-offset', valueBase64: int64(200n) });

  await open(page, `/topics/${shop.deadLetters}/messages`);
  await page.getByLabel('Select all listed records').check();
  await page.getByLabel('Select record 0:0').uncheck();
  await button(page, 'Send 11 selected to a topic…').click();
  await page.route('**/records/copy*', (route) => route.fetch().then(() => route.abort()), { times: 1 });
  await button(page, 'Send').click();
  await button(page, 'Continue').click();
  await expect(page.getByText('Sent 11 records')).toBeVisible();
  expect((await get(request, `topics/${shop.orders}/records?contains=failed-`)).records).toHaveLength(12);

  await open(page, `/topics/${shop.deadLetters}/messages?partition=0&from=3&text=failed-1`);
  await button(page, 'Send all to a topic…').click();
  await button(page, 'Count and check').click();
  await expect(page.getByText('Left out as sent before: 2 dead letters.')).toBeVisible();
  await page.getByLabel('Include dead letters that were sent before').check();
  await button(page, 'Count and check').click();
  await expect(page.getByText('Would send 2 records')).toBeVisible();
});

async function createTopic(request: APIRequestContext, name: string, configs = {}) {
  await expect(await request.post(`${url()}/api/v1/topics`, { data: { name, partitions: 1, configs } })).toBeOK();
}

test('typed keys and carriage returns stay, and dead letters are read by their schema id', async ({
  page,
  request,
}) => {
  await expect(
    await request.post(`${url()}/subjects/lab-results-key/versions`, { data: { schema: '"string"' } }),
  ).toBeOK();
  await createTopic(request, 'lab-results', { 'schema.key': 'full' });
  await createTopic(request, 'lab-results.dlq');
  await produce(request, 'lab-results', [{ key: '"q"', value: 'MSH|1\r\nOBX|2\r' }]);
  await open(page, '/topics/lab-results/messages?record=0:0');
  await button(page, 'Edit and resend…').click();
  await page.getByLabel('Value', { exact: true }).press('ControlOrMeta+End');
  await page.keyboard.type('NTE');
  await button(page, 'Produce').click();
  await expect(page.getByText('Acknowledged')).toBeVisible();
  expect((await get(request, 'topics/lab-results/records')).records[1]).toMatchObject({
    key: '"q"',
    value: 'MSH|1\r\nOBX|2\rNTE',
  });
  await expect(
    await request.post(`${url()}/api/v1/topics/lab-results/records/copy`, { data: { target: 'lab-results.dlq' } }),
  ).toBeOK();
  await open(page, '/topics/lab-results.dlq/messages');
  await expect(page.getByRole('cell', { name: '"q"', exact: true })).toHaveCount(2);
});

test('a shared dead-letter topic is replayed by origin, without a record that does not fit', async ({
  page,
  request,
}) => {
  await createTopic(request, 'shared.dlq');
  await createTopic(request, 'refunds', { 'max.message.bytes': 1_900 });
  const from = (origin: string, value = 'v') => ({ value, headers: [{ name: '__dlq.errors.topic', value: origin }] });
  await produce(request, 'shared.dlq', [
    from('payouts'),
    { value: 'v', headers: [{ name: 'kafka_dlt-original-topic', value: 'payouts' }] },
    from('refunds', 'x'.repeat(2_000)),
    ...Array.from({ length: 200 }, () => from('refunds')),
  ]);
  await open(page, '/topics/shared.dlq/messages');
  await button(page, 'Send all to a topic…').click();
  await button(page, 'Send').click();
  await button(page, 'Leave this record out').click();
  await button(page, 'Send').click();
  await expect(page.getByText('Sent 200 records', { exact: true })).toBeVisible();

  // no listed record is from this topic, and its dead letters name it in two ways
  await createTopic(request, 'payouts');
  await page.reload();
  await button(page, 'Send all to a topic…').click();
  await page.getByLabel('Target topic').fill('payouts');
  await page.route('**/records/copy*', (route) => route.fetch().then(() => route.abort()), { times: 1 });
  await button(page, 'Send').click();
  await button(page, 'Continue').focus();
  const question = page.waitForEvent('dialog').then(async (dialog) => {
    await dialog.dismiss();
    return dialog.message();
  });
  await page.keyboard.press('Escape');
  expect(await question).toContain('Not all records are sent');
  await button(page, 'Continue').click();
  await expect(page.getByText('Sent 2 records', { exact: true })).toBeVisible();
  await expect(page.getByText('Left out: 201 dead letters of other topics.')).toBeVisible();
});

test('a reset applies the time of its preview, and deleted records are named', async ({ page, request }) => {
  await createTopic(request, 'audits');
  await produce(request, 'audits', [{ value: 'lost' }, { value: 'kept' }]);
  const api = `${url()}/api/v1`;
  await expect(
    await request.patch(`${api}/groups/auditors/offsets`, { data: { to: 'earliest', topics: ['audits'] } }),
  ).toBeOK();
  await expect(
    await request.post(`${api}/topics/audits/partitions/0/truncate`, { data: { beforeOffset: 1 } }),
  ).toBeOK();
  await open(page, '/groups/auditors');
  await expect(page.getByText('The group has missed 1 record')).toBeVisible();
  await button(page, 'Reset offsets…').click();
  const preview = page.waitForRequest((sent) => /"to":"\d{4}-/.test(sent.postData() ?? ''));
  await page.getByRole('combobox', { name: 'Reset to' }).selectOption('A time ago');
  const planned = (await preview).postData();
  await page.getByLabel('Type auditors to confirm').fill('auditors');
  const reset = page.waitForResponse('**/groups/auditors/offsets');
  await button(page, 'Reset').click();
  expect((await reset).request().postData()).toBe(planned);
  expect((await reset).request().postDataJSON().allowSkip).toBe(true);
  await expect(
    await request.patch(`${api}/groups/auditors/offsets`, { data: { to: 'earliest', topics: [shop.orders] } }),
  ).toBeOK();
  await button(page, 'Delete offsets… of audits').click();
  await expect(page.getByText('1 committed offset will be deleted')).toBeVisible();
  await page.getByLabel('Type auditors to confirm').fill('auditors');
  await button(page, 'Delete offsets').click();
  await expect(page.getByRole('table', { name: 'Lag in audits' })).toBeHidden();
  await expect(page.getByRole('table', { name: `Lag in ${shop.orders}` })).toBeVisible();
  await expect(await request.delete(`${api}/groups/auditors`)).toBeOK();
});

test('a search is not complete while records wait for a transaction', async ({ page, request }) => {
  await createTopic(request, 'ledger');
  await openTransaction(request, 'ledger-writer', 'ledger');
  await produce(request, 'ledger', [{ value: 'late' }]);
  await open(page, '/topics/ledger/messages?text=late');
  await expect(page.getByText('The last 2 offsets of the topic cannot be read')).toBeVisible();
  await expect(page.getByText('Search incomplete')).toBeVisible();
  await expect(await request.post(`${url()}/api/v1/transactions/ledger-writer/abort`)).toBeOK();
});

test('a shorter retention and emptying say how many records go', async ({ page, request }) => {
  const { configs } = await get(request, `topics/${shop.orders}`);
  const rewind = (group: string, to: string) =>
    request.patch(`${url()}/api/v1/groups/${group}/offsets`, { data: { to, topics: [shop.orders], allowSkip: true } });
  await expect(await rewind(shop.group, 'earliest')).toBeOK();
  await expect(await rewind('recent-reader', 'latest')).toBeOK();
  await open(page, `/topics/${shop.orders}/configuration?q=retention`);
  await expect(page.getByRole('row', { name: /^retention\.ms.* 7 days/ })).toBeVisible();
  await button(page, 'Edit retention.ms').click();
  await page.getByLabel('Value', { exact: true }).fill('1');
  // The timestamps are up to two days old, but the records were just written.
  await expect(page.getByText('No stored record expires now.')).toBeVisible();
  await page.getByLabel('Value', { exact: true }).fill('0');
  await expect(page.getByText(/Up to (\d+) of \1 records will be deleted/)).toBeVisible();
  await expect(page.getByText(`Group ${shop.group} has not read`)).toBeVisible();
  await expect(page.getByText('Group recent-reader')).toBeHidden();
  await expect(await request.delete(`${url()}/api/v1/groups/recent-reader`)).toBeOK();
  await expect(button(page, 'Save')).toBeDisabled();
  await page.getByLabel('Value', { exact: true }).fill('3');
  await expect(page.getByText('From 7 days to 3 days. No stored record expires now.')).toBeVisible();
  await button(page, 'Save').click();
  await expect(page.getByRole('dialog')).toBeHidden();
  expect((await get(request, `topics/${shop.orders}`)).configs).toEqual({ ...configs, 'retention.ms': '259200000' });

  await open(page, `/topics/${shop.deadLetters}/settings`);
  await button(page, 'Empty topic…').click();
  await expect(page.getByText('12 records will be deleted')).toBeVisible();
  await page.getByLabel(`Type ${shop.deadLetters} to confirm`).fill(shop.deadLetters);
  await button(page, 'Empty topic').click();
  await expect(page.getByRole('dialog')).toBeHidden();
  expect((await get(request, `topics/${shop.deadLetters}/records`)).records).toEqual([]);
});

test('the form for a topic shows a default that was set for all nodes', async ({ page, request }) => {
  await open(page, '/nodes/1');
  await button(page, 'All nodes').click();
  await button(page, 'Edit log.retention.ms').click();
  await page.getByLabel('Value', { exact: true }).fill('90');
  await button(page, 'Save').click();
  await expect(page.getByRole('dialog')).toBeHidden();
  await open(page, '/topics?create=yes');
  await expect(page.getByRole('combobox', { name: 'Retention' }).locator(':checked')).toHaveText('Default: 90 days');
  await expect(
    await request.patch(`${url()}/api/v1/nodes/default/configs`, { data: { configs: { 'log.retention.ms': null } } }),
  ).toBeOK();
});

test('create a queue, and set and remove a quota', async ({ page, request }) => {
  await open(page, '/queues?create=yes');
  await page.getByRole('dialog').getByLabel('Name').fill(shop.queue);
  await expect(page.getByText('A queue with this name exists.')).toBeVisible();
  await page.getByRole('dialog').getByLabel('Name').fill('mail-archiver');
  await page.getByRole('dialog').getByLabel('Topic', { exact: true }).fill(shop.mails);
  await button(page, 'Create').click();
  await expect(button(page, '120 ready')).toBeVisible();
  await expect(await request.delete(`${url()}/api/v1/queues/mail-archiver`)).toBeOK();

  await open(page, '/quotas');
  await button(page, 'Set a quota').click();
  await page.getByLabel('Client id').fill('nightly-loader');
  await page.getByLabel('Produce, per second', { exact: true }).fill('1.5');
  await button(page, 'Save').click();
  await button(page, 'Edit client id nightly-loader').click();
  expect((await get(request, 'quotas')).items).toEqual([
    { clientId: 'nightly-loader', limits: { producer_byte_rate: 1_500_000 } },
  ]);
  await page.getByLabel('Produce, per second', { exact: true }).fill('');
  await button(page, 'Save').click();
  await expect(page.getByText('No quotas')).toBeVisible();
});

import { resolve } from 'node:path';
import { type APIRequestContext, expect, type Page, test } from '@playwright/test';
import { createTopic, open, produce, url, violations, whole } from './console';

const screens = resolve(import.meta.dirname, '../target/e2e/screens');
const queue = `mailer-${Date.now().toString(36)}`;
const address = () => `${url()}/api/v1/queues/${queue}`;

test.beforeAll(({ request }) => whole(request));
test.afterAll(({ request }) => request.delete(address()));

async function look(page: Page, name: string) {
  await page.screenshot({ path: `${screens}/${name}.png`, fullPage: true });
  expect(await violations(page)).toEqual([]);
}

async function receive(request: APIRequestContext, maxRecords: number): Promise<{ receipt: string }[]> {
  return (
    await (await request.post(`${address()}/receive`, { data: { maxRecords, waitMs: 10_000, lockMs: 600_000 } })).json()
  ).records;
}

test('a queue shows its records by state, and dead ones are redriven', async ({ page, request }) => {
  await createTopic(request, queue, 1);
  expect((await request.put(address(), { data: { topics: [queue] } })).status()).toBe(201);
  await open(page, `/queues/${queue}`);
  await expect(page.getByText('No dead records')).toBeVisible();
  await look(page, 'queue-empty');

  const mails = Array.from({ length: 40 }, (_, at) => ({
    value: { to: `user-${at}@example.com` },
    delayMs: at < 5 ? 600_000 : undefined,
  }));
  await produce(request, queue, mails);
  const acks = (await receive(request, 3)).map(({ receipt }, at) => ({
    receipt,
    action: 'reject',
    reason: `550 <b>no such mailbox</b>${at === 0 ? ', moved' : ''}`,
  }));
  await request.post(`${address()}/acknowledge`, { data: { acks } });
  await receive(request, 8);
  await expect(page.getByRole('cell', { name: '550 <b>no such mailbox</b>' })).toHaveCount(3);
  await expect(page.getByRole('group', { name: 'State' }).getByRole('button')).toHaveText([
    '24 ready',
    '8 locked',
    '5 delayed',
    '3 dead',
  ]);
  await look(page, 'queue-dead');

  const filter = async (name: string, text: string) => {
    await page.getByRole('searchbox', { name }).fill(text);
    await page.keyboard.press('Enter');
  };
  const preview = async (name: string, text: string) => {
    await page.getByRole('button', { name }).click();
    await expect(page.getByText(text)).toBeVisible();
    await page.keyboard.press('Escape');
  };
  await filter('Only this failure', 'MOVED');
  await expect(page.getByRole('cell', { name: '550' })).toHaveCount(1);
  await preview('Redrive all matching…', 'Workers get 1 record again.');
  await filter('Only this failure', '');
  await filter('Contains', 'USER-6@');
  await expect(page.getByText('Found 1 in 3 records.')).toBeVisible();
  await filter('Contains', '');
  await expect(page.getByRole('cell', { name: '550' })).toHaveCount(3);
  await page.getByLabel('Select all listed records').check();
  await page.getByLabel(`Select record ${queue}:0:6`).uncheck();
  await preview('Discard 2 selected…', 'The queue forgets 2 records.');
  await page.getByLabel('Select all listed records').check();
  await page.getByLabel('Select all listed records').uncheck();

  await page.getByRole('button', { name: 'Redrive all…' }).click();
  await expect(page.getByText('Workers get 3 records again.')).toBeVisible();
  await page.getByRole('dialog').getByRole('button', { name: 'Redrive', exact: true }).click();
  await page.getByRole('button', { name: '27 ready' }).click();
  await page.getByRole('button', { name: 'Pause' }).click();
  await expect(page.getByRole('button', { name: 'Resume' })).toBeVisible();
  await look(page, 'queue-busy');

  await request.put(`${address()}/schedules/digest`, {
    data: { cron: '30 2 29 2 *', timeZone: 'Europe/Berlin', value: 'digest' },
  });
  await page.getByRole('button', { name: '5 delayed' }).click();
  await page
    .getByRole('row', { name: `${queue}:0:0` })
    .getByRole('button', { name: 'Cancel…' })
    .click();
  await page.getByRole('dialog').getByRole('button', { name: 'Remove from the queue' }).click();
  await expect(page.getByRole('dialog')).toBeHidden();
  await page.getByLabel('Topic, partition and offset').fill(`${queue}:0:0`);
  await expect(page.getByText('It is cancelled after 0 attempts.')).toBeVisible();
  await expect(page.getByText('in Europe/Berlin')).toBeVisible();
  await look(page, 'queue-jobs');

  await page.getByRole('link', { name: 'Queues' }).first().click();
  await expect(page.getByRole('row', { name: new RegExp(`${queue} Paused 27 8 4 0`) })).toBeVisible();
  await look(page, 'queues');
});

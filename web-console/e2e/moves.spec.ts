import { expect, test } from '@playwright/test';
import { createTopic, nodeUrls, produce, START_MS, url, violations, whole } from './console';

const topic = `moves-${Date.now().toString(36)}`;

test.beforeAll(async ({ request }) => {
  await whole(request);
  await createTopic(request, topic, 3);
});

test('a page fails over when its node is killed', async ({ page, request }) => {
  test.skip(process.env.CONSOLE_URL !== undefined, 'Another server serves the pages.');
  // Not the first node, which the tests use.
  const [here, address] = [...(await nodeUrls(request))].find(
    ([, node]) => new URL(node).port !== new URL(url()).port,
  ) ?? [0, ''];
  await page.goto(`${address}/console/live`);
  await page.getByRole('button', { name: /^Theme: system/ }).click();
  const lab = page.getByRole('region', { name: 'Failure lab' });
  await expect(lab.getByText(`Node ${here} serves this page.`)).toBeVisible();
  const own = lab.getByRole('button', { name: `Node ${here}`, exact: true });
  await expect(own).toHaveAttribute('aria-pressed', 'false');
  await expect(lab.locator('[aria-pressed=true]')).toHaveCount(1);
  await own.click();
  await lab.getByRole('button', { name: 'Kill…' }).click();
  await expect(page.getByText('It serves this page, which switches to another node')).toBeVisible();
  await page.getByRole('button', { name: `Kill node ${here}` }).click();

  const notice = page.getByText(`Node ${here} stopped responding.`);
  await expect(notice).toBeVisible();
  await expect(page.locator('.tiles').getByText('2 of 3')).toBeVisible();
  expect(new URL(page.url()).port).not.toBe(new URL(address).port);
  expect(new URL(page.url()).hash).toBe('');
  await expect(page.getByRole('button', { name: /^Theme: light/ })).toBeVisible();
  expect(await violations(page)).toEqual([]);

  await page.getByRole('link', { name: 'Topics' }).first().click();
  await page.getByRole('link', { name: topic }).click();
  await page.getByLabel('Start position').selectOption('Live');
  await expect(page.getByText('Following')).toBeVisible();
  await produce(request, topic, [{ value: 'written afterwards' }]);
  await expect(page.getByText('written afterwards')).toBeVisible();
  await page.reload();
  await expect(page.getByRole('heading', { name: topic })).toBeVisible();
  await expect(notice).toBeHidden();
});

test('a page with unsaved input does not fail over', async ({ page, request }) => {
  test.skip(process.env.CONSOLE_URL !== undefined, 'Another server serves the pages.');
  await whole(request);
  const [here, address] = [...(await nodeUrls(request))].find(
    ([, node]) => new URL(node).port !== new URL(url()).port,
  ) ?? [0, ''];
  await page.goto(`${address}/console/topics/${topic}/messages?produce=yes`);
  await page.getByLabel('Value', { exact: true }).fill('half a thought');
  await expect(page.getByTitle('The node that serves this page')).toHaveText(`Node ${here}`);
  const found = page.waitForResponse((answer) => new URL(answer.url()).pathname === '/health/live', {
    timeout: START_MS,
  });
  await request.post(`${url()}/api/v1/lab/nodes/${here}/kill`);
  await found;
  await expect(page.getByText(`Node ${here} has not responded for`)).toBeVisible();
  await expect(page.getByLabel('Value', { exact: true })).toHaveText('half a thought');
  await page.keyboard.press('Escape');
  await expect(page.getByText(`Node ${here} stopped responding.`)).toBeVisible();
});

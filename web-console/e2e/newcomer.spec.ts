import { expect, test } from '@playwright/test';
import { nodeUrls, START_MS, url, violations, whole } from './console';

test.beforeAll(({ request }) => whole(request));

/** The first minute with Jofka: open the console, see records move, kill the controller, watch the cluster recover. */
test('a new user sees records move, kills the controller and watches the cluster recover', async ({
  page,
  request,
}) => {
  test.setTimeout(2 * START_MS);
  // Use another node than the controller, because the page fails over when its own node is killed.
  const { leader } = await (await request.get(`${url()}/api/v1/raft`)).json();
  const address = [...(await nodeUrls(request))].find(([node]) => node !== leader)?.[1];
  const begun = Date.now();
  await page.goto(`${process.env.CONSOLE_URL ?? address}/console/`);
  await expect(page.locator('.tiles').getByText('3 of 3')).toBeVisible();
  await page.getByRole('button', { name: 'Start demo load' }).click();
  await expect(page.getByTestId('acknowledged')).toHaveText(/[1-9]/);
  await expect(page.locator('.dots circle:visible').first()).toBeAttached();
  const moving = Date.now() - begun;

  // On a busy machine, another node may have become the controller, even the one that serves the page.
  const numberIn = (text: string | null) => Number(/\d+/.exec(text ?? '')?.[0]);
  const here = numberIn(await page.getByTitle('The node that serves this page').innerText());
  const controller = numberIn(
    await page.getByRole('button', { name: /is the active controller/ }).getAttribute('aria-label'),
  );
  const victim = controller === here ? (here % 3) + 1 : controller;
  await page.getByRole('button', { name: new RegExp(`^Node ${victim} .* leads`) }).click();
  await page.getByRole('button', { name: 'Kill…' }).click();
  await page.getByRole('button', { name: `Kill node ${victim}` }).click();
  await expect(page.locator('.tiles').getByText('2 of 3')).toBeVisible();
  // On a busy machine, there may be more incidents, because nodes miss heartbeats. The newest comes first.
  const incidents = page.getByRole('region', { name: 'Recovery' });
  const recovery = incidents.getByRole('article', { name: `Node ${victim} was killed` }).first();
  await expect(recovery.locator('li.done', { hasText: 'All partitions online' })).toBeVisible();
  const healed = Date.now() - begun;

  // The start time depends on the machine.
  await page.getByRole('button', { name: 'Restart…' }).click();
  await page.getByRole('button', { name: `Restart node ${victim}` }).click();
  await expect(page.locator('.tiles').getByText('3 of 3')).toBeVisible({ timeout: START_MS });
  await expect(recovery.locator('output[data-done=true]')).toBeVisible({ timeout: START_MS });
  const steps = await recovery.getByRole('listitem').allInnerTexts();
  // ConsoleIT compares these times with the goal.
  console.log(
    `records move after ${moving} ms, others lead after ${healed} ms, recovered after ${Date.now() - begun} ms`,
  );
  console.log(steps.join(', ').replace(/\s+/g, ' '));

  expect(await violations(page)).toEqual([]);
  await page.getByRole('button', { name: 'Stop', exact: true }).click();
  await expect(page.getByRole('button', { name: 'Start demo load' })).toBeVisible();
});

import { resolve } from 'node:path';
import { expect, test } from '@playwright/test';
import { open, url, whole } from './console';
import { createShop, deleteShop, shop } from './realistic';

const folder = resolve(import.meta.dirname, '../../docs/images');

/** Takes the screenshots for the manual from the current build. */
test('screenshots for the manual', async ({ page, request }) => {
  test.setTimeout(600_000);
  await page.setViewportSize({ width: 1440, height: 900 });
  await request.post(`${url()}/api/v1/demo`, { data: { recordsPerSecond: 400 } });
  await open(page, '/live');
  await expect(page.getByTestId('acknowledged').last()).toHaveText(/[1-9]\d\d/);
  await request.post(`${url()}/api/v1/lab/nodes/3/kill`);
  await expect(page.getByText('2 of 3')).toBeVisible();
  await expect(
    page.getByRole('region', { name: 'Recovery' }).locator('li.done', { hasText: 'All partitions online' }),
  ).toBeVisible();
  await expect(page.getByRole('link', { name: /Loss of a node:.*does not survive/ })).toBeVisible();
  await page.screenshot({ path: `${folder}/live.png` });
  await whole(request);

  await createShop(request);
  await open(page, '/live');
  await expect(page.getByText(`Group ${shop.group}`)).toBeVisible();
  await expect(page.locator('.tiles').getByText('all in sync')).toBeVisible();
  await page.screenshot({ path: `${folder}/home.png` });

  await page.emulateMedia({ colorScheme: 'dark' });
  await open(page, `/topics/${shop.orders}/messages?record=1:46`);
  await expect(page.getByRole('button', { name: /^Record/ }).first()).toBeVisible();
  await page.getByRole('button', { name: 'Columns' }).click();
  await page.getByLabel('data.payload.customer.city').check();
  await page.getByLabel('data.payload.total').check();
  await page.getByRole('button', { name: 'Done' }).click();
  await page.screenshot({ path: `${folder}/messages.png` });

  await page.emulateMedia({ colorScheme: 'light' });
  await open(page, '/groups/demo');
  await expect(page.getByRole('region', { name: 'Consumer lag' })).toBeVisible();
  await page.screenshot({ path: `${folder}/group.png` });
  await deleteShop(request);
});

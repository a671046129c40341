import { expect, test } from '@playwright/test';
import { open, url } from './console';

const KB = 1_000;

test('the first screen is small and fast', async ({ page }) => {
  const sizes = { js: 0, css: 0 };
  page.on('response', async (response) => {
    const kind = new URL(response.url()).pathname.split('.').pop();
    if (kind === 'js' || kind === 'css') {
      const { responseBodySize } = await response.request().sizes();
      sizes[kind] += responseBodySize;
    }
  });
  await open(page, '/live');
  await expect(page.locator('svg.topology')).toBeVisible();
  // Measure the second visit, with a warm browser cache.
  const begun = Date.now();
  await page.reload();
  await expect(page.locator('svg.topology')).toBeVisible();
  const first = Date.now() - begun;
  console.log(
    `first screen: ${sizes.js} bytes of JavaScript, ${sizes.css} bytes of CSS (compressed); topology after ${first} ms`,
  );
  expect(sizes.js).toBeLessThan(200 * KB);
  expect(sizes.css).toBeLessThan(20 * KB);
  expect(first).toBeLessThan(1_000);
});

test('5,000 topics scroll smoothly', async ({ page, request }) => {
  test.setTimeout(600_000);
  const forAll = async (send: (name: string) => Promise<unknown>) => {
    for (let from = 0; from < 5_000; from += 25) {
      await Promise.all(Array.from({ length: 25 }, (_, at) => send(`many-${from + at}`)));
    }
  };
  await forAll((name) =>
    request.post(`${url()}/api/v1/topics`, { data: { name, partitions: 1, replicationFactor: 1 } }),
  );
  await open(page, '/topics');
  await expect(page.getByRole('row', { name: /many-/ }).first()).toBeVisible();
  const figures = await page.evaluate(async () => {
    const table = document.querySelector('.table') as HTMLElement;
    const frames: number[] = [];
    let last = await new Promise<number>(requestAnimationFrame);
    for (let step = 0; step < 120; step++) {
      table.scrollTop += 900;
      const now = await new Promise<number>(requestAnimationFrame);
      frames.push(now - last);
      last = now;
    }
    frames.sort((a, b) => a - b);
    return { median: frames[60] ?? 0, worst: frames[114] ?? 0, rows: table.querySelectorAll('[role=row]').length };
  });
  console.log(
    `scrolling 5,000 topics: median ${figures.median.toFixed(1)} ms, p95 ${figures.worst.toFixed(1)} ms; ${figures.rows} rows in the page`,
  );
  // With one replica, they would stay offline when a later test kills their node.
  await forAll((name) => request.delete(`${url()}/api/v1/topics/${name}`));
  expect(figures.median).toBeLessThan(17.5);
  expect(figures.rows).toBeLessThan(80);
});

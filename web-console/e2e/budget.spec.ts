import { expect, test } from '@playwright/test';
import { open } from './console';

const KB = 1_000;

test('the first screen is small, and the others are loaded after it', async ({ page }) => {
  await open(page, '/');
  await expect(page.locator('svg.topology')).toBeVisible();
  await expect.poll(() => page.evaluate(() => performance.getEntriesByName('preload').length)).toBe(1);
  const files = await page.evaluate(() => {
    const preloadMs = performance.getEntriesByName('preload')[0]?.startTime ?? 0;
    return (performance.getEntriesByType('resource') as PerformanceResourceTiming[])
      .filter(({ startTime }) => startTime < preloadMs)
      .map(({ name, encodedBodySize }) => ({ name, bytes: encodedBodySize }));
  });
  const size = (ending: string) =>
    files.filter(({ name }) => name.endsWith(ending)).reduce((sum, { bytes }) => sum + bytes, 0);
  console.log(`first screen: ${size('.js')} bytes of JavaScript, ${size('.css')} bytes of CSS (compressed)`);
  expect(files.find(({ name }) => /LiveScreen.*\.js$/.test(name))?.bytes).toBeGreaterThan(0);
  expect(size('.js')).toBeLessThan(200 * KB);
  expect(size('.css')).toBeLessThan(20 * KB);
});

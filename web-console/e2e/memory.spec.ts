import { expect, test } from '@playwright/test';
import { open, url } from './console';

const MINUTES = Number(process.env.MINUTES ?? 10);

/** The heap may grow while the series fill up, but not after the second minute. */
test('the live view does not leak memory', async ({ page, request }) => {
  const load = await (
    await request.post(`${url()}/api/v1/demo`, { data: { recordsPerSecond: 2_000, ttlSeconds: 900 } })
  ).json();
  await open(page, '/live');
  const session = await page.context().newCDPSession(page);
  const heaps: number[] = [];
  for (let minute = 0; minute < MINUTES; minute++) {
    await page.waitForTimeout(60_000);
    await session.send('HeapProfiler.collectGarbage');
    const { usedSize } = await session.send('Runtime.getHeapUsage');
    heaps.push(Math.round(usedSize / 1e5) / 10);
  }
  console.log(`heap in MB, minute by minute: ${heaps.join(' ')}`);
  await request.delete(`${url()}/api/v1/demo/${load.id}`);
  expect(heaps.at(-1)).toBeLessThan(1.5 * (heaps[Math.min(1, heaps.length - 1)] ?? 0) + 10);
});

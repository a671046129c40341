import { expect, type Page, test } from '@playwright/test';
import { open, produce, url } from './console';

/** Scrolls the table from top to bottom and prints the times, which depend on the machine. */
async function scroll(page: Page, what: string) {
  const { medianMs, longestMs, rows } = await page.evaluate(async () => {
    const table = document.querySelector('.table') as HTMLElement;
    const tasks = [0];
    new PerformanceObserver((list) => tasks.push(...list.getEntries().map(({ duration }) => duration))).observe({
      type: 'longtask',
    });
    const frames: number[] = [];
    let last = await new Promise<number>(requestAnimationFrame);
    for (let step = 1; step <= 200; step++) {
      table.scrollTop = (table.scrollHeight * step) / 200;
      const now = await new Promise<number>(requestAnimationFrame);
      frames.push(now - last);
      last = now;
    }
    return {
      medianMs: frames.sort((a, b) => a - b)[100] ?? 0,
      longestMs: Math.max(...tasks),
      rows: table.querySelectorAll('[role=row]').length,
    };
  });
  console.log(`scrolling ${what}: median frame ${medianMs.toFixed(1)} ms, longest task ${longestMs || 'below 50'} ms`);
  expect(rows).toBeLessThan(80);
}

test.setTimeout(600_000);

test('a list of 10,000 records renders only the visible rows', async ({ page, request }) => {
  await expect(await request.post(`${url()}/api/v1/topics`, { data: { name: 'long-list', partitions: 1 } })).toBeOK();
  const order = (id: number) => ({ key: `o-${id}`, value: { id, customer: `c-${id % 97}`, items: ['tea', 'cups'] } });
  for (let from = 0; from < 10_000; from += 1_000) {
    await produce(
      request,
      'long-list',
      Array.from({ length: 1_000 }, (_, at) => order(from + at)),
    );
  }
  await open(page, '/topics/long-list/messages');
  const listed = async () => Number(await page.getByRole('table').getAttribute('aria-rowcount')) - 1;
  for (let count = await listed(); count < 10_000; count = await listed()) {
    await page.getByRole('button', { name: 'Load more' }).click();
    await expect.poll(listed).toBeGreaterThan(count);
  }
  await scroll(page, '10,000 records');
  await request.delete(`${url()}/api/v1/topics/long-list`);
});

test('a list of 5,000 topics renders only the visible rows', async ({ page, request }) => {
  const forAll = async (send: (name: string) => Promise<unknown>) => {
    for (let from = 0; from < 5_000; from += 25) {
      await Promise.all(Array.from({ length: 25 }, (_, at) => send(`many-${from + at}`)));
    }
  };
  await forAll((name) =>
    request.post(`${url()}/api/v1/topics`, { data: { name, partitions: 1, replicationFactor: 1 } }),
  );
  try {
    await open(page, '/topics');
    await expect(page.getByRole('row', { name: /many-/ }).first()).toBeVisible();
    expect(Number(await page.getByRole('table').getAttribute('aria-rowcount'))).toBeGreaterThan(5_000);
    await scroll(page, '5,000 topics');
  } finally {
    // With one replica, they would stay offline when a later test kills their node.
    await forAll((name) => request.delete(`${url()}/api/v1/topics/${name}`));
  }
});

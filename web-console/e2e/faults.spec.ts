import { expect, type Page, test } from '@playwright/test';
import { createTopic, membersAt, nodeUrls, url, whole } from './console';

/** Maximum time until a failed node is shown as down. */
const PROMISED_MS = 2_000;

const topic = `faults-${Date.now().toString(36)}`;

test.beforeAll(async ({ request }) => {
  await whole(request);
  await createTopic(request, topic, 6);
});

/** State of the nodes in the topology, read from the accessible names of its buttons. */
async function pictured(page: Page) {
  const names = await page
    .getByRole('button', { name: /^Node \d+ .* leads \d+ partition/ })
    .evaluateAll((nodes) => nodes.map((node) => node.ariaLabel ?? ''));
  const number = (text: string, pattern: RegExp) => Number(pattern.exec(text)?.[1]);
  return {
    controller: number(names.find((name) => name.includes('is the active controller')) ?? '', /^Node (\d+)/),
    nodes: names.map((name) => ({
      id: number(name, /^Node (\d+)/),
      fenced: name.includes('does not respond'),
      leaders: number(name, /leads (\d+)/),
    })),
  };
}

test('when a node fails, every browser shows it immediately, then the new cluster state, and the page of the node fails over', async ({
  browser,
  request,
}) => {
  test.setTimeout(300_000);
  const nodes = await nodeUrls(request);
  const here = [...nodes].find(([, node]) => new URL(node).port === new URL(url()).port)?.[0];
  const [victim = 0, second = 0] = [...nodes.keys()].filter((node) => node !== here);
  const at = async (node = 0) => {
    const page = await (await browser.newContext()).newPage();
    await page.goto(`${process.env.CONSOLE_URL ?? nodes.get(node)}/console/live`);
    await expect(page.getByText('3 of 3')).toBeVisible();
    return page;
  };
  const [first, other, orphan] = [await at(here), await at(second), await at(victim)];

  // A killed process responds to the request before it ends. Start the clock when the node is unreachable.
  await request.post(`${url()}/api/v1/lab/nodes/${victim}/kill`);
  await expect(async () =>
    expect(await request.get(`${nodes.get(victim)}/health`).catch(() => 'gone')).toBe('gone'),
  ).toPass({ intervals: [20] });
  const dead = Date.now();
  const since = async (page: Page, text: string) => {
    // Assertions eventually poll only once per second, so poll here.
    const seen = (wanted: string) =>
      [...document.querySelectorAll('.tiles, .silence')].some(({ textContent }) => textContent?.includes(wanted));
    await page.waitForFunction(seen, text, { polling: 50 });
    return Date.now() - dead;
  };
  const [shown, shownThere, known] = await Promise.all([
    since(first, '2 of 3'),
    since(other, '2 of 3'),
    since(orphan, 'This page is now connected to node'),
  ]);
  console.log(`shown as down after ${shown} and ${shownThere} ms; its own page failed over after ${known} ms`);

  // Leaders may still move, but in the end every page shows the metadata of every node.
  for (const page of [first, other]) {
    await expect(async () => {
      for (const node of [here, second]) {
        expect(await pictured(page)).toEqual(await trueAt(node));
      }
    }).toPass({ timeout: 30_000 });
  }
  async function trueAt(node = 0) {
    const { nodes: members, controller } = await membersAt(request, nodes.get(node));
    expect(members.find(({ id }) => id === victim)).toMatchObject({ fenced: true, leaders: 0 });
    return { controller, nodes: members.map(({ id, fenced, leaders }) => ({ id, fenced, leaders })) };
  }

  await expect(orphan.getByText('2 of 3')).toBeVisible();
  await orphan.goto(`${orphan.url().replace(/live.*/, '')}topics/${topic}/partitions`);
  await expect(orphan.getByText(`Node ${victim}: not in sync`)).toHaveCount(6);
  await expect(orphan.getByText(`Node ${victim}: leader`)).toHaveCount(0);
  await Promise.all([first, other, orphan].map((page) => page.context().close()));
  expect(Math.max(shown, shownThere)).toBeLessThan(PROMISED_MS);
});

import axe from 'axe-core';
import { type APIRequestContext, expect, type Page } from '@playwright/test';

/** URL of the first node. CONSOLE_URL can name another server for the pages, for example Vite. */
export const url = () => process.env.JOFKA_URL ?? '';
const pages = () => process.env.CONSOLE_URL ?? url();

export const open = (page: Page, path: string) => page.goto(`${pages()}/console${path}`);

/** URLs of all nodes by id. */
export async function nodeUrls(request: APIRequestContext): Promise<Map<number, string>> {
  const { items } = await (await request.get(`${url()}/api/v1/nodes`)).json();
  type Endpoint = { listener: string; host: string; port: number };
  return new Map(
    items.map(({ id, endpoints }: { id: number; endpoints: Endpoint[] }) => {
      const rest = endpoints.find(({ listener }) => listener === 'rest');
      return [id, `http://${rest?.host}:${rest?.port}`];
    }),
  );
}

export async function createTopic(request: APIRequestContext, name: string, partitions = 3) {
  const answer = await request.post(`${url()}/api/v1/topics`, { data: { name, partitions, replicationFactor: 3 } });
  expect(answer.status(), await answer.text()).toBe(201);
}

export async function produce(request: APIRequestContext, topic: string, records: object[]) {
  const answer = await request.post(`${url()}/api/v1/topics/${topic}/records`, { data: { records } });
  expect(answer.status(), await answer.text()).toBe(200);
}

/** Maximum start time of a node. Depends on the machine. */
export const START_MS = 240_000;

/** Heals all faults that earlier tests left, and waits until all nodes are online. */
export async function whole(request: APIRequestContext) {
  const lab = `${url()}/api/v1/lab`;
  const { silent } = await (await request.post(`${lab}/heal`)).json();
  // The request may time out on a slow machine, but the nodes still start.
  await Promise.all(silent.map((node: number) => request.post(`${lab}/nodes/${node}/restart`, { timeout: START_MS })));
  const inUse = async () => (await membersAt(request)).nodes.every(({ fenced }) => !fenced);
  await expect.poll(inUse, { timeout: START_MS, message: 'all nodes are online' }).toBe(true);
}

/** The nodes, their leader counts and the active controller in the metadata of one node. */
export async function membersAt(request: APIRequestContext, node = url()) {
  const { items, controller } = await (await request.get(`${node}/api/v1/nodes`)).json();
  return {
    nodes: items as { id: number; fenced: boolean; leaders: number }[],
    controller: controller as number | undefined,
  };
}

/** Accessibility violations of the current page. */
export async function violations(page: Page): Promise<string[]> {
  // Not as a script element, which the Content-Security-Policy would block.
  await page.evaluate(`${axe.source};0`);
  return page.evaluate(async () => {
    const { violations } = await (globalThis as unknown as { axe: typeof axe }).axe.run(document, {
      runOnly: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'],
    });
    return violations.flatMap(({ id, nodes }) =>
      nodes.map(({ target, failureSummary }) => `${id} ${target}: ${failureSummary}`),
    );
  });
}

/** Plays a member of a stream-processing application, which counts words, until the returned function is called. */
export function runApplication(name: string, tasks = 12): () => Promise<void> {
  const step = (kind: string, title: string, rates: [into: number, out: number], more = {}) => ({
    kind,
    title,
    rates,
    more,
  });
  const steps = [
    step('topic', 'lines', [0, 20], { lag: 12 }),
    step('step', 'flatMap', [20, 120], { errors: 3 }),
    step('step', 'keyBy words', [120, 0]),
    step('topic', `${name}.words`, [0, 120], { lag: 0 }),
    step('table', 'count', [120, 90], { operation: 'count' }),
    step('step', 'to counts', [90, 0]),
    step('topic', 'counts', [0, 0]),
  ];
  const began = Date.now();
  let isRunning = true;
  let answers: object[] = [];
  const exchange = async () => {
    const seconds = (Date.now() - began) / 1000;
    const data = {
      tasks,
      ownTasks: tasks,
      steps: steps.map(({ kind, title, rates: [into, out], more }) => {
        return {
          kind,
          name: title,
          in: Math.round(into * seconds),
          out: Math.round(out * seconds),
          errors: 0,
          ...more,
        };
      }),
      arrows: steps.slice(1).map((_, at) => ({ from: at, to: at + 1, lookup: false })),
      taskFigures: Array.from({ length: tasks }, (_, task) => {
        const state = task === tasks - 1 ? 'restoring' : 'running';
        return {
          task,
          state,
          restoredPercent: state === 'running' ? 100 : 40,
          lag: task,
          rows: 900,
          stateBytes: 70_000,
          eventTimeMs: Date.now(),
          errors: 0,
          late: 0,
        };
      }),
      answers,
    };
    // not with a request of Playwright, which belongs to one test
    const response = await fetch(`${url()}/api/v1/streams/${name}/members/one/exchange?waitMs=500`, {
      method: 'POST',
      headers: { 'Content-Type': 'application/json' },
      body: JSON.stringify(data),
    });
    const { items = [] } = response.ok ? await response.json() : {};
    answers = items.map(({ id, key = 'to' }: { id: number; key?: string }) => ({
      id,
      tasks: Array.from({ length: tasks }, (_, task) => task),
      rows: key === 'to' ? [{ task: 3, key, value: '1203', number: 1 }] : [],
    }));
  };
  const done = (async () => {
    while (isRunning) {
      await exchange();
    }
  })();
  return () => {
    isRunning = false;
    return done;
  };
}

/** Leaves a transaction open that holds back the readers of partition 0; it lasts ten minutes. */
export async function openTransaction(request: APIRequestContext, id: string, topic: string) {
  await createTopic(request, topic).catch(() => undefined);
  const owned = await request.put(`${url()}/api/v1/transactions/${id}`, { data: { timeoutMs: 600_000 } });
  const response = await request.post(`${url()}/api/v1/topics/${topic}/partitions/0/records`, {
    headers: { 'Jofka-Transaction': (await owned.json()).cursor },
    data: { records: [{ key: 'o-1', value: 'open' }] },
  });
  expect(response.status()).toBe(200);
}

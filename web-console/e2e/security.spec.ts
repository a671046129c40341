import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { resolve } from 'node:path';
import { type BrowserContext, expect, type Page, test } from '@playwright/test';
import { secureNode } from './cluster';
import { violations } from './console';

/** A node where callers must log in. Its certificate is unknown to the browser. */
let node: Awaited<ReturnType<typeof secureNode>>;

/** Serves the empty page of a web application. The node allows it as localhost, but not as 127.0.0.1. */
const shop = createServer((_, response) => response.setHeader('Content-Type', 'text/html').end('<title>Shop</title>'));
const shopAt = (host: string) => `http://${host}:${(shop.address() as AddressInfo).port}`;

test.use({ ignoreHTTPSErrors: true, actionTimeout: 20_000 });
test.beforeAll(async () => {
  test.setTimeout(600_000);
  await once(shop.listen(0, '127.0.0.1'), 'listening');
  node = await secureNode(`jofka.rest.allowed-origins=${shopAt('localhost')}`);
});
test.afterAll(() => {
  shop.close();
  node.end();
});

const asAdmin = () => ({ Authorization: `Basic ${btoa(`admin:${node.password}`)}` });

const open = (page: Page, path: string) => page.goto(`${node.origin}/console${path}`);

async function logIn(page: Page, user = 'admin', password = node.password) {
  await page.getByLabel('User', { exact: true }).fill(user);
  await page.getByLabel('Password', { exact: true }).fill(password);
  await page.getByRole('button', { name: 'Log in', exact: true }).last().click();
}

/** As an expired session: the node rejects the cookie. */
async function spoilSession(context: BrowserContext) {
  const cookies = await context.cookies();
  expect(cookies).toHaveLength(1);
  await context.addCookies(cookies.map((cookie) => ({ ...cookie, value: `${cookie.value.slice(0, -4)}AAAA` })));
}

test('log in, reload, and log out', async ({ page }) => {
  await open(page, '/topics');
  await logIn(page, 'admin', 'a wrong one');
  await expect(page.getByText('The user does not exist or has another password.')).toBeVisible();
  await logIn(page);
  await expect(page.getByText('No topics yet')).toBeVisible();
  await page.reload();
  await page.getByRole('button', { name: 'Logged in as admin' }).click();
  await page.getByRole('button', { name: 'Log out' }).click();
  await expect(page.getByRole('dialog', { name: 'Log in to Jofka' })).toBeVisible();
  await page.reload();
  await expect(page.getByRole('dialog', { name: 'Log in to Jofka' })).toBeVisible();
});

test('an expired session loses nothing of the page', async ({ page, context }) => {
  await open(page, '/topics?create=yes');
  await logIn(page);
  // Until then, the form is behind a modal dialog and ignores input.
  await expect(page.getByRole('dialog', { name: 'Log in to Jofka' })).toBeHidden();
  await expect(page.getByRole('dialog', { name: 'Create topic' })).toBeVisible();
  await page.getByLabel('Name', { exact: true }).fill('orders');
  // The session ends just as the form is sent: any earlier, a refresh in the background would ask for the login first.
  let expired = false;
  await page.route('**/api/v1/topics', async (route) => {
    if (route.request().method() === 'POST' && !expired) {
      expired = true;
      await spoilSession(context);
    }
    await route.continue();
  });
  await page.getByRole('button', { name: 'Create', exact: true }).click();
  await expect(page.getByRole('dialog', { name: 'Your session has ended' })).toBeVisible();
  await expect(page.getByLabel('User', { exact: true })).toHaveValue('admin');
  await logIn(page);
  await page.getByRole('button', { name: 'Create', exact: true }).click();
  await expect(page.getByRole('heading', { name: 'orders' })).toBeVisible();
});

test('the API page sends what was entered under Authorize', async ({ page }) => {
  const operation = page.locator('#operations-Topics-listTopics');
  const response = operation.locator('.live-responses-table .response');
  const authorize = async (scheme: string, fields: Record<string, string>) => {
    await page.getByRole('button', { name: 'Authorize', exact: true }).click();
    const form = page.locator('.auth-container', { hasText: scheme });
    for (const [name, value] of Object.entries(fields)) {
      await form.getByLabel(name).fill(value);
    }
    await form.getByRole('button', { name: 'Apply credentials' }).click();
    await page.screenshot({ path: resolve(import.meta.dirname, `../target/e2e/screens/api-${scheme}.png`) });
    await form.getByRole('button', { name: 'Close' }).click();
  };
  const execute = async () => {
    const sent = page.waitForRequest((request) => request.url().startsWith(`${node.origin}/api/v1/topics`));
    await operation.getByRole('button', { name: 'Execute' }).click();
    return (await sent).headerValue('Authorization');
  };
  const openOperation = async () => {
    await page.goto(`${node.origin}/openapi/ui`);
    await operation.getByText('List topics').click();
    await operation.getByRole('button', { name: 'Try it out' }).click();
  };

  await openOperation();
  expect(await execute()).toBeNull();
  await expect(response).toContainText('UNAUTHENTICATED');
  await authorize('basicAuth', { Username: 'admin', Password: node.password });
  await execute();
  await expect(response).toContainText('"items"');

  await openOperation();
  await authorize('bearerAuth', { 'auth-bearer-value': 'a.b.c' });
  expect(await execute()).toBe('Bearer a.b.c');

  await page.goto(`${node.origin}/openapi/ui#/Records/produceRecords`);
  await page.reload();
  await expect(page.locator('#operations-Records-produceRecords').getByLabel('Request content type')).toContainText(
    'application/x-ndjson',
  );
});

const acl = (principal: string, operation: string, resourceType: string, resourceName: string, more = {}) => ({
  principal: `User:${principal}`,
  operation,
  resourceType,
  resourceName,
  ...more,
});

const acls = [
  acl('ann', 'read', 'topic', 'orders', { patternType: 'prefixed' }),
  acl('ann', 'write', 'topic', 'orders', { patternType: 'prefixed' }),
  acl('ann', 'delete', 'topic', 'orders', { permission: 'deny' }),
  acl('ann', 'read', 'group', 'billing'),
  acl('monitoring', 'describe', 'cluster', 'kafka-cluster'),
  acl('monitoring', 'describe', 'topic', '*'),
  acl('*', 'read', 'topic', 'news'),
  acl('a-service-with-a-rather-long-name', 'all', 'transactionalId', 'invoices-of-the-northern-region', {
    patternType: 'prefixed',
  }),
];

test('the pages are accessible and fit', async ({ browser }) => {
  test.setTimeout(300_000);
  const found: string[] = [];
  for (const colorScheme of ['light', 'dark'] as const) {
    for (const width of [1280, 390]) {
      const context = await browser.newContext({
        colorScheme,
        viewport: { width, height: 860 },
        ignoreHTTPSErrors: true,
      });
      expect(
        (
          await context.request.post(`${node.origin}/api/v1/acls`, { headers: asAdmin(), data: { items: acls } })
        ).status(),
      ).toBe(201);
      expect((await context.request.get(`${node.origin}/api/v1/topics/orders`)).status()).toBe(401);
      const page = await context.newPage();
      const look = async (name: string) => {
        await expect(page.getByRole('status', { name: 'Loading' })).toHaveCount(0);
        await page.screenshot({
          path: resolve(import.meta.dirname, `../target/e2e/screens/${name}-${colorScheme}-${width}.png`),
        });
        found.push(...(await violations(page)).map((violation) => `${name}: ${violation}`));
        const wide = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
        found.push(...(wide > 0 ? [`${name}: ${wide} px wider than the window`] : []));
      };
      await open(page, '/users');
      await expect(page.getByRole('dialog')).toBeVisible();
      await look('login');
      await logIn(page);
      await expect(page.getByRole('table')).toBeVisible();
      await look('users');
      await page.getByRole('button', { name: 'Create user' }).click();
      await look('create-user');
      await open(page, '/access');
      await expect(page.getByRole('button', { name: 'User:monitoring, topic *: may describe' })).toBeVisible();
      await expect(page.getByText('missing: describe topic orders')).toBeVisible();
      await look('access');
      await page.getByRole('button', { name: 'User:ann, topic orders*: may read, write' }).click();
      await look('acls');
      await page.getByRole('button', { name: 'Close' }).last().click();
      await page.getByRole('textbox', { name: 'Principal' }).fill('User:ann');
      await page.getByRole('textbox', { name: 'Name', exact: true }).fill('payments');
      await page.getByRole('button', { name: 'Explain' }).click();
      await expect(page.getByRole('button', { name: 'Create this ACL' })).toBeVisible();
      await page.getByRole('button', { name: 'Create this ACL' }).scrollIntoViewIfNeeded();
      await look('why');
      await page.getByRole('button', { name: 'Create ACLs' }).click();
      await look('create-acls');
      await context.close();
    }
  }
  expect(found).toEqual([]);
});

test('a new user may do what ACLs allow', async ({ page, browser }) => {
  expect(
    (
      await page.request.post(`${node.origin}/api/v1/topics`, { headers: asAdmin(), data: { name: 'billing' } })
    ).status(),
  ).toBe(201);
  await open(page, '/users');
  await logIn(page);
  await page.getByRole('button', { name: 'Create user' }).click();
  await page.getByLabel('Name', { exact: true }).fill('ann');
  await page.getByRole('button', { name: 'Create', exact: true }).click();
  const password = (await page.getByRole('region', { name: 'password' }).innerText()).trim();
  await page.getByRole('button', { name: 'Done' }).click();
  await expect(page.getByText('SCRAM-SHA-256, SCRAM-SHA-512')).toHaveCount(2);

  // Why may she not read? Because an ACL is missing, which the page creates.
  await page.getByRole('link', { name: 'ACLs of ann' }).click();
  await page.getByRole('textbox', { name: 'Principal' }).fill('User:ann');
  await page.getByLabel('Name', { exact: true }).fill('billing');
  await page.getByRole('button', { name: 'Explain' }).click();
  await expect(page.getByRole('region', { name: 'missing ACL' })).toHaveText(
    './jofka acl allow ann read topic billing',
  );
  await page.getByRole('button', { name: 'Create this ACL' }).click();
  await expect(page.getByText('An ACL allows it.')).toBeVisible();
  await expect(page.getByRole('button', { name: 'User:ann, topic billing: may read' })).toBeVisible();

  await page.getByRole('button', { name: 'Create ACLs' }).click();
  await page.getByRole('dialog').getByRole('textbox', { name: 'Principal' }).fill('User:ann');
  await page.getByLabel('Resource name').fill('billing*');
  await page.getByRole('button', { name: 'Deny' }).click();
  await page.getByLabel('write').check();
  await page.getByLabel('read', { exact: true }).uncheck();
  await page.getByRole('button', { name: 'Create', exact: true }).click();
  await page.getByRole('button', { name: 'User:ann, topic billing*: must not write' }).click();
  await page.getByRole('button', { name: 'Delete: deny write' }).click();
  await expect(page.getByText('No ACLs are left here.')).toBeVisible();

  const context = await browser.newContext({ ignoreHTTPSErrors: true });
  const hers = await context.newPage();
  await open(hers, '/topics/billing/settings');
  await logIn(hers, 'ann', password);
  await expect(hers.getByRole('button', { name: 'Delete topic…' })).toHaveAttribute(
    'title',
    'Missing right: delete on topic billing',
  );
  await hers.getByRole('button', { name: 'Delete topic…' }).press('Enter');
  await expect(hers.getByRole('dialog')).toBeHidden();
  await expect(hers.getByText('has not responded')).toBeHidden();
  await open(page, '/topics/billing/schemas');
  const values = page.getByRole('region', { name: 'Values' });
  await values.getByRole('button', { name: 'Register schema' }).click();
  await values.getByRole('button', { name: 'Register', exact: true }).click();
  await values.getByRole('button', { name: 'Validation: off' }).click();
  await values.getByRole('radio', { name: /^full/ }).check();
  await values.getByRole('button', { name: 'Save' }).click();
  await expect(values.getByRole('button', { name: 'Validation: full' })).toBeVisible();
  await open(hers, '/topics/billing/schemas');
  await hers.getByRole('link', { name: 'billing-value, version 1' }).click();
  await expect(hers.getByRole('button', { name: 'New version' })).toHaveAttribute(
    'title',
    'Missing right: write on topic billing',
  );
  await open(hers, '/live');
  await expect(hers.getByText('Missing right: describe on the cluster')).toBeVisible();
  // A new password ends the session, which the page replaces.
  await hers.getByRole('button', { name: 'Logged in as ann' }).click();
  await hers.getByRole('button', { name: 'New password' }).click();
  await hers.getByLabel('Current password').fill(password);
  await hers.getByLabel('Password', { exact: true }).fill('a password of her own');
  await hers.getByRole('button', { name: 'Set password' }).click();
  await hers.getByRole('button', { name: 'Done' }).click();
  await open(hers, '/topics');
  await expect(hers.getByRole('link', { name: 'billing' })).toBeVisible();
  await context.close();

  // Opening the live view was denied. One button creates the missing ACL.
  await open(page, '/access');
  const allow = page.getByRole('button', { name: 'Allow User:ann: missing: describe cluster' }).first();
  await allow.click();
  await expect(page.getByRole('button', { name: 'User:ann, cluster kafka-cluster: may describe' })).toBeVisible();

  await open(page, '/users');
  await page.getByRole('button', { name: 'Delete ann' }).click();
  await page.getByRole('button', { name: 'Delete user' }).click();
  await expect(page.getByRole('button', { name: 'Delete ann' })).toBeHidden();
});

/** The options of `fetch` that can be passed into a page. */
type PlainRequest = Pick<RequestInit, 'method' | 'credentials' | 'mode'> & {
  headers?: Record<string, string>;
  body?: string;
};

/** Calls the node from the page. Returns the status, or `blocked` if the browser withholds the response. */
const call = (page: Page, path: string, init: PlainRequest) =>
  page.evaluate(
    (request) =>
      fetch(request.url, request.init).then(
        (response) => response.status,
        () => 'blocked',
      ),
    { url: `${node.origin}/api/v1${path}`, init },
  );

const posting = (body: object): PlainRequest => ({
  method: 'POST',
  headers: { ...asAdmin(), 'Content-Type': 'application/json' },
  body: JSON.stringify(body),
});

test('a page of an allowed origin logs in, produces and reads', async ({ page }) => {
  await page.goto(shopAt('localhost'));
  expect(await call(page, '/topics', {})).toBe(401);
  expect(await call(page, '/topics', posting({ name: 'cart' }))).toBe(201);
  expect(await call(page, '/topics/cart/records', posting({ records: [{ value: 'a teapot' }] }))).toBe(200);
  expect(await call(page, '/topics/cart/records', { headers: asAdmin() })).toBe(200);
});

test('a page of an origin that is not allowed can neither produce nor read', async ({ page, request }) => {
  const topics = `${node.origin}/api/v1/topics`;
  await expect(await request.post(topics, { headers: asAdmin(), data: { name: 'till' } })).toBeOK();
  await page.goto(shopAt('127.0.0.1'));
  expect(await call(page, '/topics/till/records', posting({ records: [{ value: 'forged' }] }))).toBe('blocked');
  expect(await call(page, '/topics/till/records', { headers: asAdmin() })).toBe('blocked');
  const stored = await request.get(`${topics}/till/records`, { headers: asAdmin() });
  expect(await stored.json()).toMatchObject({ records: [] });
});

test('a page of an allowed origin cannot read with the session of the console', async ({ page }) => {
  await open(page, '/topics');
  await logIn(page);
  await expect(page.getByRole('button', { name: 'Logged in as admin' })).toBeVisible();
  await page.goto(shopAt('localhost'));
  expect(await call(page, '/whoami', { credentials: 'include' })).toBe('blocked');
  expect(await call(page, '/whoami', {})).toBe(401);
});

import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { type APIRequestContext, expect, type Page, test } from '@playwright/test';
import { open, produce, url, violations } from './console';

// One table of files and one of edits go through curl, the command line and the console, which must store the same bytes.

const folder = resolve(import.meta.dirname, '../target/e2e/files');
const launcher = process.env.E2E_LAUNCHER ?? resolve(import.meta.dirname, '../../jofka');
const button = (page: Page, name: string | RegExp) =>
  page.getByRole('dialog').getByRole('button', { name, exact: true });
const curl = (path: string, ...more: string[]) =>
  execFileSync('curl', ['-sS', '--fail-with-body', `${url()}/api/v1/topics/${path}`, ...more], { encoding: 'utf8' });
const jofka = (args: string[], input = '') =>
  execFileSync(launcher, [...args, '--server', url()], { input, encoding: 'utf8', stdio: 'pipe' });

const field = (name: string, type: unknown, more = {}) => ({ name, type, ...more });
const avro = (...fields: object[]) => ({ schema: JSON.stringify({ type: 'record', name: 'Order', fields }) });
const order = avro(
  field('id', 'string'),
  field('total', { type: 'bytes', logicalType: 'decimal', precision: 9, scale: 2 }),
  field('day', { type: 'int', logicalType: 'date' }),
  field('paid', 'boolean'),
);
const payments = {
  schemaType: 'PROTOBUF',
  schema:
    'syntax = "proto3"; import "google/protobuf/timestamp.proto"; message Charge { int32 cents = 1; google.protobuf.Timestamp paid_at = 2; } message Refund { int32 cents = 1; google.protobuf.Timestamp paid_at = 2; }',
};

/** A topic that requires no schema, with these versions of its values. */
async function topicWith(request: APIRequestContext, name: string, versions: object[]) {
  await expect(
    await request.post(`${url()}/api/v1/topics`, { data: { name, partitions: 1, replicationFactor: 3 } }),
  ).toBeOK();
  for (const data of versions) {
    await expect(await request.post(`${url()}/subjects/${name}-value/versions`, { data })).toBeOK();
  }
}

/** Each record as its stored bytes, and as it reads. */
function recordsOf(topic: string) {
  const read = (format: string) =>
    JSON.parse(curl(`${topic}/records?format=${format}`)).records as Record<string, unknown>[];
  return {
    bytes: read('base64').map(({ keyBase64, valueBase64, headers }) => ({ keyBase64, valueBase64, headers })),
    plain: read('auto').map(({ key, value, valueMessage }) => ({ key, value, valueMessage })),
  };
}

/** A parameter, its value, and the field of the dialog. */
type Option = [parameter: string, value: string, label: string];

const files: { name: string; versions: object[]; content: Buffer; options: Option[]; expected: object[] }[] = [
  {
    name: 'german.csv',
    versions: [order],
    content: Buffer.from(
      'Bestellungen;;;\r\nID;TOTAL;DAY;PAID\nMüller;1.250;01.02.2026;1\r\n007;19,90;31.01.2026;0\r\n',
      'latin1',
    ),
    options: [
      ['encoding', 'windows-1252', 'Encoding'],
      ['keyField', 'ID', 'Key'],
    ],
    expected: [
      { key: 'Müller', value: { id: 'Müller', total: 1250, day: '2026-02-01', paid: true } },
      { key: '007', value: { id: '007', total: 19.9, day: '2026-01-31', paid: false } },
    ],
  },
  {
    name: 'american.csv',
    versions: [order],
    content: Buffer.from('\ufeffid,total,day,paid\r\na,"1,250.00",1/2/2026,TRUE\r\n'),
    options: [['dateOrder', 'mdy', 'Date order']],
    expected: [{ value: { id: 'a', total: 1250, day: '2026-01-02', paid: true } }],
  },
  {
    name: 'export.json',
    versions: [payments],
    content: Buffer.from('[\n  {"cents": "1200", "paid_at": "2026-07-31 14:30"}\n]\n'),
    options: [
      ['timeZone', 'Europe/Berlin', 'Time zone'],
      ['valueMessage', 'Refund', 'Value message'],
    ],
    expected: [{ value: { cents: 1200, paid_at: '2026-07-31T12:30:00Z' }, valueMessage: 'Refund' }],
  },
];

const optionOf = (parameter: string) => `--${parameter.replace('valueM', 'm').replace(/[A-Z]/g, '-$&').toLowerCase()}`;

for (const { name, versions, content, options, expected } of files) {
  test(`${name} is stored alike by curl, the command line and the console`, async ({ page, request }) => {
    const topic = `load-${name}`;
    const path = `${folder}/${name}`;
    mkdirSync(folder, { recursive: true });
    writeFileSync(path, content);
    await topicWith(request, topic, versions);

    const query = new URLSearchParams([['name', name], ...options.map(([key, value]) => [key, value])]);
    curl(`${topic}/records/file?${query}`, '--data-binary', `@${path}`);
    jofka(['produce', topic, path, ...options.flatMap(([key, value]) => [optionOf(key), value])]);
    await open(page, `/topics/${topic}/messages?file=load`);
    await page.getByLabel('File', { exact: true }).setInputFiles(path);
    for (const [, value, label] of options) {
      await page.getByRole('combobox', { name: label, exact: true }).selectOption(value);
    }
    await expect(button(page, /^Load \d/)).toBeEnabled();
    expect(await violations(page)).toEqual([]);
    await button(page, /^Load \d/).click();
    await expect(page.getByText(/Stored (\d) of \1 record/)).toBeVisible();

    const { bytes, plain } = recordsOf(topic);
    const first = bytes.slice(0, expected.length);
    expect(plain.slice(0, expected.length)).toEqual(expected);
    expect(bytes).toEqual([...first, ...first, ...first]);
  });
}

const edits = [
  {
    name: 'message',
    versions: [payments],
    later: [],
    original: { value: { cents: 1 }, valueMessage: 'Refund' },
    edit: { cents: 2 },
  },
  {
    name: 'version',
    versions: [avro(field('city', 'string'))],
    later: [avro(field('town', 'string', { aliases: ['city'] }))],
    original: { value: { city: 'Olso' } },
    edit: { city: 'Oslo' },
  },
];

for (const { name, versions, later, original, edit } of edits) {
  test(`an edited dead letter keeps its ${name} with curl, the command line and the console`, async ({
    page,
    request,
  }) => {
    const [topic, letters] = [`edit-${name}`, `edit-${name}.dead`];
    const headers = [{ name: '__connect.errors.topic', value: topic }];
    await topicWith(request, topic, versions);
    await topicWith(request, letters, []);
    curl(`${topic}/records`, '--json', JSON.stringify({ records: [{ keyBase64: '/wA=', headers, ...original }] }));
    await produce(request, letters, recordsOf(topic).bytes);
    for (const data of later) {
      await expect(await request.post(`${url()}/subjects/${topic}-value/versions`, { data })).toBeOK();
    }

    curl(`${topic}/records?original=${letters}:0:0`, '--json', JSON.stringify({ records: [{ value: edit }] }));
    jofka(['produce', topic, '--original', `${letters}:0:0`], JSON.stringify(edit));
    await open(page, `/topics/${letters}/messages?record=0:0`);
    await page.getByRole('button', { name: /^Edit and resend/ }).click();
    await page.getByLabel('Value', { exact: true }).fill(JSON.stringify(edit));
    await button(page, 'Produce').click();
    await expect(page.getByText('Acknowledged')).toBeVisible();

    const { bytes, plain } = recordsOf(topic);
    expect(plain[1]).toEqual({ ...plain[0], value: edit });
    expect(bytes[1]).toMatchObject({ keyBase64: '/wA=', headers });
    expect(bytes.slice(2)).toEqual([bytes[1], bytes[1]]);
  });
}

test('a fault stores nothing, a lost response no record twice, and a search is saved as by curl', async ({
  page,
  request,
}) => {
  await topicWith(request, 'load-twice', [avro(field('n', 'int'))]);
  const choose = (last: string) => {
    writeFileSync(`${folder}/${last.length}.csv`, `n\n${'1\n'.repeat(6_000)}${last}\n`);
    return page.getByLabel('File', { exact: true }).setInputFiles(`${folder}/${last.length}.csv`);
  };
  mkdirSync(folder, { recursive: true });
  await open(page, '/topics/load-twice/messages?file=load');
  await choose('n/a');
  await expect(page.getByRole('alert')).toContainText('Line 6002');
  await choose('77');
  await expect(button(page, /^Load \d/)).toBeEnabled();
  await page.route(
    '**/records/file*',
    (route) => route.fetch({ postData: readFileSync(`${folder}/2.csv`) }).then(() => route.abort()),
    { times: 1 },
  );
  await button(page, /^Load \d/).click();
  await expect(button(page, 'Continue')).toBeVisible();
  await page.reload();
  await page.getByLabel('File', { exact: true }).setInputFiles(`${folder}/2.csv`);
  await button(page, 'Continue').click();
  await expect(page.getByText(/^Stored/)).toBeVisible();

  await open(page, '/topics/load-twice/messages?text=77&file=save');
  await page.getByLabel('Columns', { exact: true }).fill('_offset, n');
  const download = page.waitForEvent('download');
  await button(page, 'Save').click();
  const saved = readFileSync(await (await download).path(), 'utf8');
  expect(saved).toBe('\ufeff_offset,n\r\n6000,77\r\n');
  expect(curl('load-twice/records/file?contains=77&columns=_offset,n&spreadsheet=true')).toBe(saved);
  expect(jofka(['search', 'load-twice', '--text', '77', '--columns', '_offset,n', '--spreadsheet'])).toBe(saved);
});

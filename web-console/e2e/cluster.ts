import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { resolve } from 'node:path';

const launcher = process.env.E2E_LAUNCHER ?? resolve(import.meta.dirname, '../../jofka');
const folders = resolve(import.meta.dirname, '../target/e2e');

/** The launcher increases the ports by this number for each node. */
const STEP = 10;
const NODES = 3;

function jofka(folder: string, ...args: string[]) {
  const env = { ...process.env, JOFKA_HEAP: process.env.JOFKA_HEAP ?? '256m', JOFKA_CLUSTER: folder };
  execFileSync(launcher, args, { env, stdio: ['ignore', 'inherit', 'inherit'], timeout: 600_000 });
}

const free = (port: number) =>
  new Promise<boolean>((answer) => {
    const server = createServer();
    server.once('error', () => answer(false));
    server.listen(port, '127.0.0.1', () => server.close(() => answer(true)));
  });

/** Finds a base port such that the REST, Kafka and both peer ports of all nodes are free. */
async function freePorts(nodes: number): Promise<number> {
  for (let first = 20_000 + 50 * Math.floor(Math.random() * 200); first < 32_000; first += 50) {
    const wanted = Array.from({ length: nodes }, (_, node) =>
      [0, 3, 5, 6].map((port) => first + node * STEP + port),
    ).flat();
    if ((await Promise.all(wanted.map(free))).every(Boolean)) {
      return first;
    }
  }
  throw new Error('no free ports');
}

/** Starts nodes. Returns the port of the first one, and a function that stops them and deletes their data. */
async function start(name: string, nodes: number, ...options: string[]) {
  const folder = resolve(folders, name);
  const port = await freePorts(nodes);
  const ports = [`--rest-port=${port}`, `--kafka-port=${port + 3}`, `--peer-port=${port + 5}`].flatMap((each) =>
    each.split('='),
  );
  const end = () => jofka(folder, 'down', '--wipe');
  try {
    jofka(folder, 'up', '--nodes', String(nodes), ...options, ...ports);
  } catch (failure) {
    end();
    throw failure;
  }
  return { port, end, folder };
}

/** Starts three nodes with the failure lab and stops them after the tests. Does nothing if JOFKA_URL names a cluster. */
export default async function cluster() {
  if (process.env.JOFKA_URL) {
    return;
  }
  const { port, end } = await start('cluster', NODES, '--lab');
  process.env.JOFKA_URL = `http://localhost:${port}`;
  return end;
}

/** Starts a node where callers must log in. */
export async function secureNode(...settings: string[]) {
  const { port, end, folder } = await start('secure', 1, '--secure', ...settings);
  return {
    origin: `https://localhost:${port}`,
    password: readFileSync(`${folder}/security/admin.password`, 'utf8').trim(),
    end,
  };
}

/** Starts a second cluster of one node, which has the settings for a link of this name. */
export async function standbyNode(link: string, bootstrap: string) {
  const links = resolve(folders, 'links');
  mkdirSync(links, { recursive: true });
  writeFileSync(`${links}/${link}.properties`, `bootstrap.servers=${bootstrap}\n`);
  const { port, end } = await start('standby', 1, `jofka.links.dir=${links}`);
  return { origin: `http://localhost:${port}`, end };
}

// Renders each docs/images/NAME.dot to NAME.svg. With --check, it changes nothing and fails if an SVG is out of date.
import { existsSync, globSync, readFileSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { instance } from '@viz-js/viz';

const root = join(import.meta.dirname, '../../..');
const checksOnly = process.argv.includes('--check');
const graphviz = await instance();

function fail(file: string, reason: string) {
  console.error(`${relative(root, file)}: ${reason}`);
  process.exitCode = 1;
}

for (const source of globSync(join(root, 'docs/images/*.dot'))) {
  const picture = source.replace(/\.dot$/, '.svg');
  const result = graphviz.render(readFileSync(source, 'utf8'), { engine: 'dot', format: 'svg' });
  if (result.status === 'failure' || result.errors.length > 0) {
    fail(source, result.errors.map((error) => error.message).join('; ') || 'the file has no graph');
  } else if (!checksOnly) {
    writeFileSync(picture, result.output);
  } else if (!existsSync(picture) || readFileSync(picture, 'utf8') !== result.output) {
    fail(picture, 'out of date; run `npm run pictures` in deploy/site');
  }
}

import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** The checkout or distribution whose directory `docs` is built. */
export const root = process.env.JOFKA_PAGES_ROOT ?? join(import.meta.dirname, '../../..');
export const docs = join(root, 'docs');

/** The page with the contents. The site has it as `index.md`. */
export const CONTENTS = 'README.md';

/** All pages, by their paths in `docs`. */
export const pages = globSync('**/*.md', { cwd: docs }).sort();

export const read = (page: string) => readFileSync(join(docs, page), 'utf8');

/** The page at a path, or the pages directly in the directory at that path. */
export const pagesAt = (path: string) =>
  pages.filter((page) => page === path || page.replace(/\/[^/]*$/, '') === path.replace(/\/$/, ''));

/** The page that VitePress is rendering. */
export const pageOf = ({ relativePath }: { relativePath: string }) =>
  relativePath === 'index.md' ? CONTENTS : relativePath;

// Makes the links of pages, which are written for a repository viewer, work in the site, and finds the dead ones.
import { cpSync, existsSync, statSync } from 'node:fs';
import { join, posix } from 'node:path';
import type { MarkdownRenderer } from 'vitepress';
import { CONTENTS, pageOf, pagesAt, root } from './source.ts';
import { anchorsOf, type Token } from './tokens.ts';

/** Anchors that exist, and links that need one, both as `page#anchor`. */
const anchors = new Set<string>();
const anchorLinks: { page: string; href: string; target: string }[] = [];
const deadLinks = new Set<string>();

/** Files outside of `docs` that the site includes as plain text, by their paths from the root. */
const files = new Set<string>();

export function links(md: MarkdownRenderer) {
  md.core.ruler.push('links', ({ tokens, env, Token }) => {
    const page = pageOf(env);
    for (const anchor of tokens.flatMap(anchorsOf)) {
      anchors.add(`${page}#${anchor}`);
    }
    for (const inline of tokens.filter(({ type }) => type === 'inline')) {
      let directory: string | undefined;
      inline.children = (inline.children ?? []).flatMap((token) => {
        if (token.type === 'link_open') {
          directory = redirect(token, page);
          return directory === undefined ? [token] : [];
        }
        if (token.type !== 'link_close' || directory === undefined) {
          return [token];
        }
        const path = new Token('html_inline', '', 0);
        path.content = ` (<code>${md.utils.escapeHtml(directory)}</code>)`;
        return [path];
      });
    }
  });
}

/** Points a link at its target in the site. For a directory outside of `docs`, which has none, returns its path. */
function redirect(link: Token, page: string): string | undefined {
  const href = String(link.attrGet('href'));
  if (URL.canParse(href) || link.attrGet('class') === 'header-anchor') {
    return undefined;
  }
  const [file = '', anchor] = decodeURI(href).split('#');
  const path = file === '' ? `docs/${page}` : posix.join('docs', posix.dirname(page), file);
  const [target] = path.startsWith('docs/') ? pagesAt(path.slice('docs/'.length)) : [];
  const from = (to: string) => posix.relative(posix.dirname(page), to);
  if (target !== undefined) {
    link.attrSet('href', from(target === CONTENTS ? 'index.md' : target) + (anchor ? `#${anchor}` : ''));
    if (anchor) {
      anchorLinks.push({ page, href, target: `${target}#${anchor}` });
    }
  } else if (path.startsWith('..') || !existsSync(join(root, path))) {
    deadLinks.add(`docs/${page}: ${href}`);
  } else if (statSync(join(root, path)).isDirectory()) {
    return path;
  } else {
    files.add(path);
    link.attrSet('href', from(copyOf(path)));
    link.attrSet('target', '_blank');
    link.attrSet('title', path);
  }
  return undefined;
}

const copyOf = (path: string) => `files/${path}${/\.(png|svg)$/.test(path) ? '' : '.txt'}`;

/** Call it when all pages are rendered. */
export function checkLinks() {
  for (const { page, href } of anchorLinks.filter(({ target }) => !anchors.has(target))) {
    deadLinks.add(`docs/${page}: ${href}`);
  }
  if (deadLinks.size > 0) {
    throw new Error(`These links are dead:\n${[...deadLinks].sort().join('\n')}`);
  }
}

export function copyLinkedFiles(site: string) {
  for (const path of files) {
    cpSync(join(root, path), join(site, copyOf(path)), { dereference: true });
  }
}

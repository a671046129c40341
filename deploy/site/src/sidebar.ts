// Derives the navigation from docs/README.md. A heading is a section. A row of a table is a group, named by its first cell.
// A link to a page is an entry, and a link to a directory is a group of its pages. Links to a part of a page are left out.
import type { DefaultTheme } from 'vitepress';
import { CONTENTS, pages, pagesAt, read } from './source.ts';

type Item = DefaultTheme.SidebarItem;

export function sidebar(): Item[] {
  const listed = new Set([CONTENTS]);
  const entry = (page: string): Item => {
    listed.add(page);
    return { text: titleOf(page), link: `/${page}` };
  };
  const entries = (line: string): Item[] =>
    [...line.matchAll(/\[([^\]]+)]\(([^)#]+)\)/g)].flatMap(([, text = '', path = '']) =>
      path.endsWith('.md') ? pagesAt(path).map(entry) : group(text, pagesAt(path).map(entry)),
    );
  const sections = read(CONTENTS)
    .split(/^## /m)
    .slice(1)
    .map((section) => {
      const [text, ...lines] = section.split('\n');
      const items = lines.flatMap((line) => {
        const row = /^\| (.+?) \|/.exec(line)?.[1];
        return row === undefined ? entries(line) : group(row, entries(line));
      });
      return { text, items };
    });
  const missing = pages.filter((page) => !listed.has(page));
  if (missing.length > 0) {
    throw new Error(`docs/${CONTENTS} is the navigation of the site, and has no link to ${missing.join(', ')}`);
  }
  return sections;
}

const group = (name: string, items: Item[]): Item[] =>
  items.length === 0 ? [] : [{ text: name.charAt(0).toUpperCase() + name.slice(1), collapsed: true, items }];

/** As HTML, which is what the sidebar expects. */
function titleOf(page: string): string {
  const title = /^# (.+)/m.exec(read(page))?.[1];
  if (title === undefined) {
    throw new Error(`docs/${page} has no title`);
  }
  return title.replaceAll('`', '').replaceAll('&', '&amp;').replaceAll('<', '&lt;');
}

import { readFileSync } from 'node:fs';
import { slug } from 'github-slugger';
import { defineConfig } from 'vitepress';
import { checkLinks, copyLinkedFiles, links } from '../src/links.ts';
import { plain } from '../src/plain.ts';
import { withoutInlineScripts } from '../src/scripts.ts';
import { miniSearch, sections } from '../src/search.ts';
import { sidebar } from '../src/sidebar.ts';
import { pageOf, read } from '../src/source.ts';
import { labelledCells } from '../src/tables.ts';

const icon = `data:image/svg+xml;base64,${readFileSync('../../web-console/public/favicon.svg', 'base64')}`;

export default defineConfig({
  title: 'Jofka',
  description: 'The manual of Jofka',
  // Relative URLs, because a proxy may serve the node under a path. VitePress has them since version 2.
  base: './',
  head: [['link', { rel: 'icon', href: icon }]],
  srcDir: 'target/pages',
  outDir: 'target/manual',
  cacheDir: 'target/cache',
  // checkLinks finds them, and dead anchors too
  ignoreDeadLinks: true,
  markdown: {
    anchor: { slugify: (title) => slug(title) },
    // syntax that a repository viewer does not have
    attrs: false,
    container: false,
    include: false,
    snippet: false,
    emoji: false,
    languageAlias: { haproxy: 'ini' },
    config: (md) => {
      md.use(plain).use(links).use(sections).use(labelledCells);
    },
  },
  themeConfig: {
    logo: { src: icon, alt: '' },
    siteTitle: 'Jofka manual',
    sidebar: sidebar(),
    outline: [2, 3],
    search: { provider: 'local', options: { detailedView: false, miniSearch } },
  },
  vite: { build: { chunkSizeWarningLimit: 2000, license: { fileName: 'licenses.txt' } } },
  // a page without sections leaves the room of their list to its table
  transformPageData: (data) => ({ frontmatter: { aside: /^## /m.test(read(pageOf(data))) } }),
  transformHtml: (html, file, { siteConfig }) => withoutInlineScripts(html, file, siteConfig.outDir),
  buildEnd: ({ outDir }) => {
    checkLinks();
    copyLinkedFiles(outDir);
  },
});

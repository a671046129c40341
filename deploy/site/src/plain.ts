// Keeps Vue from reading a page as a template: the pages are plain Markdown.
import type { MarkdownRenderer } from 'vitepress';
import { pageOf } from './source.ts';

const COMMENT = /<!--.*?-->/gs;
const UNKNOWN_TAG = /<(?!\/?(a|br|details|kbd|sub|summary|sup)[\s/>])[^>]*>/;

export function plain(md: MarkdownRenderer) {
  for (const type of ['text', 'code_inline']) {
    const render = md.renderer.rules[type];
    md.renderer.rules[type] = (...args) => String(render?.(...args)).replaceAll('{{', '&#123;&#123;');
  }
  // VitePress escapes, styles and scrolls only fenced blocks
  md.core.ruler.after('block', 'indented_blocks', ({ tokens }) => {
    for (const token of tokens.filter(({ type }) => type === 'code_block')) {
      token.type = 'fence';
      token.info = 'text';
    }
  });
  md.core.ruler.after('inline', 'known_tags', ({ tokens, env }) => {
    for (const { type, content } of tokens.flatMap((token) => token.children ?? [token])) {
      const tag = type.startsWith('html_') && UNKNOWN_TAG.exec(content.replace(COMMENT, ''));
      if (tag) {
        throw new Error(`docs/${pageOf(env)}: a repository viewer may hide ${tag[0]}; put it in backticks`);
      }
    }
  });
}

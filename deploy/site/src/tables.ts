import type { MarkdownRenderer } from 'vitepress';
import { textOf } from './tokens.ts';

/** Gives each cell the name of its column. A phone shows the cells of a wide table below each other, with these names. */
export function labelledCells(md: MarkdownRenderer) {
  md.core.ruler.push('labelled_cells', ({ tokens }) => {
    let names: string[] = [];
    let column = 0;
    tokens.forEach((token, at) => {
      if (token.type === 'table_open') {
        names = [];
      } else if (token.type === 'th_open') {
        names.push(textOf(tokens[at + 1]));
      } else if (token.type === 'tr_open') {
        column = 0;
      } else if (token.type === 'td_open' && names.length > 2) {
        token.attrSet('data-column', names[column++] ?? '');
      }
    });
  });
}

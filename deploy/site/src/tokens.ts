import type { MarkdownRenderer } from 'vitepress';

export type Token = ReturnType<MarkdownRenderer['parse']>[number];

/** The words of a token, without markup. */
export function textOf(token: Token | undefined): string {
  if (token?.children) {
    return token.children.map(textOf).join('');
  }
  if (token?.type === 'softbreak') {
    return ' ';
  }
  return token && ['text', 'code_inline', 'fence'].includes(token.type) ? token.content : '';
}

/** The anchors that a token also has in a repository viewer: that of a heading, and each `<a id="...">`. */
export function anchorsOf(token: Token): string[] {
  if (token.type === 'heading_open') {
    return [String(token.attrGet('id'))];
  }
  return token.type.startsWith('html_')
    ? [...token.content.matchAll(/<a id="([^"]+)"/g)].map(([, id = '']) => id)
    : (token.children ?? []).flatMap(anchorsOf);
}

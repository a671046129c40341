import { hash } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';

/** Moves the inline scripts of a page into files, because the content security policy of a node forbids them. */
export function withoutInlineScripts(html: string, file: string, site: string): string {
  return html.replace(/<script( id="[^"]*")?>(.*?)<\/script>/gs, (_, id: string | undefined, code: string) => {
    const script = join(site, `assets/inline.${hash('sha256', code).slice(0, 8)}.js`);
    writeFileSync(script, code);
    return `<script${id ?? ''} src="${relative(dirname(file), script)}"></script>`;
  });
}

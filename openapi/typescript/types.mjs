// usage: node types.mjs. Writes target/generated.d.ts with the schemas that src/schemas.ts names, and those that they
// refer to. They are taken from the output of openapi-typescript, which `npm run generate` writes first.
import { readFileSync, writeFileSync } from 'node:fs';

const at = (path) => new URL(path, import.meta.url);
const namesIn = (text, pattern) => Array.from(text.matchAll(pattern), ([, name]) => name);

const generated = readFileSync(at('target/schema.d.ts'), 'utf8');
const schemas = /^export interface components \{\n {4}schemas: \{(\n.*?)\n {4}\};/ms.exec(generated)[1];
const needed = new Set(namesIn(readFileSync(at('src/schemas.ts'), 'utf8'), /Schemas\['(\w+)'\]/g));
const declarations = [];
for (const name of needed) {
  const [declaration] = new RegExp(`^ {8}${name}: (?:[^\\n]*;$|.*?^ {8}\\S[^\\n]*;$)`, 'ms').exec(schemas) ?? [];
  if (!declaration) {
    throw new Error(`The OpenAPI document has no schema ${name}.`);
  }
  declarations.push(declaration);
  for (const other of namesIn(declaration, /components\["schemas"\]\["(\w+)"\]/g)) {
    needed.add(other);
  }
}
writeFileSync(
  at('target/generated.d.ts'),
  `export interface components {\n    schemas: {\n${declarations.join('\n')}\n    };\n}\n`,
);

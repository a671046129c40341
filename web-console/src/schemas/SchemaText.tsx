import type { ReactNode } from 'react';
import { pretty } from '../messages/json';
import { Code } from '../ui/Curl';
import { type Language, tokensOf } from '../ui/syntax';

export const languageOf = (schema: string): Language => (/^\s*[{["]/.test(schema) ? 'json' : 'protobuf');

/** Text with the colors of the editor. */
export function Colored({ text, language }: { text: string; language: Language }) {
  const parts: ReactNode[] = [];
  let end = 0;
  for (const { from, to, style } of tokensOf(text, language)) {
    parts.push(
      text.slice(end, from),
      <span key={from} className={style}>
        {text.slice(from, to)}
      </span>,
    );
    end = to;
  }
  return [...parts, text.slice(end)];
}

export function SchemaText({ schema, label }: { schema: string; label: string }) {
  const text = pretty(schema);
  return (
    <Code label={label} text={text}>
      <Colored text={text} language={languageOf(text)} />
    </Code>
  );
}

import { useState } from 'react';
import type { Schema } from '../api/client';
import { jsonErrorOf, withoutSpaces } from '../files/rawJson';
import { useEncoding } from '../schemas/encoding';
import { Select } from '../ui/Field';
import { decoders, type InputFormat, isDecodedByNode } from './decoders';
import { JsonText, schemalessPart } from './outgoing';

/** What a key or value is before the user changes it. */
export interface Draft {
  text: string;
  format: InputFormat;
  /** Present for a stored record. */
  original?: { isDecoded: boolean };
}

const formats = [
  ...decoders.flatMap(([id, name]) => (isDecodedByNode(id) ? [] : [[id, name] as const])),
  ['escaped', 'Text with \\r and \\n'],
] as const;

/** The state of the key or the value in a form that produces a record. */
export function usePart(part: 'key' | 'value', schema: Schema['TopicSchema'] | undefined, draft: Draft) {
  const [text = draft.text, setText] = useState<string>();
  const [format = draft.format, setFormat] = useState<Draft['format']>();
  const encoding = useEncoding(part, schema, draft.original);
  const isJson = encoding.typed && format === 'text';
  const problem = isJson ? jsonErrorOf(text) : undefined;
  const input: { members: object; error?: string } = isJson
    ? {
        members: { [part]: problem ? text : new JsonText(withoutSpaces(text)), ...encoding.members },
        error: problem && `Not valid JSON: ${problem}`,
      }
    : schemalessPart(part, format, text, encoding.isRaw);
  const wasJson = draft.original && /^\s*[{[]/.test(draft.text) && !jsonErrorOf(draft.text);
  const broken = wasJson && !isJson && format === draft.format && jsonErrorOf(text);
  return {
    ...input,
    warning: broken ? `The original was JSON, but this is not: ${broken}` : undefined,
    query: encoding.typed ? encoding.query : {},
    text,
    setText,
    schemaFields: format === 'text' && encoding.fields,
    formatSelect: <Select label={`Format of the ${part}`} value={format} options={formats} change={setFormat} />,
  };
}

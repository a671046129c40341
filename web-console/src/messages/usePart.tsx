import { useState } from 'react';
import type { Schema } from '../api/client';
import { jsonErrorOf, rawItems } from '../files/rawJson';
import { useEncoding } from '../schemas/encoding';
import { Select } from '../ui/Field';
import { decoders, type InputFormat, isDecodedByNode } from './decoders';
import { JsonText, partOf } from './outgoing';

/** What a key or value is before the user changes it. */
export interface Draft {
  text: string;
  format: InputFormat;
  /** Absent for the newest schema of the topic; an empty id for none. */
  schema?: { id: string; message?: string };
}

const formats = [
  ...decoders.flatMap(([id, name]) => (isDecodedByNode(id) ? [] : [[id, name] as const])),
  ['escaped', 'Text with \\r and \\n'],
] as const;

/** The state of the key or the value in a form that produces a record. */
export function usePart(part: 'key' | 'value', schema: Schema['TopicSchema'] | undefined, draft: Draft) {
  const [text = draft.text, setText] = useState<string>();
  const [format = draft.format, setFormat] = useState<Draft['format']>();
  const encoding = useEncoding(part, schema, draft.schema);
  const isJson = encoding.typed && format === 'text';
  const problem = isJson ? jsonErrorOf(text) : undefined;
  const input: { members: object; error?: string } = isJson
    ? {
        members: { [part]: problem ? text : new JsonText(rawItems(`[${text}]`).join()), ...encoding.members },
        error: problem && `Not valid JSON: ${problem}`,
      }
    : partOf(part, format, text);
  return {
    ...input,
    text,
    setText,
    schemaFields: format === 'text' && encoding.fields,
    formatSelect: <Select label={`Format of the ${part}`} value={format} options={formats} change={setFormat} />,
  };
}

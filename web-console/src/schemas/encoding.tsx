import { useState } from 'react';
import { api, type Schema } from '../api/client';
import { useApiQuery } from '../api/query';
import { Field, Input, Select } from '../ui/Field';

export const useTopicSchemas = (topic: string, everyMs: number | false = false) =>
  useApiQuery(
    ['topic', topic, 'schemas'],
    (fetch) => api.GET('/api/v1/topics/{topic}/schemas', { params: { path: { topic } }, fetch }),
    { everyMs },
  );

/** Lets a form choose the schema that encodes its keys or values. Starts with `first`, or the newest one of the topic. */
export function useEncoding(
  part: 'key' | 'value',
  schema: Schema['TopicSchema'] = { validation: 'off' },
  first?: { id: string; message?: string },
) {
  const newest = String(schema.id ?? '');
  const [id = first?.id ?? newest, setId] = useState<string>();
  const [message, setMessage] = useState(first?.message ?? '');
  const validated = schema.validation !== 'off';
  const typed = validated || id !== '';
  const name = part === 'key' ? 'Key' : 'Value';
  const messages = schema.messages ?? [];
  const origin = newest
    ? `${newest} is version ${schema.version} of ${schema.subject}`
    : validated
      ? 'This topic requires a registered schema'
      : 'The topic has no schema of its own';
  return {
    /** Whether the node expects JSON and encodes it. */
    typed,
    /** Members for a record that has this part. */
    members: {
      ...(id && { [`${part}SchemaId`]: Number(id) }),
      ...(typed && message && { [`${part}Message`]: message }),
    },
    fields: (validated || newest !== '' || Boolean(first?.id)) && (
      <div className="pair">
        <Field label={`${name} schema id`} hint={validated ? origin : `${origin}. Leave empty to store plain text`}>
          <Input type="number" min={0} value={id} change={setId} />
        </Field>
        {typed && messages.length > 1 && (
          <Field label={`${name} message`}>
            <Select
              label={`${name} message`}
              value={message}
              options={messages.map((each, at) => [at === 0 ? '' : each, each] as const)}
              change={setMessage}
            />
          </Field>
        )}
      </div>
    ),
  };
}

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

const NONE = 'none';

/**
 * Lets a form override how the node encodes its keys or values.
 *
 * @param original of an edited record: whether that part was decoded
 */
export function useEncoding(
  part: 'key' | 'value',
  schema: Schema['TopicSchema'] = { validation: 'off' },
  original?: { isDecoded: boolean },
) {
  const [version, setVersion] = useState('');
  const [message, setMessage] = useState('');
  const { subject = '', id, messages = [] } = schema;
  const versions = useApiQuery(
    ['subject', subject, 'live versions'],
    (fetch) => api.GET('/subjects/{subject}/versions', { params: { path: { subject } }, fetch }),
    { everyMs: false, enabled: id !== undefined },
  );
  const isRequired = schema.validation !== 'off';
  const typed = version ? version !== NONE : (original?.isDecoded ?? (isRequired || id !== undefined));
  const name = part === 'key' ? 'Key' : 'Value';
  const automatic = ['', original ? 'As the original' : 'Automatic'] as const;
  const options = [
    automatic,
    ...(versions.data ?? []).toReversed().map((each) => [String(each), `Version ${each}`] as const),
    ...(isRequired ? [] : [[NONE, 'None: store the text'] as const]),
  ];
  return {
    /** Whether the node expects JSON and encodes it. */
    typed,
    isRaw: version === NONE,
    /** Parameters of the request. */
    query: version === NONE ? { encode: false } : version ? { [`${part}Version`]: version } : {},
    /** Members for a record that has this part. */
    members: typed && message ? { [`${part}Message`]: message } : {},
    fields: (isRequired || id !== undefined) && (
      <div className="pair">
        {subject ? (
          <Field label={`${name} schema`} hint={`Of ${subject}`}>
            <Select label={`${name} schema`} value={version} options={options} change={setVersion} />
          </Field>
        ) : (
          <Field label={`${name} message`} hint="The full name of the record, which selects its subject">
            <Input value={message} placeholder={original && automatic[1]} change={setMessage} />
          </Field>
        )}
        {typed && messages.length > 1 && (
          <Field label={`${name} message`}>
            <Select
              label={`${name} message`}
              value={message}
              options={[automatic, ...messages.map((each) => [each, each] as const)]}
              change={setMessage}
            />
          </Field>
        )}
      </div>
    ),
  };
}

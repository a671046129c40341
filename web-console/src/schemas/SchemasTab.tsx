import { getRouteApi, Link } from '@tanstack/react-router';
import { useState } from 'react';
import { api, type Call, type Schema } from '../api/client';
import { useApiQuery } from '../api/query';
import { useMissingRight } from '../api/right';
import { Action } from '../ui/Action';
import { AsyncContent, EmptyState } from '../ui/AsyncContent';
import { Panel } from '../ui/Panel';
import { useTopicSchemas } from './encoding';
import { SubjectLink } from './links';
import { SchemaText } from './SchemaText';
import { RegisterDialog } from './RegisterDialog';
import { Setting } from './Setting';
import { rightOn, typeName, useVersion } from './subjects';

const route = getRouteApi('/topics/$topic/schemas');

const validations = {
  off: 'All data is accepted.',
  id: 'New records must have the schema id of an active version of the subject.',
  full: 'In addition, the data must be valid for that schema.',
};

const strategies = {
  topic: 'The name of the topic, followed by -value or -key.',
  record: 'The full name of the record type.',
  'topic-record': 'The name of the topic, a hyphen, and the full name of the record type.',
};

function topicSetting(topic: string, name: string) {
  const set =
    (value: string): Call<unknown> =>
    (fetch) =>
      api.PATCH('/api/v1/topics/{topic}/configs', {
        params: { path: { topic } },
        body: { configs: { [name]: value } },
        fetch,
      });
  return { needs: ['alterConfigs', 'topic', topic] as const, set };
}

export function SchemasTab() {
  const { topic } = route.useParams();
  const schemas = useTopicSchemas(topic, 5_000);
  const mayDescribe = useMissingRight(['describeConfigs', 'topic', topic]) === undefined;
  const configs = useApiQuery(
    ['topic', topic, 'configs'],
    (fetch) => api.GET('/api/v1/topics/{topic}/configs', { params: { path: { topic } }, fetch }),
    { enabled: mayDescribe },
  );
  const strategy = configs.data?.items.find(({ name }) => name === 'schema.subjects')?.value;
  return (
    <AsyncContent of={schemas}>
      {({ key, value }) => (
        <>
          {strategy && (
            <div className="bar">
              <Setting
                name="Subject name strategy"
                of={topic}
                value={strategy}
                options={strategies}
                {...topicSetting(topic, 'schema.subjects')}
              />
            </div>
          )}
          <div className="columns">
            <Part topic={topic} part="value" schema={value} />
            <Part topic={topic} part="key" schema={key} />
          </div>
        </>
      )}
    </AsyncContent>
  );
}

function Part({
  topic,
  part,
  schema: { validation, subject, version },
}: {
  topic: string;
  part: 'key' | 'value';
  schema: Schema['TopicSchema'];
}) {
  const [registering, setRegistering] = useState(false);
  const setting = (
    <Setting
      name="Validation"
      of={`${part}s in ${topic}`}
      value={validation}
      options={validations}
      {...topicSetting(topic, `schema.${part}`)}
    />
  );
  const register = (
    <Action needs={rightOn('write', subject)} onClick={() => setRegistering(true)}>
      Register schema
    </Action>
  );
  return (
    <Panel title={part === 'key' ? 'Keys' : 'Values'} actions={setting}>
      {subject === undefined ? (
        <EmptyState
          title="Subjects are named after record types"
          action={<Link to="/schemas">Show all subjects</Link>}
        />
      ) : version === undefined ? (
        <EmptyState title="No schema" action={register}>
          The subject <code>{subject}</code> has no version
          {validation !== 'off' && `, so every record with a ${part} is rejected`}.
        </EmptyState>
      ) : (
        <Newest subject={subject} version={version} />
      )}
      {registering && <RegisterDialog subject={subject} close={() => setRegistering(false)} />}
    </Panel>
  );
}

function Newest({ subject, version }: { subject: string; version: number }) {
  return (
    <AsyncContent of={useVersion(subject, version)}>
      {({ id, schema, schemaType }) => (
        <div className="schema">
          <div className="bar">
            <SubjectLink subject={subject} version={version} />
            <span className="quiet push">
              {typeName(schemaType)}, id {id}
            </span>
          </div>
          <SchemaText label={`schema of ${subject}`} schema={schema} />
        </div>
      )}
    </AsyncContent>
  );
}

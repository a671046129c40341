import { IconPlus } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { getRouteApi } from '@tanstack/react-router';
import { useState } from 'react';
import { api, type Call, run } from '../api/client';
import { useApiQuery } from '../api/query';
import { Action } from '../ui/Action';
import { AsyncContent } from '../ui/AsyncContent';
import { ShowRequest } from '../ui/Curl';
import { Select } from '../ui/Field';
import { plural } from '../ui/numbers';
import { Panel } from '../ui/Panel';
import { Pill } from '../ui/Pill';
import { DeleteDialog, type Deletion } from './DeleteDialog';
import { SchemaText } from './SchemaText';
import { Diff } from './Diff';
import { SubjectLink, Usages } from './links';
import { RegisterDialog } from './RegisterDialog';
import { RegistrySettings } from './RegistrySettings';
import { orElse, rightOn, typeName, useVersion, type Version, versionCall } from './subjects';

const route = getRouteApi('/schemas/$subject');

const SHOWN_REFERRERS = 20;

/** The registry's names for the newest version. */
const LATEST = ['latest', '-1'];

function versionsCall(subject: string, deleted?: true): Call<number[]> {
  return (fetch) =>
    api.GET('/subjects/{subject}/versions', { params: { path: { subject }, query: { deleted } }, fetch });
}

export function SubjectScreen() {
  const { subject } = route.useParams();
  const search = route.useSearch();
  const navigate = route.useNavigate();
  const [base, setBase] = useState<Version>();
  const [deletion, setDeletion] = useState<Deletion>();
  const versions = useQuery({
    queryKey: ['subject', subject, 'versions'],
    queryFn: async () => ({
      all: await run(versionsCall(subject, true)),
      active: await run(orElse(versionsCall(subject), [] as number[])),
    }),
    refetchInterval: 5_000,
  });
  const { all = [], active = [] } = versions.data ?? {};
  const { version: wanted = 'latest' } = search;
  const chosen = LATEST.includes(wanted) ? String(active.at(-1) ?? all.at(-1) ?? 'latest') : wanted;
  const shown = useVersion(subject, chosen);
  const isActive = new Set(active);
  const isDeleted = !isActive.has(Number(chosen));
  const options = (prefix: string) =>
    all
      .toReversed()
      .map((each) => [String(each), `${prefix} ${each}${isActive.has(each) ? '' : ' (deleted)'}`] as const);
  const compare = search.compare === chosen ? undefined : search.compare;
  const afterDeletion = ({ version, permanent }: Deletion) =>
    void (version === undefined || (permanent && all.length === 1)
      ? navigate({ to: '/schemas' })
      : navigate({ search: permanent ? {} : { version } }));
  const pickers = (
    <div className="bar pickers">
      <Select
        label="Version"
        value={chosen}
        options={options('Version')}
        change={(version) => void navigate({ search: { version, compare } })}
      />
      {all.length > 1 && (
        <Select
          label="Compare with"
          value={compare ?? ''}
          options={[
            ['', compare ? 'No comparison' : 'Compare with…'],
            ...options('Changes from version').filter(([each]) => each !== chosen),
          ]}
          change={(other) => void navigate({ search: { version: chosen, compare: other } })}
        />
      )}
    </div>
  );
  const deleteVersion = (
    <Action
      needs={rightOn('delete', subject)}
      danger
      onClick={() => setDeletion({ version: chosen, permanent: isDeleted })}
    >
      {isDeleted ? 'Delete version permanently…' : 'Delete version…'}
    </Action>
  );
  return (
    <div className="page">
      <div className="head">
        <h1>{subject}</h1>
        {versions.data && (
          <>
            {active.length === 0 ? (
              <Pill tone="warning">Deleted</Pill>
            ) : (
              <span className="quiet">{plural(active.length, 'version')}</span>
            )}
            <div className="push bar">
              <ShowRequest of={[versionsCall(subject), versionCall(subject, chosen, isDeleted)]} />
              <Action
                needs={rightOn('delete', subject)}
                danger
                onClick={() => setDeletion({ permanent: active.length === 0 })}
              >
                {active.length === 0 ? 'Delete subject permanently…' : 'Delete subject…'}
              </Action>
              <Action
                needs={rightOn('write', subject)}
                primary
                disabled={!shown.data}
                onClick={() => setBase(shown.data)}
              >
                <IconPlus size={16} aria-hidden /> New version
              </Action>
            </div>
          </>
        )}
      </div>
      <AsyncContent of={versions}>
        {() => (
          <>
            <RegistrySettings subject={subject} withPolicy={shown.data?.schemaType === 'JSON'} />
            <Panel title="Schema" aside={pickers} actions={shown.data && deleteVersion}>
              <AsyncContent of={shown}>
                {(version) => (
                  <div className="schema">
                    <Facts of={version} />
                    {compare ? (
                      <Comparison from={compare} to={version} />
                    ) : (
                      <SchemaText label="schema text" schema={version.schema} />
                    )}
                  </div>
                )}
              </AsyncContent>
            </Panel>
          </>
        )}
      </AsyncContent>
      {base && (
        <RegisterDialog
          subject={subject}
          base={base}
          close={() => setBase(undefined)}
          done={({ version }) => void navigate({ search: { version: String(version), compare: String(base.version) } })}
        />
      )}
      {deletion && (
        <DeleteDialog
          subject={subject}
          {...deletion}
          close={() => setDeletion(undefined)}
          done={() => afterDeletion(deletion)}
        />
      )}
    </div>
  );
}

function Comparison({ from, to }: { from: string; to: Version }) {
  return <AsyncContent of={useVersion(to.subject, from)}>{(older) => <Diff older={older} newer={to} />}</AsyncContent>;
}

function Facts({
  of: { subject, version, id, guid, schemaType, references = [], metadata, ruleSet, deleted },
}: {
  of: Version;
}) {
  const { data: referrers = [], error } = useApiQuery(
    ['subject', subject, 'referrers', version],
    orElse(
      (fetch) =>
        api.GET('/subjects/{subject}/versions/{version}/referencedby', {
          params: { path: { subject, version: String(version) } },
          fetch,
        }),
      [],
    ),
    { everyMs: false, enabled: !deleted },
  );
  const facts = {
    Type: typeName(schemaType),
    'Schema id': String(id),
    GUID: <code>{guid}</code>,
    References:
      references.length > 0 &&
      references.map(({ name, ...target }) => (
        <div key={name}>
          <code>{name}</code> from <SubjectLink {...target} />
        </div>
      )),
    'Referenced by':
      error?.message ??
      (referrers.length > 0 && (
        <>
          {referrers.slice(0, SHOWN_REFERRERS).map((referrer) => (
            <Usages key={referrer} id={referrer} />
          ))}
          {referrers.length > SHOWN_REFERRERS && plural(referrers.length - SHOWN_REFERRERS, 'more schema')}
        </>
      )),
    Metadata: metadata && <code>{JSON.stringify(metadata)}</code>,
    Rules: ruleSet && <code>{JSON.stringify(ruleSet)}</code>,
  };
  return (
    <dl className="facts">
      {Object.entries(facts)
        .filter(([, value]) => value)
        .map(([name, value]) => (
          <div key={name} style={{ display: 'contents' }}>
            <dt>{name}</dt>
            <dd>{value}</dd>
          </div>
        ))}
    </dl>
  );
}

import { IconPlus } from '@tabler/icons-react';
import { getRouteApi } from '@tanstack/react-router';
import { type ReactNode, useState } from 'react';
import { api, type Call } from '../api/client';
import { useApiQuery } from '../api/query';
import { AsyncContent, EmptyState } from '../ui/AsyncContent';
import type { Column } from '../ui/columns';
import { ShowRequest } from '../ui/Curl';
import { Choice, ListFilter } from '../ui/Field';
import { groupDigits, plural } from '../ui/numbers';
import { matches } from '../ui/filter';
import { Table } from '../ui/Table';
import { SubjectLink, Usages } from './links';
import { RegisterDialog } from './RegisterDialog';
import { RegistrySettings } from './RegistrySettings';
import { typeName, useVersion, type Version } from './subjects';

const route = getRouteApi('/schemas');

interface Row {
  subject: string;
  deleted: boolean;
}

/** Only visible rows load their newest version: a list of all versions would contain all schema texts. */
function Newest({ of, show }: { of: Row; show: (version: Version) => ReactNode }) {
  const { data, error } = useVersion(of.subject, 'latest', of.deleted);
  return data ? show(data) : <span title={error?.message}>{error ? 'unknown' : '…'}</span>;
}

const columns: Column<Row>[] = [
  {
    id: 'name',
    title: 'Subject',
    width: 'minmax(120px, 1fr)',
    order: ({ subject }) => subject,
    cell: ({ subject }) => <SubjectLink subject={subject} />,
  },
  {
    id: 'type',
    title: 'Type',
    width: '100px',
    cell: (row) => <Newest of={row} show={({ schemaType }) => typeName(schemaType)} />,
  },
  {
    id: 'version',
    title: 'Version',
    width: '56px',
    number: true,
    cell: (row) => <Newest of={row} show={({ version }) => version} />,
  },
  {
    id: 'id',
    title: 'Schema id',
    width: '100px',
    number: true,
    wideOnly: true,
    cell: (row) => <Newest of={row} show={({ id }) => id} />,
  },
];

export function SchemasScreen() {
  const { q = '', sort = 'name', deleted = '', id } = route.useSearch();
  const navigate = route.useNavigate();
  const change = (search: object) => void navigate({ search: (before) => ({ ...before, ...search }), replace: true });
  const [registering, setRegistering] = useState(false);
  const call: Call<string[]> = (fetch) =>
    api.GET('/subjects', { params: { query: { deletedOnly: deleted ? true : undefined } }, fetch });
  const query = useApiQuery(['subjects', deleted], call);
  const rows = (query.data ?? [])
    .filter((name) => matches(name, q))
    .map((subject) => ({ subject, deleted: deleted !== '' }));
  const empty =
    q || deleted ? (
      <EmptyState title={q ? `No subjects match “${q}”` : 'No deleted subjects'} />
    ) : (
      <EmptyState title="No schemas yet">
        Register an Avro, Protobuf or JSON schema here, or use the address of this node as the schema registry URL of
        your clients.
      </EmptyState>
    );
  return (
    <div className="page fill">
      <div className="head">
        <h1>Schemas</h1>
        {query.data && <span className="quiet">{groupDigits(query.data.length)}</span>}
        <div className="push bar">
          <ShowRequest of={[call]} />
          <button type="button" className="button primary" onClick={() => setRegistering(true)}>
            <IconPlus size={16} aria-hidden /> Register schema
          </button>
        </div>
      </div>
      {id && (
        <div className="notice" role="status">
          <strong>Schema id {id}</strong>
          <Usages id={Number(id)} />
        </div>
      )}
      <div className="bar">
        <ListFilter value={q} change={(text) => change({ q: text })} />
        <Choice
          label="Subjects"
          value={deleted}
          options={[
            ['', 'Active'],
            ['yes', 'Deleted'],
          ]}
          change={(next) => change({ deleted: next })}
        />
        <span className="push" />
        <RegistrySettings />
      </div>
      <section className="panel fill" aria-label="List of subjects">
        <AsyncContent of={query}>
          {() => (
            <Table
              label={`Subjects, ${plural(rows.length, 'row')}`}
              rows={rows}
              columns={columns}
              rowKey={({ subject }) => subject}
              sort={sort}
              setSort={(by) => change({ sort: by })}
              open={({ subject }) => void navigate({ to: '/schemas/$subject', params: { subject } })}
              empty={empty}
            />
          )}
        </AsyncContent>
      </section>
      {registering && (
        <RegisterDialog
          close={() => setRegistering(false)}
          done={({ subject }) => void navigate({ to: '/schemas/$subject', params: { subject } })}
        />
      )}
    </div>
  );
}

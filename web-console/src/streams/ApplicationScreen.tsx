import { getRouteApi, Link } from '@tanstack/react-router';
import { api, type Call, type Schema } from '../api/client';
import { useApiQuery } from '../api/query';
import { AsyncContent } from '../ui/AsyncContent';
import { ShowRequest } from '../ui/Curl';
import { groupDigits, plural, abbreviate } from '../ui/numbers';
import { Panel } from '../ui/Panel';
import { DiagramView } from './DiagramView';
import { RowsPanel } from './RowsPanel';
import { ApplicationState } from './streamsColumns';
import { TasksPanel } from './TasksPanel';
import '../styles/streams.css';

const route = getRouteApi('/streams/$application');

export function ApplicationScreen() {
  const { application } = route.useParams();
  const { table, key = '' } = route.useSearch();
  const navigate = route.useNavigate();
  const change = (search: object) => void navigate({ search: (before) => ({ ...before, ...search }), replace: true });
  const params = { path: { group: application } };
  const call: Call<Schema['StreamsApplication']> = (fetch) => api.GET('/api/v1/streams/{group}', { params, fetch });
  const query = useApiQuery(['streams', application], call, { everyMs: 1_000 });
  return (
    <div className="page">
      <div className="head">
        <h1>{application}</h1>
        {query.data && <Summary of={query.data.summary} />}
        <div className="push bar">
          <ShowRequest of={[call]} />
          <Link className="button" to="/groups/$group" params={{ group: application }}>
            Group
          </Link>
          <Link className="button" to="/topics/$topic/messages" params={{ topic: `${application}.errors` }}>
            Failed records
          </Link>
        </div>
      </div>
      <AsyncContent of={query}>
        {(data) => {
          const tables = data.steps.filter(({ kind }) => kind === 'table').map(({ name }) => name);
          const shown = table ?? tables[0];
          return (
            <div className="application">
              <Panel title="Topology" bare>
                <DiagramView
                  application={data}
                  table={shown}
                  choose={(name) => change({ table: name, key: undefined })}
                />
                {data.leftOut && <p className="quiet more">{data.leftOut}</p>}
              </Panel>
              <div className="column">
                <TasksPanel of={data} />
                {shown && (
                  <RowsPanel application={application} tables={tables} table={shown} searched={key} change={change} />
                )}
              </div>
            </div>
          );
        }}
      </AsyncContent>
    </div>
  );
}

function Summary({ of: summary }: { of: Schema['StreamsSummary'] }) {
  const { members, recordsPerSecond, lag } = summary;
  return (
    <>
      <ApplicationState of={summary} />
      <span className="quiet">
        {plural(members, 'member')}
        {recordsPerSecond !== undefined && `, ${abbreviate(recordsPerSecond)} records/s`}, lag {groupDigits(lag)}
      </span>
    </>
  );
}

import { useState } from 'react';
import { api, type Call, type Schema } from '../api/client';
import { useApiQuery } from '../api/query';
import { AsyncContent, EmptyState } from '../ui/AsyncContent';
import { ShowRequest } from '../ui/Curl';
import { Input, Select } from '../ui/Field';
import { Panel } from '../ui/Panel';

interface RowsPanelProps {
  application: string;
  tables: string[];
  table: string;
  /** The key that was looked up; empty for some rows of the table. */
  searched: string;
  change: (search: { table?: string; key?: string }) => void;
}

const MAX_ROWS = 20;

/** Looks up a key in a table, or shows some of its rows. */
export function RowsPanel({ application, tables, table, searched, change }: RowsPanelProps) {
  const [typed, setTyped] = useState(searched);
  const [followed, setFollowed] = useState(searched);
  if (followed !== searched) {
    // The table or the URL changed. Update the input without remounting it, so that it keeps the focus.
    setFollowed(searched);
    setTyped(searched);
  }
  const params = { path: { group: application, table }, query: searched ? { key: searched } : { limit: MAX_ROWS } };
  const call: Call<Schema['StreamsRowPage']> = (fetch) =>
    api.GET('/api/v1/streams/{group}/tables/{table}/rows', { params, fetch });
  const query = useApiQuery(['streams', application, 'rows', table, searched], call, { everyMs: 2_000 });
  return (
    <Panel title="Rows" actions={<ShowRequest of={[call]} />} bare>
      <form
        className="bar lookup"
        onSubmit={(event) => {
          event.preventDefault();
          change({ key: typed });
        }}
      >
        {tables.length > 1 && (
          <Select
            label="Table"
            value={table}
            options={tables.map((name) => [name, name] as const)}
            change={(name) => change({ table: name })}
          />
        )}
        <Input
          data-filter
          type="search"
          aria-label={`Key in ${table}`}
          placeholder={`Key in ${table}  /`}
          value={typed}
          change={setTyped}
        />
        <button type="submit" className="button">
          Look up
        </button>
      </form>
      <AsyncContent of={query}>{(page) => <Rows page={page} table={table} searched={searched} />}</AsyncContent>
    </Panel>
  );
}

function Rows({
  page: { items, nextPageToken },
  table,
  searched,
}: {
  page: Schema['StreamsRowPage'];
  table: string;
  searched: string;
}) {
  if (items.length === 0) {
    return nextPageToken ? (
      <EmptyState title="No rows found yet">The application has many rows of other tables. Look up a key.</EmptyState>
    ) : searched ? (
      <EmptyState title={`No row for “${searched}”`}>Keys are compared exactly, with upper and lower case.</EmptyState>
    ) : (
      <EmptyState title={`${table} has no rows yet`} />
    );
  }
  return (
    <div className="scroll" tabIndex={0}>
      <table className="grid rows">
        <thead>
          <tr>
            <th>Key</th>
            <th>Row</th>
            <th className="number">Task</th>
          </tr>
        </thead>
        <tbody>
          {items.map(({ task, key, value }) => (
            <tr key={`${task} ${key}`}>
              <td className="mono">{key}</td>
              <td className="mono">{value}</td>
              <td className="number">{task}</td>
            </tr>
          ))}
        </tbody>
      </table>
      {nextPageToken && <p className="quiet more">These are some of the rows. Look up a key to find others.</p>}
    </div>
  );
}

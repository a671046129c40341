import { useQuery } from '@tanstack/react-query';
import { getRouteApi } from '@tanstack/react-router';
import { useState } from 'react';
import { api } from '../api/client';
import { useApiMutation } from '../api/mutation';
import { allPages, PAGE_SIZE } from '../api/pages';
import { Action } from '../ui/Action';
import { AsyncContent, EmptyState } from '../ui/AsyncContent';
import { ShowRequest } from '../ui/Curl';
import { Dialog } from '../ui/Dialog';
import { ListFilter } from '../ui/Field';
import { groupDigits } from '../ui/numbers';
import { ProblemNotice } from '../ui/Problem';
import { CreateAcls } from './AclForm';
import { Denials } from './Denials';
import { type Acl, letters, type Matrix, matrixOf, operationsOf, type Row } from './matrix';
import { Why } from './Why';

const route = getRouteApi('/access');

/** The browser can render this many cells quickly. The filter finds the others. */
const MAX_ROWS = 200;
const MAX_PRINCIPALS = 40;

interface Cell {
  row: Row;
  principal: string;
}

export function AccessScreen() {
  const { q = '' } = route.useSearch();
  const navigate = route.useNavigate();
  const [creating, setCreating] = useState<Partial<Acl>>();
  const [cell, setCell] = useState<Cell>();
  const query = useQuery({
    queryKey: ['acls'],
    queryFn: () =>
      allPages(
        (pageToken) => (fetch) =>
          api.GET('/api/v1/acls', { params: { query: { limit: PAGE_SIZE, pageToken } }, fetch }),
      ),
  });
  const current =
    cell &&
    query.data &&
    matrixOf(query.data.items)
      .rows.find(({ id }) => id === cell.row.id)
      ?.cells.get(cell.principal);
  return (
    <div className="page">
      <div className="head">
        <h1>Access</h1>
        {query.data && <span className="quiet">{groupDigits(query.data.total)} ACLs</span>}
        <div className="push bar">
          <ShowRequest of={[(fetch) => api.GET('/api/v1/acls', { fetch })]} />
          <Action needs={['alter', 'cluster']} primary onClick={() => setCreating({})}>
            Create ACLs
          </Action>
        </div>
      </div>
      <ListFilter
        label="Filter by resource or principal"
        value={q}
        change={(text) => void navigate({ search: { q: text || undefined }, replace: true })}
      />
      <section className="panel" aria-label="ACLs by resource and principal">
        <AsyncContent of={query}>
          {({ items }) => {
            const matrix = matrixOf(items, q);
            return matrix.rows.length > 0 ? (
              <Grid matrix={matrix} open={setCell} />
            ) : q ? (
              <EmptyState title={`No ACLs match “${q}”`} />
            ) : (
              <EmptyState title="No ACLs yet">ACLs say what users may do once the cluster enforces them.</EmptyState>
            );
          }}
        </AsyncContent>
      </section>
      <Why />
      <Denials />
      {cell && <CellDialog cell={cell} acls={current ?? []} add={setCreating} close={() => setCell(undefined)} />}
      {creating && <CreateAcls like={creating} close={() => setCreating(undefined)} />}
    </div>
  );
}

function Grid({ matrix, open }: { matrix: Matrix; open: (cell: Cell) => void }) {
  const principals = matrix.principals.slice(0, MAX_PRINCIPALS);
  const rows = matrix.rows.slice(0, MAX_ROWS);
  const used = Object.entries(letters).filter(([operation]) =>
    rows.some(({ cells }) => [...cells.values()].flat().some((acl) => acl.operation === operation)),
  );
  return (
    <>
      <div className="scroll" tabIndex={0} role="region" aria-label="Matrix">
        <table className="grid matrix">
          <thead>
            <tr>
              <th scope="col">Resource</th>
              {principals.map((principal) => (
                <th key={principal} scope="col" title={principal}>
                  {principal.replace(/^User:/, '')}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.map((row) => (
              <tr key={row.id}>
                <th scope="row" title={row.name}>
                  <small>{row.type}</small> {row.type === 'cluster' ? '' : row.name}
                </th>
                {principals.map((principal) => {
                  const acls = row.cells.get(principal);
                  return (
                    <td key={principal}>
                      {acls && (
                        <Letters
                          acls={acls}
                          label={`${principal}, ${row.type} ${row.name}`}
                          open={() => open({ row, principal })}
                        />
                      )}
                    </td>
                  );
                })}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      <p className="legend quiet">
        {used.map(([operation, letter]) => (
          <span key={operation}>
            <b>{letter}</b> {operation}
          </span>
        ))}
        <span>
          <del>X</del> denied
        </span>
        {(matrix.rows.length > rows.length || matrix.principals.length > principals.length) && (
          <span>
            Showing {rows.length} of {groupDigits(matrix.rows.length)} resources and {principals.length} of{' '}
            {groupDigits(matrix.principals.length)} principals. Use the filter to find others.
          </span>
        )}
      </p>
    </>
  );
}

function Letters({ acls, label, open }: { acls: Acl[]; label: string; open: () => void }) {
  const allowed = operationsOf(acls, 'allow');
  const denied = operationsOf(acls, 'deny');
  const words = [
    allowed.length > 0 && `may ${allowed.join(', ')}`,
    denied.length > 0 && `must not ${denied.join(', ')}`,
  ]
    .filter(Boolean)
    .join('; ');
  return (
    <button type="button" className="letters" title={words} onClick={open}>
      {allowed.map((operation) => (
        <b key={operation}>{letters[operation]}</b>
      ))}
      {denied.map((operation) => (
        <del key={operation}>{letters[operation]}</del>
      ))}
      <span className="hidden-text">
        {label}: {words}
      </span>
    </button>
  );
}

interface CellDialogProps {
  cell: Cell;
  acls: Acl[];
  add: (like: Partial<Acl>) => void;
  close: () => void;
}

/** The ACLs of one principal for one resource. */
function CellDialog({ cell: { row, principal }, acls, add, close }: CellDialogProps) {
  const mutation = useApiMutation<unknown>();
  const remove = (acl: Acl) => mutation.mutate((fetch) => api.POST('/api/v1/acls/delete', { body: acl, fetch }));
  return (
    <Dialog title={`${principal}, ${row.type} ${row.name}`} close={close}>
      {acls.length === 0 ? (
        <p className="quiet">No ACLs are left here.</p>
      ) : (
        <div className="scroll">
          <table className="grid">
            <thead>
              <tr>
                <th scope="col">Permission</th>
                <th scope="col">Operation</th>
                <th scope="col">Host</th>
                <th scope="col">Action</th>
              </tr>
            </thead>
            <tbody>
              {acls.map((acl) => (
                <tr key={`${acl.permission} ${acl.operation} ${acl.host}`}>
                  <td>{acl.permission}</td>
                  <td>{acl.operation}</td>
                  <td>{acl.host === '*' ? 'all' : acl.host}</td>
                  <td>
                    <Action
                      needs={['alter', 'cluster']}
                      danger
                      aria-label={`Delete: ${acl.permission} ${acl.operation}`}
                      onClick={() => remove(acl)}
                    >
                      Delete
                    </Action>
                  </td>
                </tr>
              ))}
            </tbody>
          </table>
        </div>
      )}
      <ProblemNotice error={mutation.error} />
      <footer>
        <Action
          needs={['alter', 'cluster']}
          onClick={() =>
            add({
              principal,
              resourceType: row.type,
              resourceName: row.name.replace(/(?<=.)\*$/, ''),
              patternType: row.name.length > 1 && row.name.endsWith('*') ? 'prefixed' : 'literal',
            })
          }
        >
          Add ACLs
        </Action>
        <button type="button" className="button primary" onClick={close}>
          Close
        </button>
      </footer>
    </Dialog>
  );
}

import { api, type Schema } from '../api/client';
import { useApiMutation } from '../api/mutation';
import { useApiQuery } from '../api/query';
import { Action } from '../ui/Action';
import { AsyncContent } from '../ui/AsyncContent';
import { formatTime, groupDigits } from '../ui/numbers';
import { Panel } from '../ui/Panel';
import { ProblemNotice } from '../ui/Problem';
import { nameOf } from './matrix';

const MAX_DENIALS = 20;

/** These callers should log in instead of getting ACLs. */
const ANONYMOUS = 'User:ANONYMOUS';

/** The last requests that ACLs denied, or would deny if they were enforced. */
export function Denials() {
  const query = useApiQuery(['denials'], (fetch) =>
    api.GET('/api/v1/denials', { params: { query: { limit: MAX_DENIALS } }, fetch }),
  );
  const mutation = useApiMutation<Schema['AclList']>();
  return (
    <Panel title="Recently denied" bare>
      <ProblemNotice error={mutation.error} />
      <AsyncContent of={query}>
        {({ items }) =>
          items.length === 0 ? (
            <p className="empty">No requests were denied since the nodes started.</p>
          ) : (
            <div className="scroll" tabIndex={0} role="region" aria-label="Denied requests">
              <table className="grid denials">
                <thead>
                  <tr>
                    <th scope="col">Last</th>
                    <th scope="col">Principal</th>
                    <th scope="col">Request</th>
                    <th scope="col" className="number">
                      Times
                    </th>
                    <th scope="col">Cause</th>
                    <th scope="col">Action</th>
                  </tr>
                </thead>
                <tbody>
                  {items.map(({ lastAt, node, count, principal, address, request, rule, missing }) => (
                    <tr key={`${lastAt} ${node} ${principal} ${address} ${request} ${(rule ?? missing)?.resourceName}`}>
                      <td>{formatTime(Date.parse(lastAt))}</td>
                      <td title={address}>{principal}</td>
                      <td>{request}</td>
                      <td className="number">{groupDigits(count)}</td>
                      <td>{cause(rule, missing)}</td>
                      <td>
                        {missing && principal !== ANONYMOUS && (
                          <Action
                            needs={['alter', 'cluster']}
                            aria-label={`Allow ${principal}: ${cause(undefined, missing)}`}
                            onClick={() =>
                              mutation.mutate((fetch) =>
                                api.POST('/api/v1/acls', { body: { items: [missing] }, fetch }),
                              )
                            }
                          >
                            Allow
                          </Action>
                        )}
                      </td>
                    </tr>
                  ))}
                </tbody>
              </table>
            </div>
          )
        }
      </AsyncContent>
    </Panel>
  );
}

function cause(rule?: Schema['Acl'], missing?: Schema['Acl']): string {
  const acl = rule ?? missing;
  return acl
    ? `${rule ? 'denied' : 'missing'}: ${acl.operation} ${acl.resourceType}${acl.resourceType === 'cluster' ? '' : ` ${nameOf(acl)}`}`
    : '';
}

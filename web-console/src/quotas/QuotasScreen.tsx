import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { api } from '../api/client';
import { allPages, PAGE_SIZE } from '../api/pages';
import { formatConfigValue } from '../config/units';
import { Action } from '../ui/Action';
import { AsyncContent, EmptyState } from '../ui/AsyncContent';
import { ShowRequest } from '../ui/Curl';
import { clientsOf, limits, type Quota } from './limits';
import { QuotaDialog } from './QuotaDialog';

export function QuotasScreen() {
  const [edited, setEdited] = useState<{ quota?: Quota }>();
  const query = useQuery({
    queryKey: ['quotas'],
    refetchInterval: 5_000,
    queryFn: () =>
      allPages(
        (pageToken) => (fetch) =>
          api.GET('/api/v1/quotas', { params: { query: { limit: PAGE_SIZE, pageToken } }, fetch }),
      ),
  });
  return (
    <div className="page">
      <div className="head">
        <h1>Quotas</h1>
        <div className="push bar">
          <ShowRequest of={[(fetch) => api.GET('/api/v1/quotas', { fetch })]} />
          <Action needs={['alterConfigs', 'cluster']} primary onClick={() => setEdited({})}>
            Set a quota
          </Action>
        </div>
      </div>
      <section className="panel" aria-label="List of quotas">
        <AsyncContent of={query}>
          {({ items }) =>
            items.length === 0 ? (
              <EmptyState title="No quotas">
                A quota slows down a user or client that takes too much of a node.
              </EmptyState>
            ) : (
              <div className="scroll" tabIndex={0}>
                <table className="grid">
                  <thead>
                    <tr>
                      <th>Applies to</th>
                      <th>Limits</th>
                      <th>
                        <span className="hidden-text">Edit</span>
                      </th>
                    </tr>
                  </thead>
                  <tbody>
                    {items.map((quota) => (
                      <tr key={JSON.stringify([quota.user, quota.clientId, quota.ip])}>
                        <td>{clientsOf(quota)}</td>
                        <td>
                          {limits.map(
                            ([limit, label, unit]) =>
                              quota.limits[limit] !== undefined && (
                                <div key={limit}>
                                  {label}:{' '}
                                  <strong>
                                    {formatConfigValue({ name: limit, unit }, String(quota.limits[limit]))}
                                  </strong>
                                </div>
                              ),
                          )}
                        </td>
                        <td className="number">
                          <Action
                            needs={['alterConfigs', 'cluster']}
                            aria-label={`Edit ${clientsOf(quota)}`}
                            onClick={() => setEdited({ quota })}
                          >
                            Edit
                          </Action>
                        </td>
                      </tr>
                    ))}
                  </tbody>
                </table>
              </div>
            )
          }
        </AsyncContent>
      </section>
      {edited && <QuotaDialog quota={edited.quota} close={() => setEdited(undefined)} />}
    </div>
  );
}

import { getRouteApi, Link, useNavigate } from '@tanstack/react-router';
import { useState } from 'react';
import { api, type Call, type Schema } from '../api/client';
import { useApiQuery } from '../api/query';
import { Action } from '../ui/Action';
import { AsyncContent } from '../ui/AsyncContent';
import { ShowRequest } from '../ui/Curl';
import { plural } from '../ui/numbers';
import { PlanDialog } from '../ui/PlanDialog';
import { AssignmentStrip } from './AssignmentStrip';
import { GroupState } from './groupColumns';
import { LagPanel } from './LagPanel';
import { deletedUnread, lagCause } from './lagCause';
import { ResetDialog } from './ResetDialog';
import { useBlockers } from './useBlockers';

const route = getRouteApi('/groups/$group');

export function GroupScreen() {
  const { group } = route.useParams();
  const { reset, sort } = route.useSearch();
  const navigate = useNavigate();
  const [deleting, setDeleting] = useState(false);
  const params = { path: { group } };
  const describe: Call<Schema['Group']> = (fetch) => api.GET('/api/v1/groups/{group}', { params, fetch });
  const members: Call<Schema['MemberPage']> = (fetch) => api.GET('/api/v1/groups/{group}/members', { params, fetch });
  const lag: Call<Schema['GroupLag']> = (fetch) => api.GET('/api/v1/groups/{group}/lag', { params, fetch });
  const history: Call<Schema['LagHistory']> = (fetch) =>
    api.GET('/api/v1/groups/{group}/lag/history', { params, fetch });
  const described = useApiQuery(['group', group], describe, { everyMs: 2_000 });
  const joined = useApiQuery(['group', group, 'members'], members, { everyMs: 2_000 });
  const behind = useApiQuery(['group', group, 'lag'], lag, { everyMs: 2_000 });
  const past = useApiQuery(['group', group, 'lag', 'history'], history);
  const blockers = useBlockers(behind.data);
  const transaction = blockers[0]?.transaction;
  const cause = behind.data && described.data && lagCause(behind.data, described.data.members ?? 0, blockers);
  const deleted = behind.data ? deletedUnread(behind.data) : 0;
  const setReset = (open: boolean) =>
    void navigate({
      to: '/groups/$group',
      params: { group },
      search: { sort, reset: open ? 'yes' : undefined },
      replace: true,
    });
  return (
    <div className="page">
      <div className="head">
        <h1>{group}</h1>
        {described.data && (
          <>
            <GroupState state={described.data.state} />
            <span className="quiet">
              {plural(described.data.members ?? 0, 'member')}, {described.data.type} protocol
              {described.data.coordinator !== undefined && `, coordinated by node ${described.data.coordinator}`}
            </span>
          </>
        )}
        <div className="push bar">
          <ShowRequest of={[describe, members, lag, history]} />
          <Action needs={['read', 'group', group]} onClick={() => setReset(true)}>
            Reset offsets…
          </Action>
          <Action needs={['delete', 'group', group]} danger onClick={() => setDeleting(true)}>
            Delete…
          </Action>
        </div>
      </div>
      <AsyncContent of={described}>
        {() => (
          <>
            {deleted > 0 && (
              <div className="notice down">
                The group has missed {plural(deleted, 'record')} that its topics have deleted.
              </div>
            )}
            {cause && (
              <div className="notice leader">
                {cause}
                {transaction && (
                  <Link to="/transactions/$transaction" params={{ transaction }}>
                    Show the transaction
                  </Link>
                )}
              </div>
            )}
            <section className="panel" aria-label="Partition assignment">
              <header>
                <h2>Partition assignment</h2>
              </header>
              <AsyncContent of={joined}>{({ items }) => <AssignmentStrip members={items} />}</AsyncContent>
            </section>
            <AsyncContent of={behind}>
              {(data) => <LagPanel lag={data} at={behind.dataUpdatedAt} samples={past.data?.samples ?? []} />}
            </AsyncContent>
          </>
        )}
      </AsyncContent>
      {reset && <ResetDialog group={group} lag={behind.data} close={() => setReset(false)} />}
      {deleting && (
        <PlanDialog<Schema['GroupOffsetPage']>
          title={`Delete group ${group}`}
          action="Delete group"
          confirm={group}
          close={() => setDeleting(false)}
          done={() => void navigate({ to: '/groups' })}
          call={(dryRun) => (fetch) =>
            api.DELETE('/api/v1/groups/{group}', {
              params: { path: { group }, query: { dryRun: dryRun || undefined } },
              fetch,
            })
          }
          plan={({ total }) => (
            <div className="notice down">
              <strong>{plural(total, 'committed offset')} will be deleted.</strong>
              <span>Consumers that use this group start over. No records are deleted.</span>
            </div>
          )}
        />
      )}
    </div>
  );
}

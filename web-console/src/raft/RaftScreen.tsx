import { api, type Call, type Schema } from '../api/client';
import { useApiQuery } from '../api/query';
import { AsyncContent } from '../ui/AsyncContent';
import { ShowRequest } from '../ui/Curl';
import { groupDigits } from '../ui/numbers';
import { MetadataLog } from './MetadataLog';
import { Snapshots } from './Snapshots';
import { Voters } from './Voters';

export function RaftScreen() {
  const call: Call<Schema['RaftStatus']> = (fetch) => api.GET('/api/v1/raft', { fetch });
  const query = useApiQuery(['raft'], call, { everyMs: 1_000 });
  return (
    <div className="page">
      <div className="head">
        <h1>Raft</h1>
        <span className="quiet">The quorum that stores the cluster metadata</span>
        <div className="push bar">
          <ShowRequest
            of={[
              call,
              (fetch) => api.GET('/api/v1/raft/log', { fetch }),
              (fetch) => api.GET('/api/v1/raft/snapshots', { fetch }),
            ]}
          />
        </div>
      </div>
      <AsyncContent of={query}>
        {(raft) => (
          <>
            <dl className="tiles">
              {(
                [
                  ['Term', groupDigits(raft.term)],
                  ['Leader', raft.leader === undefined ? 'none' : `node ${raft.leader}`],
                  ['Committed', groupDigits(raft.committedOffset)],
                  ['Uncommitted', groupDigits(raft.logEndOffset - raft.committedOffset)],
                ] as const
              ).map(([name, value]) => (
                <div key={name}>
                  <dt>{name}</dt>
                  <dd>{value}</dd>
                </div>
              ))}
            </dl>
            <Voters raft={raft} />
          </>
        )}
      </AsyncContent>
      <MetadataLog />
      <Snapshots />
    </div>
  );
}

import { useState } from 'react';
import { api, type Call, type Schema } from '../api/client';
import { useApiMutation } from '../api/mutation';
import { Curl } from '../ui/Curl';
import { Dialog } from '../ui/Dialog';
import { duration, groupDigits } from '../ui/numbers';
import { Panel } from '../ui/Panel';
import { Pill } from '../ui/Pill';
import { ProblemNotice } from '../ui/Problem';

/** Time without a fetch after which a voter counts as down. Voters fetch several times per second. */
const DOWN_MS = 2_000;

export function Voters({ raft }: { raft: Schema['RaftStatus'] }) {
  const [next, setNext] = useState<number>();
  const rows = [
    ...raft.voters.map((each) => ({ ...each, voter: true })),
    ...raft.observers.map((each) => ({ ...each, voter: false })),
  ];
  // Only the leader knows the last fetch of each voter. On the leader, a voter that never fetched is down.
  const unheard = raft.node === raft.leader ? Number.POSITIVE_INFINITY : 0;
  return (
    <Panel title="Voters and observers" bare>
      <div className="scroll" tabIndex={0}>
        <table className="grid">
          <thead>
            <tr>
              <th>Node</th>
              <th>Role</th>
              <th className="number wide-only">Log end</th>
              <th className="number">Lag</th>
              <th className="number wide-only">Last fetch</th>
              <th className="number">Leadership</th>
            </tr>
          </thead>
          <tbody>
            {rows.map(({ node, voter, logEndOffset, lagRecords, lastFetchMsAgo }) => (
              <tr key={node}>
                <td>Node {node}</td>
                <td>
                  {node === raft.leader ? (
                    <Pill tone="leader">Leader</Pill>
                  ) : (lastFetchMsAgo ?? unheard) > DOWN_MS ? (
                    <Pill tone="down">Not responding</Pill>
                  ) : (
                    <Pill tone={voter ? 'follower' : 'neutral'}>{voter ? 'Follower' : 'Observer'}</Pill>
                  )}
                </td>
                <td className="number wide-only">{logEndOffset === undefined ? '' : groupDigits(logEndOffset)}</td>
                <td className="number">{lagRecords === undefined ? '' : groupDigits(lagRecords)}</td>
                <td className="number wide-only">
                  {node === raft.leader || lastFetchMsAgo === undefined ? '' : `${duration(lastFetchMsAgo)} ago`}
                </td>
                <td className="number">
                  {voter && node !== raft.leader && (
                    <button type="button" className="text" onClick={() => setNext(node)}>
                      Make leader <span className="hidden-text">node {node}</span>
                    </button>
                  )}
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      {next !== undefined && <TransferDialog node={next} close={() => setNext(undefined)} />}
    </Panel>
  );
}

function TransferDialog({ node, close }: { node: number; close: () => void }) {
  const mutation = useApiMutation<Schema['RaftStatus']>(close);
  const call: Call<Schema['RaftStatus']> = (fetch) =>
    api.POST('/api/v1/raft/transfer-leadership', { body: { node }, fetch });
  return (
    <Dialog title={`Transfer leadership to node ${node}`} close={close} submit={() => mutation.mutate(call)}>
      <p>Metadata cannot change during the transfer. Produce and fetch requests are not affected.</p>
      <Curl of={call} />
      <ProblemNotice error={mutation.error} />
      <footer>
        <button type="button" className="button" onClick={close}>
          Cancel
        </button>
        <button type="submit" className="button primary" disabled={mutation.isPending}>
          Transfer
        </button>
      </footer>
    </Dialog>
  );
}

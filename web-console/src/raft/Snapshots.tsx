import { api, type Schema } from '../api/client';
import { useApiMutation } from '../api/mutation';
import { useApiQuery } from '../api/query';
import { Action } from '../ui/Action';
import { AsyncContent, EmptyState } from '../ui/AsyncContent';
import { bytes, formatTime, groupDigits } from '../ui/numbers';
import { Panel } from '../ui/Panel';
import { ProblemNotice } from '../ui/Problem';

export function Snapshots() {
  const query = useApiQuery(['raft', 'snapshots'], (fetch) => api.GET('/api/v1/raft/snapshots', { fetch }));
  const mutation = useApiMutation<Schema['RaftSnapshot']>();
  return (
    <Panel
      title="Snapshots on this node"
      bare
      actions={
        <Action
          needs={['alter', 'cluster']}
          disabled={mutation.isPending}
          onClick={() => mutation.mutate((fetch) => api.POST('/api/v1/raft/snapshots', { fetch }))}
        >
          Create snapshot
        </Action>
      }
    >
      <ProblemNotice error={mutation.error} />
      <AsyncContent of={query}>
        {({ items }) =>
          items.length === 0 ? (
            <EmptyState title="No snapshots yet">The metadata log is still complete.</EmptyState>
          ) : (
            <div className="scroll" tabIndex={0}>
              <table className="grid">
                <thead>
                  <tr>
                    <th className="number">Index</th>
                    <th className="number wide-only">Term</th>
                    <th className="number">Size</th>
                    <th>Created (UTC)</th>
                    <th>Location</th>
                  </tr>
                </thead>
                <tbody>
                  {items.map(({ index, term, sizeBytes, takenAt, store }) => (
                    <tr key={`${store} ${index}`}>
                      <td className="number mono">{groupDigits(index)}</td>
                      <td className="number wide-only">{term}</td>
                      <td className="number">{bytes(sizeBytes)}</td>
                      <td>{takenAt && formatTime(takenAt)}</td>
                      <td className="mono">{store}</td>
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

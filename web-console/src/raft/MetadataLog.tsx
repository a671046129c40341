import { getRouteApi } from '@tanstack/react-router';
import { api } from '../api/client';
import { useApiQuery } from '../api/query';
import { AsyncContent, EmptyState } from '../ui/AsyncContent';
import { Input, Select } from '../ui/Field';
import { groupDigits } from '../ui/numbers';
import { Panel } from '../ui/Panel';

const route = getRouteApi('/raft');

const types = [
  ['', 'All types'],
  ['topic,removeTopic', 'Topics'],
  ['partition,partitionChange', 'Partitions'],
  ['topicConfig,nodeConfig', 'Configuration'],
  ['nodeRegistered,nodeChange,removeNode', 'Nodes'],
  ['producerIdBlock,feature,cluster', 'Other'],
] as const;

const PAGE = 50;

/** Committed records of the metadata log. */
export function MetadataLog() {
  const { from, type = '' } = route.useSearch();
  const navigate = route.useNavigate();
  const change = (part: { from?: string; type?: string }) =>
    void navigate({ search: (before) => ({ ...before, ...part }), replace: true });
  const query = useApiQuery(
    ['raft', 'log', from, type],
    (fetch) =>
      api.GET('/api/v1/raft/log', {
        params: { query: { limit: PAGE, ...(from && { from: Number(from) }), ...(type && { type: type.split(',') }) } },
        querySerializer: { array: { style: 'form', explode: false } },
        fetch,
      }),
    { everyMs: from ? false : 2_000, keep: true },
  );
  return (
    <Panel
      title="Metadata log"
      bare
      actions={
        <>
          <div style={{ width: 130 }}>
            <Input
              type="number"
              min={0}
              aria-label="Start index"
              placeholder="Newest"
              value={from ?? ''}
              change={(index) => change({ from: index })}
            />
          </div>
          <div style={{ width: 130 }}>
            <Select
              label="Record type"
              value={type}
              options={types.map(([id, name]) => [id as string, name] as const)}
              change={(kind) => change({ type: kind })}
            />
          </div>
        </>
      }
    >
      <AsyncContent of={query}>
        {({ items, firstIndex, endIndex, nextFrom }) => (
          <>
            {items.length === 0 ? (
              <EmptyState title="No matching records">
                This node keeps the records from {groupDigits(firstIndex)} to {groupDigits(endIndex)}.
              </EmptyState>
            ) : (
              <div className="scroll" tabIndex={0}>
                <table className="grid">
                  <thead>
                    <tr>
                      <th className="number">Index</th>
                      <th className="number wide-only">Term</th>
                      <th className="wide-only">Type</th>
                      <th>Description</th>
                    </tr>
                  </thead>
                  <tbody>
                    {(from ? items : [...items].reverse()).map((record) => (
                      <tr key={record.index}>
                        <td className="number mono">{groupDigits(record.index)}</td>
                        <td className="number wide-only">{record.term}</td>
                        <td className="mono wide-only">{record.type}</td>
                        <td title={JSON.stringify(record.details)}>{record.sentence}</td>
                      </tr>
                    ))}
                  </tbody>
                </table>
              </div>
            )}
            <footer className="bar foot-bar">
              <span className="quiet">Committed up to {groupDigits(endIndex)}</span>
              {from ? (
                <button
                  type="button"
                  className="button push"
                  onClick={() => change({ from: nextFrom === undefined ? undefined : String(nextFrom) })}
                >
                  {nextFrom === undefined ? 'Newest' : 'Next'}
                </button>
              ) : (
                items[0] &&
                items[0].index > firstIndex && (
                  <button
                    type="button"
                    className="button push"
                    onClick={() => change({ from: String(Math.max(firstIndex, (items[0]?.index ?? 0) - PAGE)) })}
                  >
                    Older
                  </button>
                )
              )}
            </footer>
          </>
        )}
      </AsyncContent>
    </Panel>
  );
}

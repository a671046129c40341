import { useState } from 'react';
import { api, type Schema } from '../api/client';
import { useApiQuery } from '../api/query';
import { ConfigDialog } from '../config/ConfigDialog';
import { ConfigTable } from '../config/ConfigTable';
import { AsyncContent } from '../ui/AsyncContent';
import { Choice, Input } from '../ui/Field';
import { Panel } from '../ui/Panel';

/** The configurations that can change while nodes run: those of one node, or the defaults of all. */
export function NodeConfigs({ node: id }: { node: number }) {
  const [source, setSource] = useState<'cluster' | 'node'>('node');
  const [filter, setFilter] = useState('');
  const [edited, setEdited] = useState<Schema['ConfigEntry']>();
  const path = { node: source === 'node' ? String(id) : 'default' };
  const query = useApiQuery(['node', path.node, 'configs'], (fetch) =>
    api.GET('/api/v1/nodes/{node}/configs', { params: { path }, fetch }),
  );
  const sources = [
    ['node', `Node ${id}`],
    ['cluster', 'All nodes'],
  ] as const;
  return (
    <Panel
      title="Dynamic configuration"
      aside={<Choice label="Applies to" value={source} options={sources} change={setSource} />}
      actions={
        <Input
          data-filter
          type="search"
          aria-label="Filter configuration"
          placeholder="Filter  /"
          value={filter}
          change={setFilter}
        />
      }
      bare
    >
      <AsyncContent of={query}>
        {({ items }) => (
          <ConfigTable items={items} filter={filter} needs={['alterConfigs', 'cluster']} edit={setEdited} />
        )}
      </AsyncContent>
      {edited && (
        <ConfigDialog
          entry={edited}
          source={source}
          confirm="delete"
          call={(body, dryRun) => (fetch) =>
            api.PATCH('/api/v1/nodes/{node}/configs', { params: { path, query: { dryRun } }, body, fetch })
          }
          close={() => setEdited(undefined)}
        >
          <p className="quiet">
            {source === 'node'
              ? `Applies to node ${id} only.`
              : 'Applies to all nodes that have no value of their own.'}
          </p>
        </ConfigDialog>
      )}
    </Panel>
  );
}

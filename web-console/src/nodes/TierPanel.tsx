import { Fragment } from 'react';
import { api, type Call, type Schema } from '../api/client';
import { useApiQuery } from '../api/query';
import { AsyncContent } from '../ui/AsyncContent';
import { ShowRequest } from '../ui/Curl';
import { bytes, plural } from '../ui/numbers';
import { Panel } from '../ui/Panel';
import { Pill, type Tone } from '../ui/Pill';

const states: Record<string, [Tone, string]> = {
  ready: ['ok', 'Ready'],
  checking: ['candidate', 'Checking'],
  failing: ['down', 'Failing'],
  unconfigured: ['warning', 'No store'],
};

const call: Call<Schema['TierStatus']> = (fetch) => api.GET('/api/v1/tier', { fetch });

/** The object store, and each node's access to it. */
export function TierPanel() {
  // Seldom, because each request lists the store.
  const query = useApiQuery(['tier'], call, { everyMs: 30_000 });
  return (
    <Panel title="Tiered storage" actions={<ShowRequest of={[call]} />}>
      <AsyncContent of={query}>
        {(status) => (
          <div className="stack">
            {status.url || status.generation ? (
              <Store {...status} />
            ) : (
              <span className="quiet">
                No object store is configured. With <code>jofka.tier.url</code>, topics can keep more records than the
                disks hold.
              </span>
            )}
            {status.waitingTopics.length > 0 && (
              <div className="notice leader">
                <strong>Not tiered: {status.waitingTopics.join(', ')}</strong>
                <span>
                  Set <code>remote.storage.enable=true</code> again once the cluster has a store.
                </span>
              </div>
            )}
          </div>
        )}
      </AsyncContent>
    </Panel>
  );
}

function Store({ url, remoteBytes, nodes, unknownPrefixes = [] }: Schema['TierStatus']) {
  return (
    <dl className="facts">
      <dt>Store</dt>
      <dd>{url ? <code>{url}</code> : 'not configured on this node'}</dd>
      <dt>Remote size</dt>
      <dd>{bytes(remoteBytes)}</dd>
      {unknownPrefixes.length > 0 && (
        <>
          <dt>Other data</dt>
          <dd title={unknownPrefixes.slice(0, 20).join('\n')}>
            {plural(unknownPrefixes.length, 'folder')} that this cluster neither uses nor deletes
          </dd>
        </>
      )}
      {nodes.map(({ node, state, problem, pendingBytes }) => {
        const [tone, name] = states[state] ?? ['neutral', 'Unknown'];
        return (
          <Fragment key={node}>
            <dt>Node {node}</dt>
            <dd className="bar">
              <Pill tone={tone}>{name}</Pill>
              {pendingBytes > 0 && <span>{bytes(pendingBytes)} to upload</span>}
              <span className="quiet">{problem}</span>
            </dd>
          </Fragment>
        );
      })}
    </dl>
  );
}

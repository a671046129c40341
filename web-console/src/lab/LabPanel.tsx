import { useState } from 'react';
import { api, type Schema } from '../api/client';
import { useApiMutation } from '../api/mutation';
import { useApiQuery } from '../api/query';
import { useServingNode } from '../api/serving';
import { AsyncContent } from '../ui/AsyncContent';
import { Choice } from '../ui/Field';
import { Panel } from '../ui/Panel';
import { ProblemNotice } from '../ui/Problem';
import { defaultNode } from './defaultNode';
import { FaultDialog } from './FaultDialog';
import { LinkDialog } from './LinkDialog';
import { type Verb, verbsFor } from './verbs';

interface LabPanelProps {
  nodes: number[];
  chosen?: number;
  choose: (node: number) => void;
}

/** Absent unless the nodes were started with the failure lab. */
export function LabPanel({ nodes, chosen, choose }: LabPanelProps) {
  const query = useApiQuery(['lab'], (fetch) => api.GET('/api/v1/lab', { fetch }), { everyMs: 1_000 });
  const [verb, setVerb] = useState<Verb | 'link'>();
  const heal = useApiMutation<Schema['Lab']>();
  const self = useServingNode()?.self;
  const node = chosen ?? defaultNode(nodes, self);
  const close = () => setVerb(undefined);
  if (node === undefined || (query.data ? !query.data.enabled : !query.error)) {
    return null;
  }
  return (
    <Panel
      title="Failure lab"
      actions={
        query.data?.faults.length ? (
          <button
            type="button"
            className="button"
            onClick={() => heal.mutate((fetch) => api.POST('/api/v1/lab/heal', { fetch }))}
          >
            Heal all
          </button>
        ) : undefined
      }
    >
      <AsyncContent of={query}>
        {(lab) => (
          <div className="stack">
            <Choice
              label="Node"
              value={String(node)}
              options={nodes.map((id) => [String(id), `Node ${id}`] as const)}
              change={(id) => Number(id) !== chosen && choose(Number(id))}
            />
            {self !== undefined && <span className="quiet">Node {self} serves this page.</span>}
            <div className="bar">
              {verbsFor(lab, node).map(({ id, name }) => (
                <button key={id} type="button" className="button" onClick={() => setVerb(id)}>
                  {name}…
                </button>
              ))}
              <button type="button" className="button" onClick={() => setVerb('link')}>
                Link…
              </button>
            </div>
            <Faults lab={lab} />
            <ProblemNotice error={heal.error} />
            {verb === 'link' && <LinkDialog nodes={nodes} from={node} close={close} />}
            {verb && verb !== 'link' && <FaultDialog verb={verb} node={node} close={close} />}
          </div>
        )}
      </AsyncContent>
    </Panel>
  );
}

function Faults({ lab }: { lab: Schema['Lab'] }) {
  return (
    <ul className="faults">
      {lab.faults.map((fault) => (
        <li key={`${fault.verb} ${fault.node} ${fault.from} ${fault.to}`}>
          {fault.verb === 'link' ? `Link ${fault.from} → ${fault.to}` : `Node ${fault.node}: ${fault.verb}`}
          <span className="quiet">
            {fault.delayMs !== undefined && ` ${fault.delayMs} ms delay`}
            {fault.lossPercent !== undefined && ` ${fault.lossPercent}% loss`}, ends in {fault.secondsLeft} s
          </span>
        </li>
      ))}
    </ul>
  );
}

import { Link } from '@tanstack/react-router';
import { useState } from 'react';
import { api, type Schema } from '../api/client';
import { useApiMutation } from '../api/mutation';
import { useApiQuery } from '../api/query';
import { Action } from '../ui/Action';
import { groupDigits } from '../ui/numbers';
import { Panel } from '../ui/Panel';
import { Pill, type Tone } from '../ui/Pill';
import { ProblemNotice } from '../ui/Problem';
import { texts } from './findings';
import { PromoteDialog } from './PromoteDialog';

const tones: Record<string, Tone> = {
  following: 'ok',
  promoted: 'neutral',
  planned: 'candidate',
  skipped: 'warning',
  rehearsal: 'warning',
};
const isCopy = ({ state }: Schema['LinkedTopic']) => !['promoted', 'planned', 'skipped'].includes(state);

/** Shows the listed state until the source has answered with the lag. */
export function LinkPanel({ listed }: { listed: Schema['LinkInfo'] }) {
  const path = { link: listed.spec.name };
  const current = useApiQuery(['link', path], (fetch) => api.GET('/api/v1/links/{link}', { params: { path }, fetch }));
  const { topics, findings } = current.data && !current.error ? current.data : listed;
  const { paused } = listed;
  const [isPromoting, setPromoting] = useState(false);
  const mutation = useApiMutation();
  const toggle = () =>
    mutation.mutate((fetch) =>
      api.PATCH('/api/v1/links/{link}', { params: { path }, body: { paused: !paused }, fetch }),
    );
  return (
    <Panel
      title={path.link}
      aside={
        <>
          {paused && <Pill tone="warning">paused</Pill>}
          {listed.finished && <Pill tone="neutral">finished</Pill>}
          <span className="quiet">
            {listed.spec.purpose} from cluster {listed.sourceClusterId}
          </span>
        </>
      }
      actions={
        <>
          <Action needs={['alter', 'cluster']} onClick={toggle}>
            {paused ? 'Resume' : 'Pause'}
          </Action>
          {topics.some(isCopy) && (
            <Action needs={['alter', 'cluster']} primary onClick={() => setPromoting(true)}>
              Promote
            </Action>
          )}
        </>
      }
    >
      <ProblemNotice error={mutation.error} />
      {texts(findings, 'error').map((error) => (
        <div key={error} className="notice down">
          {error}
        </div>
      ))}
      {texts(findings, 'note').map((note) => (
        <div key={note} className="notice">
          {note}
        </div>
      ))}
      <div className="scroll" tabIndex={0}>
        <table className="grid">
          <thead>
            <tr>
              <th>Topic</th>
              <th>State</th>
              <th className="number">Partitions</th>
              <th className="number">Lag</th>
              <th>Detail</th>
            </tr>
          </thead>
          <tbody>
            {topics.map(({ name, state, partitions, lag, completeUntil, detail }) => (
              <tr key={name}>
                <td>
                  {state === 'planned' ? (
                    name
                  ) : (
                    <Link to="/topics/$topic/messages" params={{ topic: name }}>
                      {name}
                    </Link>
                  )}
                </td>
                <td>
                  <Pill tone={tones[state] ?? 'down'}>{state}</Pill>
                </td>
                <td className="number">{partitions}</td>
                <td className="number">{lag === undefined ? 'unknown' : groupDigits(lag)}</td>
                <td>{detail ?? (lag !== 0 && completeUntil && `Complete until ${completeUntil}`)}</td>
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      {isPromoting && <PromoteDialog link={path.link} close={() => setPromoting(false)} />}
    </Panel>
  );
}

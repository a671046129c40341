import { IconPlayerPlay } from '@tabler/icons-react';
import { Link } from '@tanstack/react-router';
import { useState } from 'react';
import { api, type Schema } from '../api/client';
import { useApiMutation } from '../api/mutation';
import { useApiQuery } from '../api/query';
import { Action } from '../ui/Action';
import { AsyncContent } from '../ui/AsyncContent';
import { duration, groupDigits } from '../ui/numbers';
import { Panel } from '../ui/Panel';
import { ProblemNotice } from '../ui/Problem';
import { DemoDialog } from './DemoDialog';

type Load = Schema['DemoLoad'];

/** Generates records to watch, without an application. */
export function DemoPanel() {
  const query = useApiQuery(['demo'], (fetch) => api.GET('/api/v1/demo', { fetch }), { everyMs: 1_000 });
  const [choosing, setChoosing] = useState(false);
  const start = useApiMutation<Load>();
  return (
    <Panel title="Demo load">
      <AsyncContent of={query}>
        {({ items }) => {
          const running = items.filter((load) => load.running);
          const ended = running.length === 0 ? items.at(-1) : undefined;
          return (
            <div className="stack wide">
              {running.map((load) => (
                <RunningLoad key={load.id} load={load} />
              ))}
              {ended && <LoadStats load={ended} />}
              {running.length === 0 && !ended && <p>Start producers and a consumer group to see records move.</p>}
              <div className="bar">
                {running.length === 0 && (
                  <Action
                    needs={['alter', 'cluster']}
                    primary
                    disabled={start.isPending}
                    onClick={() => start.mutate((fetch) => api.POST('/api/v1/demo', { body: {}, fetch }))}
                  >
                    <IconPlayerPlay size={16} aria-hidden /> Start demo load
                  </Action>
                )}
                <Action needs={['alter', 'cluster']} onClick={() => setChoosing(true)}>
                  {running.length === 0 ? 'Customize…' : 'Start another…'}
                </Action>
              </div>
              <ProblemNotice error={start.error} />
              {choosing && <DemoDialog close={() => setChoosing(false)} />}
            </div>
          );
        }}
      </AsyncContent>
    </Panel>
  );
}

function RunningLoad({ load }: { load: Load }) {
  const stop = useApiMutation<Load>();
  return (
    <>
      <LoadStats load={load} />
      <div className="bar">
        <button
          type="button"
          className="button"
          disabled={stop.isPending}
          onClick={() =>
            stop.mutate((fetch) => api.DELETE('/api/v1/demo/{load}', { params: { path: { load: load.id } }, fetch }))
          }
        >
          Stop
        </button>
        <span className="quiet">ends in {duration(load.secondsLeft * 1000)}</span>
      </div>
      <ProblemNotice error={stop.error} />
    </>
  );
}

function LoadStats({ load }: { load: Load }) {
  const { topic = 'demo', group = 'demo' } = load.spec;
  return (
    <dl className="facts">
      <dt>Topic</dt>
      <dd>
        <Link to="/topics/$topic/messages" params={{ topic }} search={{ from: 'live' }}>
          {topic}
        </Link>
      </dd>
      <dt>Acknowledged</dt>
      <dd data-testid="acknowledged">
        {groupDigits(load.acknowledged)}
        {load.failed > 0 && <span className="quiet">, {groupDigits(load.failed)} failed</span>}
      </dd>
      <dt>Consumed</dt>
      <dd>
        {groupDigits(load.consumed)} by{' '}
        <Link to="/groups/$group" params={{ group }}>
          {group}
        </Link>
      </dd>
      <dt>Longest interruption</dt>
      <dd>{duration(load.longestPauseMs)}</dd>
      {load.checked !== undefined && (
        <>
          <dt>Lost</dt>
          <dd>
            {groupDigits(load.lost ?? 0)}{' '}
            <span className="quiet">of {groupDigits(load.checked)} acknowledged records</span>
          </dd>
        </>
      )}
    </dl>
  );
}

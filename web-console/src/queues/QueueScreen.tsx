import { getRouteApi, Link } from '@tanstack/react-router';
import { Fragment, useEffect, useState } from 'react';
import { api, type Call, type Schema } from '../api/client';
import { useApiMutation } from '../api/mutation';
import { useApiQuery } from '../api/query';
import { formatConfigValue } from '../config/units';
import { Action } from '../ui/Action';
import { AsyncContent } from '../ui/AsyncContent';
import { Chart } from '../ui/Chart';
import { ShowRequest } from '../ui/Curl';
import { duration, plural, abbreviate } from '../ui/numbers';
import { Panel } from '../ui/Panel';
import { ProblemNotice } from '../ui/Problem';
import { JobPanel } from './JobPanel';
import { PushPanel } from './PushPanel';
import { QueueState } from './queueColumns';
import { RecordsPanel, states } from './RecordsPanel';
import { SchedulesPanel } from './SchedulesPanel';

type Queue = Schema['QueueInfo'];

const route = getRouteApi('/queues/$queue');

/** Ten minutes, at one sample a second. */
const MAX_SAMPLES = 600;

export function QueueScreen() {
  const { queue: name } = route.useParams();
  const { state } = route.useSearch();
  const navigate = route.useNavigate();
  const params = { path: { queue: name } };
  const call: Call<Queue> = (fetch) => api.GET('/api/v1/queues/{queue}', { params, fetch });
  const query = useApiQuery(['queue', name], call, { everyMs: 1_000 });
  const pause = useApiMutation<Queue>();
  const paused = query.data?.paused || query.data?.push?.state === 'disabled';
  const toggle = () =>
    pause.mutate((fetch) =>
      api.PUT('/api/v1/queues/{queue}', { params, body: { configs: { 'queue.paused': !paused } }, fetch }),
    );
  return (
    <div className="page">
      <div className="head">
        <h1>{name}</h1>
        {query.data && <QueueState of={query.data} />}
        <div className="push bar">
          <ShowRequest of={[call]} />
          {query.data && (
            <Action needs={['alterConfigs', 'group', name]} onClick={toggle}>
              {paused ? 'Resume' : 'Pause'}
            </Action>
          )}
        </div>
      </div>
      <ProblemNotice error={pause.error} />
      <AsyncContent of={query}>
        {(queue) => (
          <>
            <Warnings of={queue} />
            <RecordsPanel
              of={queue}
              state={states.find((one) => one === state) ?? 'dead'}
              setState={(next) => void navigate({ search: { state: next }, replace: true })}
            />
            <History key={name} of={queue} at={query.dataUpdatedAt} />
            <JobPanel of={queue} />
            <SchedulesPanel queue={name} />
            {queue.push && <PushPanel queue={name} of={queue.push} />}
            <Details of={queue} />
          </>
        )}
      </AsyncContent>
    </div>
  );
}

function Warnings({ of: { blocked, expired } }: { of: Queue }) {
  return (
    <>
      {blocked && (
        <div className="notice down" role="alert">
          {blocked}
        </div>
      )}
      {expired > 0 && (
        <div className="notice">
          The queue has lost {plural(expired, 'record')} that no worker had accepted, because they or their topics were
          deleted.
        </div>
      )}
    </>
  );
}

function History({ of: queue, at }: { of: Queue; at: number }) {
  // a time axis needs two samples
  const [samples, setSamples] = useState([{ at: at - 1_000, queue }]);
  useEffect(
    () => setSamples((before) => [...before.filter((one) => one.at < at).slice(1 - MAX_SAMPLES), { at, queue }]),
    [at, queue],
  );
  const times = samples.map((one) => one.at / 1000);
  const line = (name: 'ready' | 'locked' | 'delayed' | 'dead', colour: string) => ({
    name,
    colour,
    values: samples.map((one) => one.queue[name]),
  });
  return (
    <Panel title="Since this page was opened" bare>
      <div className="charts">
        <Chart
          title="Records"
          times={times}
          unit={abbreviate}
          lines={[
            line('ready', '--follower'),
            line('locked', '--ok'),
            line('delayed', '--leader'),
            line('dead', '--down'),
          ]}
        />
        <Chart
          title="Waiting time"
          times={times}
          unit={duration}
          lines={[
            { name: 'next record', colour: '--follower', values: samples.map((one) => one.queue.oldestSeconds * 1000) },
          ]}
        />
      </div>
    </Panel>
  );
}

function Details({ of: { topics, members, coordinator, configs, units } }: { of: Queue }) {
  return (
    <Panel title="Details">
      <dl className="facts">
        <dt>Topics</dt>
        <dd>
          {topics.map((topic, at) => (
            <span key={topic}>
              {at > 0 && ', '}
              <Link to="/topics/$topic/messages" params={{ topic }}>
                {topic}
              </Link>
            </span>
          ))}
        </dd>
        <dt>Share consumers</dt>
        <dd>{members}</dd>
        <dt>Coordinator</dt>
        <dd>
          <Link to="/nodes/$node" params={{ node: String(coordinator) }}>
            Node {coordinator}
          </Link>
        </dd>
        {Object.entries(configs).map(([key, value]) => (
          <Fragment key={key}>
            <dt>{key}</dt>
            <dd>{formatConfigValue({ name: key, unit: units?.[key] }, value) || 'none'}</dd>
          </Fragment>
        ))}
      </dl>
    </Panel>
  );
}

import { useEffect, useState } from 'react';
import { api, type Schema } from '../api/client';
import { useApiQuery } from '../api/query';
import { formatClock, duration, groupDigits } from '../ui/numbers';
import { Panel } from '../ui/Panel';
import { demoLoadDuring, stepsOf } from './recoverySteps';

const SHOWN = 3;

/** Shows a stopwatch and the recovery steps of each failure. */
export function Incidents() {
  const query = useApiQuery(['incidents'], (fetch) => api.GET('/api/v1/incidents', { fetch }), { everyMs: 500 });
  const demo = useApiQuery(['demo'], (fetch) => api.GET('/api/v1/demo', { fetch }), { everyMs: 1_000 });
  const incidents = query.data?.items.slice(0, SHOWN) ?? [];
  if (incidents.length === 0) {
    return null;
  }
  return (
    <Panel title="Recovery" bare>
      {incidents.map((incident, at) => (
        <Stopwatch
          key={incident.id}
          incident={incident}
          demoLoad={demoLoadDuring(incident, demo.data?.items)}
          short={at > 0 && incident.done}
        />
      ))}
    </Panel>
  );
}

interface StopwatchProps {
  incident: Schema['Incident'];
  demoLoad?: Schema['DemoLoad'];
  /** Show only the total time. For completed incidents that are not the newest. */
  short: boolean;
}

function Stopwatch({ incident, demoLoad, short }: StopwatchProps) {
  const [now, setNow] = useState(Date.now);
  useEffect(() => {
    if (!incident.done) {
      const timer = setInterval(() => setNow(Date.now()), 100);
      return () => clearInterval(timer);
    }
  }, [incident.done]);
  const steps = stepsOf(incident);
  const passed = Math.max(0, now - Date.parse(incident.at));
  return (
    <article className="stopwatch" aria-label={incident.sentence ?? incident.cause}>
      <h3>{incident.sentence ?? incident.cause}</h3>
      <output data-done={incident.done}>
        {duration(incident.done ? Math.max(...steps.map(({ ms = 0 }) => ms)) : passed)}
      </output>
      {!short && (
        <ol>
          <li className="done">
            <span>Started</span>
            <time>{formatClock(incident.at)}</time>
          </li>
          {steps.map(({ name, ms }) => (
            <li key={name} className={ms === undefined ? undefined : 'done'}>
              <span>{name}</span>
              <time>{ms === undefined ? '…' : `+${duration(ms)}`}</time>
            </li>
          ))}
          {demoLoad?.checked !== undefined && (
            <li
              className={demoLoad.lost ? 'lost-records' : 'done'}
              title="The demo load checks that its acknowledged records are in the log"
            >
              <span>Acknowledged records lost</span>
              <time>
                {groupDigits(demoLoad.lost ?? 0)} of {groupDigits(demoLoad.checked)}
              </time>
            </li>
          )}
        </ol>
      )}
    </article>
  );
}

import { Fragment } from 'react';
import { api } from '../api/client';
import { useApiQuery } from '../api/query';
import { Panel } from '../ui/Panel';

/** Absent if the queue has no schedules. */
export function SchedulesPanel({ queue }: { queue: string }) {
  const { data } = useApiQuery(
    ['queue schedules', queue],
    (fetch) => api.GET('/api/v1/queues/{queue}/schedules', { params: { path: { queue } }, fetch }),
    { everyMs: 5_000 },
  );
  if (!data?.items.length) {
    return null;
  }
  return (
    <Panel title="Schedules">
      <dl className="facts">
        {data.items.map(({ name, spec, nextTime, error }) => (
          <Fragment key={name}>
            <dt>{name}</dt>
            <dd>
              <code>{spec.cron}</code> in {spec.timeZone}, {spec.paused ? 'paused' : `next at ${nextTime ?? ''}`}.{' '}
              {error}
            </dd>
          </Fragment>
        ))}
      </dl>
      {data.nextPageToken && (
        <p>
          The queue has more schedules. <code>jofka schedule list</code> shows all.
        </p>
      )}
    </Panel>
  );
}

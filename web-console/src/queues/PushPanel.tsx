import { api, type Schema } from '../api/client';
import { useApiMutation } from '../api/mutation';
import { useApiQuery } from '../api/query';
import { Action } from '../ui/Action';
import { formatTime, duration, plural } from '../ui/numbers';
import { Panel } from '../ui/Panel';
import { ProblemNotice } from '../ui/Problem';

const SHOWN = 10;

const result = ({ status, error, durationMs }: Schema['PushAttempt']) =>
  `${error ?? `Status ${status}.`} It took ${duration(durationMs)}.`;

export function PushPanel({
  queue,
  of: { url, state, failures, lastError, lastSuccess, throttledUntil, where },
}: {
  queue: string;
  of: Schema['Push'];
}) {
  const params = { path: { queue } };
  const attempts = useApiQuery(
    ['queue attempts', queue],
    (fetch) => api.GET('/api/v1/queues/{queue}/push/attempts', { params, fetch }),
    { everyMs: 2_000 },
  );
  const test = useApiMutation<Schema['PushAttempt']>();
  const actions = (
    <Action
      needs={['alterConfigs', 'group', queue]}
      onClick={() => test.mutate((fetch) => api.POST('/api/v1/queues/{queue}/push/test', { params, fetch }))}
    >
      Send a test
    </Action>
  );
  return (
    <Panel title="Push" actions={actions}>
      <ProblemNotice error={test.error ?? attempts.error} />
      {test.data && <p role="status">Test: {result(test.data)}</p>}
      <dl className="facts">
        <dt>Endpoint</dt>
        <dd>{url}</dd>
        <dt>Filter</dt>
        <dd>{where ?? 'none'}</dd>
        <dt>State</dt>
        <dd>
          {throttledUntil ? `${state} until ${formatTime(throttledUntil)}` : state}
          {failures > 0 && `, ${plural(failures, 'failure')} in a row`}
        </dd>
        <dt>Last success</dt>
        <dd>{lastSuccess ? formatTime(lastSuccess) : 'none'}</dd>
        <dt>Last error</dt>
        <dd>{lastError ?? 'none'}</dd>
        <dt>Recent attempts</dt>
        <dd>
          {attempts.data?.items.slice(0, SHOWN).map((one) => {
            const record = one.record
              ? `${one.record.topic}:${one.record.partition}:${one.record.offset}`
              : 'a deleted record';
            return (
              <div key={`${one.time} ${record}`}>
                {formatTime(one.time)}, {record}: {result(one)}
              </div>
            );
          })}
        </dd>
      </dl>
    </Panel>
  );
}

import { getRouteApi } from '@tanstack/react-router';
import { useState } from 'react';
import { api, type Call, type Schema } from '../api/client';
import { useApiMutation } from '../api/mutation';
import { useApiQuery } from '../api/query';
import { Action } from '../ui/Action';
import { AsyncContent } from '../ui/AsyncContent';
import { ShowRequest } from '../ui/Curl';
import { formatTime } from '../ui/numbers';
import { Panel } from '../ui/Panel';
import { Pill } from '../ui/Pill';
import { PlanDialog } from '../ui/PlanDialog';
import { ProblemNotice } from '../ui/Problem';
import { damagedIn, formatOffsetRanges } from './damage';

type Report = Schema['DamageReport'];

const route = getRouteApi('/topics/$topic/partitions/$partition');

/** The damage in the replicas of one partition. */
export function PartitionScreen() {
  const { topic, partition } = route.useParams();
  const params = { path: { topic, partition: Number(partition) } };
  const describe: Call<Report> = (fetch) =>
    api.GET('/api/v1/topics/{topic}/partitions/{partition}/damage', { params, fetch });
  const repair =
    (body: Schema['RepairSpec']): Call<Report> =>
    (fetch) =>
      api.POST('/api/v1/topics/{topic}/partitions/{partition}/damage/repair', { params, body, fetch });
  const query = useApiQuery(['damage', topic, partition], describe, { everyMs: 1_000 });
  const scrub = useApiMutation<Report>();
  const [accepting, setAccepting] = useState(false);
  const [accepted, setAccepted] = useState<Report>();
  return (
    <>
      <ProblemNotice error={scrub.error} />
      {accepted?.partition === params.path.partition && (
        <div className="notice" role="status">
          {accepted.givenUp.length > 0
            ? `Offsets given up: ${formatOffsetRanges(accepted.givenUp)}.`
            : 'No records were given up.'}
        </div>
      )}
      <Panel
        title={`Partition ${partition}`}
        bare
        aside={query.data && <Summary report={query.data} />}
        actions={
          <>
            <ShowRequest of={[describe, repair({ scrub: true })]} />
            <Action
              needs={['alter', 'cluster']}
              title="Reads all replicas to find damage"
              onClick={() => scrub.mutate(repair({ scrub: true }))}
            >
              Check now
            </Action>
            {query.data && damagedIn(query.data).some(({ lost }) => lost) && (
              <Action needs={['alter', 'cluster']} danger onClick={() => setAccepting(true)}>
                Accept loss…
              </Action>
            )}
          </>
        }
      >
        <AsyncContent of={query}>{({ replicas }) => <Replicas replicas={replicas} />}</AsyncContent>
      </Panel>
      {accepting && (
        <PlanDialog<Report>
          title={`Accept the loss of records in ${topic}, partition ${partition}`}
          action="Accept loss"
          confirm={topic}
          close={() => setAccepting(false)}
          done={setAccepted}
          call={(dryRun) => (dryRun ? describe : repair({ acceptLoss: true }))}
          plan={(report) => <Loss report={report} />}
        />
      )}
    </>
  );
}

function Summary({ report }: { report: Report }) {
  const damaged = damagedIn(report);
  if (damaged.length === 0) {
    return (
      <span className="quiet">
        {report.replicas.some(({ error }) => error) ? 'Not all replicas answer' : 'No damage found'}
      </span>
    );
  }
  return (
    <span className="quiet">
      {damaged.some(({ lost }) => lost)
        ? 'Some records have no intact copy'
        : 'The damage is being repaired from other replicas'}
    </span>
  );
}

function Replicas({ replicas }: { replicas: Schema['ReplicaDamage'][] }) {
  return (
    <div className="scroll" tabIndex={0}>
      <table className="grid">
        <thead>
          <tr>
            <th>Replica</th>
            <th>Damage</th>
            <th>Created or last checked (UTC)</th>
          </tr>
        </thead>
        <tbody>
          {replicas.map(({ node, damaged, scrubbing, scrubbedMs, error }) => (
            <tr key={node}>
              <td>Node {node}</td>
              <td>
                <div className="stack">
                  {damaged.map(({ startOffset, endOffset, file, cause, lost }) => (
                    <div key={`${file} ${startOffset}`} className="bar">
                      <Pill tone={lost ? 'down' : 'warning'}>{lost ? 'Lost' : 'Being repaired'}</Pill>
                      <span>
                        {endOffset - startOffset > 1 ? 'Offsets' : 'Offset'}{' '}
                        {formatOffsetRanges([{ startOffset, endOffset }])}
                      </span>
                      <code>{file}</code>
                      <span className="quiet">{cause}</span>
                    </div>
                  ))}
                  {damaged.length === 0 &&
                    (error ? <span className="quiet">Unknown. {error}</span> : <Pill tone="ok">None</Pill>)}
                </div>
              </td>
              <td>{scrubbing ? 'Checking…' : scrubbedMs && formatTime(scrubbedMs)}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

/** Lists all damaged offsets, because accepting the loss also discards records that only a stopped replica has. */
function Loss({ report }: { report: Report }) {
  const damaged = damagedIn(report);
  const silent = report.replicas.filter(({ error }) => error).map(({ node }) => `node ${node}`);
  return (
    <>
      <div className="notice down">
        <strong>Damaged offsets: {formatOffsetRanges(damaged) || 'none'}</strong>
        <span>
          Records that no running replica has intact are given up for good, and readers skip them. If you have a copy of
          the file, restore it instead.
        </span>
      </div>
      {silent.length > 0 && (
        <div className="notice leader">
          No answer from {silent.join(', ')}. Start all replicas first: they may have the records.
        </div>
      )}
    </>
  );
}

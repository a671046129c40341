import { api, type Call, type Schema } from '../api/client';
import { useApiQuery } from '../api/query';
import { AsyncContent } from '../ui/AsyncContent';
import { ShowRequest } from '../ui/Curl';
import { groupDigits } from '../ui/numbers';
import { Panel } from '../ui/Panel';
import { Pill } from '../ui/Pill';

const getResilience: Call<Schema['Resilience']> = (fetch) => api.GET('/api/v1/resilience', { fetch });

/** Whether the cluster survives the loss of a node, with the reasons and their repairs. */
export function ResiliencePanel() {
  const query = useApiQuery(['resilience'], getResilience);
  return (
    <Panel
      title="Resilience"
      aside={query.data && <Verdict of={query.data} />}
      actions={<ShowRequest of={[getResilience]} />}
    >
      <AsyncContent of={query}>
        {({ summary, risks, totalRisks }) => (
          <>
            <p>{summary}</p>
            {risks.length > 0 && (
              <details>
                <summary>
                  What to repair (
                  {totalRisks > risks.length ? `the first ${risks.length} of ${groupDigits(totalRisks)}` : totalRisks})
                </summary>
                {risks.map(({ detail, command }) => (
                  <p key={detail}>
                    {detail}
                    <br />
                    {command && <code>{command}</code>}
                  </p>
                ))}
              </details>
            )}
          </>
        )}
      </AsyncContent>
    </Panel>
  );
}

function Verdict({ of }: { of: Schema['Resilience'] }) {
  if (!of.hasQuorum) {
    return <Pill tone="down">No quorum</Pill>;
  }
  return of.survivesAnyNode ? <Pill tone="ok">Survives a failure</Pill> : <Pill tone="warning">At risk</Pill>;
}

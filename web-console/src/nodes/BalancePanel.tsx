import { Link } from '@tanstack/react-router';
import { type ReactNode, useState } from 'react';
import { api, type Call, type Schema } from '../api/client';
import { useApiMutation } from '../api/mutation';
import { useApiQuery } from '../api/query';
import { Action } from '../ui/Action';
import { AsyncContent } from '../ui/AsyncContent';
import { ShowRequest } from '../ui/Curl';
import { bytes, groupDigits, plural } from '../ui/numbers';
import { Panel } from '../ui/Panel';
import { Pill } from '../ui/Pill';
import { PlanDialog } from '../ui/PlanDialog';
import { ProblemNotice } from '../ui/Problem';

const ALTER = ['alter', 'cluster'] as const;
const SHOWN = 100;

const states = {
  balanced: ['ok', 'Balanced'],
  moving: ['candidate', 'Moving'],
  waiting: ['warning', 'Waiting'],
  proposed: ['neutral', 'Moves proposed'],
  off: ['neutral', 'Off'],
} as const;
const modes = [
  ['auto', 'Automatic'],
  ['propose', 'Propose only'],
  ['off', 'Off'],
] as const;
const reasons = {
  replace: 'A node is gone',
  rack: 'Spans more racks or nodes',
  spread: 'Evens out replicas',
  leader: 'Evens out leaders',
};

const getStatus: Call<Schema['BalanceStatus']> = (fetch) => api.GET('/api/v1/balance', { fetch });
const getMoves: Call<Schema['ReassignmentPage']> = (fetch) =>
  api.GET('/api/v1/reassignments', { params: { query: { limit: SHOWN } }, fetch });
const getPins: Call<Schema['TopicPinsPage']> = (fetch) =>
  api.GET('/api/v1/balance/pins', { params: { query: { limit: SHOWN } }, fetch });

/** The balancer's mode, and the running moves, proposed moves and pins, if there are any. */
export function BalancePanel() {
  const status = useApiQuery(['balance'], getStatus);
  const moves = useApiQuery(['reassignments'], getMoves, { everyMs: 2_000 });
  const pins = useApiQuery(['pins'], getPins);
  const { mutate, error } = useApiMutation<unknown>();
  const [applying, setApplying] = useState(false);
  return (
    <>
      <ProblemNotice error={error} />
      <Panel
        title="Balancing"
        aside={status.data && <Pill tone={states[status.data.state][0]}>{states[status.data.state][1]}</Pill>}
        actions={
          <>
            <ShowRequest of={[getStatus, getMoves, getPins]} />
            <Action needs={ALTER} onClick={() => setApplying(true)}>
              Balance now…
            </Action>
          </>
        }
      >
        <AsyncContent of={status}>
          {({ mode: current, waitsFor }) => (
            <div className="bar">
              <span className="quiet">Mode</span>
              {modes.map(([mode, name]) => (
                <Action
                  key={mode}
                  needs={ALTER}
                  primary={mode === current}
                  aria-pressed={mode === current}
                  onClick={() => mutate((fetch) => api.PUT('/api/v1/balance', { body: { mode }, fetch }))}
                >
                  {name}
                </Action>
              ))}
              <span>{waitsFor}</span>
            </div>
          )}
        </AsyncContent>
      </Panel>
      {!status.error && <ProblemNotice error={moves.error ?? pins.error} />}
      <Listing title="Running moves" total={moves.data?.total}>
        <Moves moves={moves.data?.items} headings={['Left to copy', 'Action']}>
          {({ topic, partition, remainingBytes }) => (
            <>
              <td>{remainingBytes === undefined ? 'unknown' : bytes(remainingBytes)}</td>
              <td>
                <Action
                  needs={ALTER}
                  onClick={() =>
                    mutate((fetch) =>
                      api.DELETE('/api/v1/reassignments/{topic}/{partition}', {
                        params: { path: { topic, partition } },
                        fetch,
                      }),
                    )
                  }
                >
                  Cancel and pin
                </Action>
              </td>
            </>
          )}
        </Moves>
      </Listing>
      <Listing title="Proposed moves" total={status.data?.proposed}>
        <Moves moves={status.data?.proposals} headings={['Reason', 'Action']}>
          {({ topic, partition, reason }) => (
            <>
              <td>{reasons[reason]}</td>
              <td>
                <Action
                  needs={ALTER}
                  onClick={() =>
                    mutate((fetch) =>
                      api.PUT('/api/v1/balance/pins/{topic}', {
                        params: { path: { topic }, query: { partition } },
                        fetch,
                      }),
                    )
                  }
                >
                  Pin
                </Action>
              </td>
            </>
          )}
        </Moves>
      </Listing>
      <Listing title="Pinned topics" total={pins.data?.total}>
        <Grid headings={['Topic', 'Pinned partitions', 'Action']}>
          {pins.data?.items.map(({ topic, partitions }) => (
            <tr key={topic}>
              <TopicCell topic={topic} />
              <td>{partitions.length > 20 ? plural(partitions.length, 'partition') : partitions.join(', ')}</td>
              <td>
                <Action
                  needs={ALTER}
                  onClick={() =>
                    mutate((fetch) =>
                      api.DELETE('/api/v1/balance/pins/{topic}', { params: { path: { topic } }, fetch }),
                    )
                  }
                >
                  Release
                </Action>
              </td>
            </tr>
          ))}
        </Grid>
      </Listing>
      {applying && <BalanceDialog close={() => setApplying(false)} />}
    </>
  );
}

function BalanceDialog({ close }: { close: () => void }) {
  return (
    <PlanDialog<Schema['ReassignmentPage']>
      title="Balance replicas now"
      action="Start moves"
      close={close}
      call={(dryRun) => (fetch) =>
        api.POST('/api/v1/reassignments', {
          params: { query: { dryRun: dryRun || undefined } },
          body: { strategy: 'balance' },
          fetch,
        })
      }
      plan={({ items, total }) => (
        <>
          <p>
            {plural(total, 'partition')} will move. This can include partitions that were pinned by a manual assignment
            or a cancelled move.
          </p>
          {total > 0 && <Moves moves={items.slice(0, SHOWN)} />}
        </>
      )}
    />
  );
}

function Listing({ title, total, children }: { title: string; total?: number; children: ReactNode }) {
  return total ? (
    <Panel
      title={title}
      bare
      aside={<span className="quiet">{total > SHOWN ? `first ${SHOWN} of ${groupDigits(total)}` : total}</span>}
    >
      {children}
    </Panel>
  ) : null;
}

interface MovesProps<T> {
  moves?: T[];
  /** Headings of the cells that `children` adds to each row. */
  headings?: string[];
  children?: (move: T) => ReactNode;
}

function Moves<T extends Schema['Reassignment']>({ moves = [], headings = [], children }: MovesProps<T>) {
  return (
    <Grid headings={['Topic', 'Partition', 'From node', 'To node', 'Replicas afterwards', ...headings]}>
      {moves.map((move) => (
        <tr key={`${move.topic} ${move.partition}`}>
          <TopicCell topic={move.topic} />
          <td>{move.partition}</td>
          <td>{move.removing.join(', ') || '–'}</td>
          <td>{move.adding.join(', ') || '–'}</td>
          <td>{move.replicas.join(', ')}</td>
          {children?.(move)}
        </tr>
      ))}
    </Grid>
  );
}

function Grid({ headings, children }: { headings: string[]; children: ReactNode }) {
  return (
    <div className="scroll" tabIndex={0}>
      <table className="grid">
        <thead>
          <tr>
            {headings.map((heading) => (
              <th key={heading}>{heading}</th>
            ))}
          </tr>
        </thead>
        <tbody>{children}</tbody>
      </table>
    </div>
  );
}

function TopicCell({ topic }: { topic: string }) {
  return (
    <td>
      <Link to="/topics/$topic/partitions" params={{ topic }}>
        {topic}
      </Link>
    </td>
  );
}

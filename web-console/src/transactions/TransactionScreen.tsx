import { getRouteApi, Link } from '@tanstack/react-router';
import { useState } from 'react';
import { api, type Call, type Schema } from '../api/client';
import { useApiQuery } from '../api/query';
import { Action } from '../ui/Action';
import { AsyncContent, EmptyState } from '../ui/AsyncContent';
import { ShowRequest } from '../ui/Curl';
import { formatTime, duration, plural } from '../ui/numbers';
import { Panel } from '../ui/Panel';
import { PlanDialog } from '../ui/PlanDialog';
import { remainingMs, openDurationMs, seconds, TransactionState } from './transactionColumns';

type Transaction = Schema['Transaction'];

const route = getRouteApi('/transactions/$transaction');

export function TransactionScreen() {
  const { transaction } = route.useParams();
  const [aborting, setAborting] = useState(false);
  const params = { path: { transaction } };
  const call: Call<Transaction> = (fetch) => api.GET('/api/v1/transactions/{transaction}', { params, fetch });
  const query = useApiQuery(['transaction', transaction], call, { everyMs: 1_000 });
  return (
    <div className="page">
      <div className="head">
        <h1>{transaction}</h1>
        {query.data && (
          <>
            <TransactionState state={query.data.state} />
            <span className="quiet">{times(query.data)}</span>
          </>
        )}
        <div className="push bar">
          <ShowRequest of={[call]} />
          {query.data?.state === 'ongoing' && (
            <Action needs={['alter', 'cluster']} danger onClick={() => setAborting(true)}>
              Abort…
            </Action>
          )}
        </div>
      </div>
      <AsyncContent of={query}>{(data) => <Content of={data} />}</AsyncContent>
      {aborting && (
        <PlanDialog<Transaction>
          title={`Abort the transaction of ${transaction}`}
          action="Abort transaction"
          confirm={transaction}
          close={() => setAborting(false)}
          call={(dryRun) => (fetch) =>
            api.POST('/api/v1/transactions/{transaction}/abort', {
              params: { ...params, query: { dryRun: dryRun || undefined } },
              fetch,
            })
          }
          plan={(plan) => (
            <div className="notice down">
              <strong>Its records in {plural(partitionsOf(plan), 'partition')} disappear.</strong>
              <span>
                The producer is fenced. Abort only if it is gone: it would end the transaction itself otherwise, or time
                out.
              </span>
            </div>
          )}
        />
      )}
    </div>
  );
}

const partitionsOf = ({ partitions = [] }: Transaction) =>
  partitions.reduce((all, topic) => all + topic.partitions.length, 0);

function times(transaction: Transaction) {
  const open = openDurationMs(transaction);
  const left = remainingMs(transaction);
  return [
    open !== undefined && `for ${seconds(open)}`,
    transaction.state === 'ongoing' &&
      left !== undefined &&
      (left > 0 ? `times out in ${seconds(left)}` : 'timing out'),
  ]
    .filter(Boolean)
    .join(', ');
}

function Content({ of: transaction }: { of: Transaction }) {
  const { partitions = [], groups = [], coordinator, startedAt } = transaction;
  return (
    <>
      <Panel title="Partitions">
        {partitions.length === 0 ? (
          <EmptyState title="No partitions">Partitions join a transaction with their first record.</EmptyState>
        ) : (
          <dl className="facts">
            {partitions.map(({ topic, partitions: numbers }) => (
              <div key={topic} style={{ display: 'contents' }}>
                <dt>
                  <Link to="/topics/$topic/partitions" params={{ topic }}>
                    {topic}
                  </Link>
                </dt>
                <dd>{numbers.join(', ')}</dd>
              </div>
            ))}
          </dl>
        )}
      </Panel>
      <Panel title="Details">
        <dl className="facts">
          <dt>Offsets of groups</dt>
          <dd>
            {groups.length === 0
              ? 'none'
              : groups.map((group, at) => (
                  <span key={group}>
                    {at > 0 && ', '}
                    <Link to="/groups/$group" params={{ group }}>
                      {group}
                    </Link>
                  </span>
                ))}
          </dd>
          <dt>Producer</dt>
          <dd>
            id {transaction.producerId}, epoch {transaction.producerEpoch}
          </dd>
          {startedAt && (
            <>
              <dt>Started</dt>
              <dd>{formatTime(startedAt)}</dd>
            </>
          )}
          {transaction.timeoutMs !== undefined && (
            <>
              <dt>Timeout</dt>
              <dd>{duration(transaction.timeoutMs)}</dd>
            </>
          )}
          {coordinator !== undefined && (
            <>
              <dt>Coordinator</dt>
              <dd>
                <Link to="/nodes/$node" params={{ node: String(coordinator) }}>
                  Node {coordinator}
                </Link>
              </dd>
            </>
          )}
        </dl>
      </Panel>
    </>
  );
}

import { IconX } from '@tabler/icons-react';
import { Link } from '@tanstack/react-router';
import { bytes, groupDigits, abbreviate } from '../ui/numbers';
import { Panel } from '../ui/Panel';
import type { MetricSample } from './feed';

interface NodePanelProps {
  node: number;
  sample: MetricSample;
  close: () => void;
}

export function NodePanel({ node, sample, close }: NodePanelProps) {
  const found = sample.nodes.find((each) => each.node === node);
  const facts: [string, string][] = found
    ? [
        ['Responding', found.answers ? 'yes' : 'no'],
        ['Leader of', `${groupDigits(found.leaders)} partitions`],
        ...(found.raft
          ? ([
              ['Quorum', `${found.raft.role}, term ${found.raft.term}`],
              ['Vote', found.raft.votedFor === undefined ? 'none in this term' : `node ${found.raft.votedFor}`],
              [
                'Metadata log',
                `${groupDigits(found.raft.committedOffset)} of ${groupDigits(found.raft.logEndOffset)} committed`,
              ],
            ] as [string, string][])
          : []),
        ...(found.load
          ? ([
              ['Produced', `${abbreviate(found.load.producedRecords)} records/s`],
              ['Consumed', `${abbreviate(found.load.fetchedRecords)} records/s`],
              ['Connections', groupDigits(found.load.clients)],
              ['CPU', `${found.load.cpuPercent.toFixed(0)}%`],
              ['Heap', `${bytes(found.load.heapUsedBytes)} of ${bytes(found.load.heapMaxBytes)}`],
            ] as [string, string][])
          : []),
      ]
    : [['State', 'not in the cluster at this time']];
  return (
    <Panel
      title={`Node ${node}`}
      actions={
        <>
          <Link to="/nodes/$node" params={{ node: String(node) }}>
            Details
          </Link>
          <button type="button" className="button plain icon" aria-label="Close" onClick={close}>
            <IconX size={16} />
          </button>
        </>
      }
    >
      <dl className="facts">
        {facts.map(([name, value]) => (
          <div key={name} style={{ display: 'contents' }}>
            <dt>{name}</dt>
            <dd>{value}</dd>
          </div>
        ))}
      </dl>
    </Panel>
  );
}

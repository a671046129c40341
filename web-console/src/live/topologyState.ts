import type { Schema } from '../api/client';
import type { MetricSample } from './feed';

type NodeSample = Schema['NodeSample'];

export interface TopologyNode {
  id: number;
  state: 'leader' | 'follower' | 'candidate' | 'down';
  voter: boolean;
  leaders: number;
  /** Description of the node, used as its accessible name. */
  sentence: string;
}

export interface TopologyState {
  nodes: TopologyNode[];
  controller?: number;
  /** Votes during an election. */
  votes: { from: number; to: number }[];
  term: number;
  committed: number;
}

/** State of the cluster in a sample. `voters` includes nodes that do not respond. */
export function topologyStateOf(sample: MetricSample, voters: ReadonlySet<number>): TopologyState {
  const raft = sample.nodes.flatMap((node) => (node.raft ? [node.raft] : []));
  const term = Math.max(0, ...raft.map((each) => each.term));
  const elected = sample.controller !== undefined && raft.every(({ role }) => role !== 'candidate');
  return {
    nodes: sample.nodes.map((node) => topologyNode(node, voters, sample.controller)),
    controller: sample.controller,
    votes: elected
      ? []
      : sample.nodes.flatMap(({ node, raft: own }) =>
          own?.term === term && own.votedFor !== undefined && own.votedFor !== node
            ? [{ from: node, to: own.votedFor }]
            : [],
        ),
    term,
    committed: Math.max(0, ...raft.map(({ committedOffset }) => committedOffset)),
  };
}

function topologyNode(node: NodeSample, voters: ReadonlySet<number>, controller?: number): TopologyNode {
  const voter = node.raft ? node.raft.role !== 'observer' : voters.has(node.node);
  const state = stateOf(node, controller);
  const words = {
    leader: 'is the active controller',
    follower: voter ? 'is a standby controller' : 'is a broker',
    candidate: 'is a candidate',
    down: node.answers ? 'is fenced' : 'does not respond',
  }[state];
  return {
    id: node.node,
    state,
    voter,
    leaders: node.leaders,
    sentence: `Node ${node.node} ${words} and leads ${node.leaders} ${node.leaders === 1 ? 'partition' : 'partitions'}`,
  };
}

function stateOf(node: NodeSample, controller?: number): TopologyNode['state'] {
  if (!node.answers || node.fenced) {
    return 'down';
  }
  if (node.raft?.role === 'candidate') {
    return 'candidate';
  }
  return node.node === controller ? 'leader' : 'follower';
}

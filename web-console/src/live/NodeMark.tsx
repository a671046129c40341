import type { Point } from './layout';
import type { TopologyNode } from './topologyState';

interface NodeMarkProps {
  node: TopologyNode;
  place: Point;
  radius: number;
  chosen: boolean;
  choose: () => void;
}

const signs = { leader: 'controller', candidate: 'candidate', follower: '', down: 'down' };

/** A node in the topology. The accessible name of the button is a sentence, so its visible labels are hidden from screen readers. */
export function NodeMark({ node, place, radius, chosen, choose }: NodeMarkProps) {
  return (
    <g transform={`translate(${place.x} ${place.y})`}>
      {/* Outside the button, because the animation would change the size of the button. */}
      {node.state === 'leader' && <circle className="halo" r={radius + 6} />}
      <g
        className={`node ${node.state}${chosen ? ' chosen' : ''}`}
        role="button"
        tabIndex={0}
        aria-label={node.sentence}
        aria-pressed={chosen}
        onClick={choose}
        onKeyDown={(event) => {
          if (event.key === 'Enter' || event.key === ' ') {
            event.preventDefault();
            event.stopPropagation();
            choose();
          }
        }}
      >
        <circle className="body" r={radius} />
      </g>
      <g className={`label ${node.state}`} aria-hidden>
        {node.state === 'leader' && (
          <path className="crown" transform={`translate(0 ${-radius + 1})`} d="M-9 2l-2-11 6 5 5-8 5 8 6-5-2 11z" />
        )}
        <text y="4" className="id">
          {node.id}
        </text>
        <text y={radius + 15}>{signs[node.state] || `leads ${node.leaders}`}</text>
      </g>
    </g>
  );
}

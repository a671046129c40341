import { useServingNode } from '../api/serving';
import { useDisconnectedSince } from '../live/feed';
import { Pill } from '../ui/Pill';

export function Connection() {
  const known = useServingNode();
  const disconnected = useDisconnectedSince() !== undefined;
  return known ? (
    <Pill tone={disconnected ? 'down' : 'ok'} title="The node that serves this page">
      Node {known.self}
    </Pill>
  ) : null;
}

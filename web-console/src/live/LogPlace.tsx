import { Link } from '@tanstack/react-router';
import { useTopics } from '../topics/useTopics';

/** Names the replica of a log event. Nodes identify its partition as `<topic id>-<number>`. */
export function LogPlace({ id, node }: { id: string; node: number }) {
  const cut = id.lastIndexOf('-');
  const partition = id.slice(cut + 1);
  const topic = useTopics().data?.items.find((each) => each.id === id.slice(0, cut))?.name;
  return (
    <>
      {': '}
      {topic ? (
        <Link to="/topics/$topic/partitions/$partition" params={{ topic, partition }}>
          partition {partition} of {topic}
        </Link>
      ) : (
        `partition ${id}`
      )}{' '}
      on node {node}
    </>
  );
}

import { IconX } from '@tabler/icons-react';
import { useEffect, useState } from 'react';
import { useLogin } from '../api/login';
import { type ServingNode, useServingNode } from '../api/serving';
import { useDisconnectedSince } from '../live/feed';
import { duration } from '../ui/numbers';
import { type FailoverTarget, failoverTargets, findTarget, handoverHash, responds } from './failover';
import { previousNode } from './handover';
import { theme } from './theme';
import { hasUnsavedInput } from './unsavedInput';

/** Interval between attempts to find an available node. */
const PROBE_INTERVAL_MS = 500;

/** Warns that the node of this page is not responding, and switches to another node. */
export function ConnectionBanner() {
  const since = useDisconnectedSince();
  if (useLogin() !== 'idle') {
    return null;
  }
  return since === undefined ? <FailoverNotice /> : <Disconnected since={since} />;
}

function Disconnected({ since }: { since: number }) {
  const known = useServingNode();
  useEffect(() => (known ? startFailover(known) : undefined), [known]);
  const others = known ? failoverTargets(known, location) : [];
  return (
    <div className="silence" role="alert">
      <strong>
        {known ? `Node ${known.self}` : 'The node'} has not responded for <Since time={since} />.
      </strong>
      <span>
        The data shown may be out of date.{others.length > 0 && ' This page switches to the next available node:'}
      </span>
      {known &&
        others.map((other) => (
          <a key={other.id} className="button" href={pageAt(other, known)}>
            node {other.id}
          </a>
        ))}
    </div>
  );
}

const pageAt = (other: FailoverTarget, { self }: ServingNode) => other.page + handoverHash(self, theme());

/** Switches to the first available node when this one stops responding, unless unsaved input would be lost. */
function startFailover(known: ServingNode): () => void {
  let timer = 0;
  let over = false;
  const probe = async () => {
    const next = await findTarget(failoverTargets(known, location), responds);
    if (over) {
      return;
    }
    if (next && !hasUnsavedInput()) {
      location.replace(pageAt(next, known));
    }
    timer = window.setTimeout(probe, PROBE_INTERVAL_MS);
  };
  void probe();
  return () => {
    over = true;
    clearTimeout(timer);
  };
}

function FailoverNotice() {
  const [closed, setClosed] = useState(false);
  const self = useServingNode()?.self;
  return previousNode === undefined || self === undefined || closed ? null : (
    <div className="silence moved" role="status">
      <strong>Node {previousNode} stopped responding.</strong>
      <span>This page is now connected to node {self}.</span>
      <button type="button" className="button plain icon" aria-label="Close" onClick={() => setClosed(true)}>
        <IconX size={16} />
      </button>
    </div>
  );
}

function Since({ time }: { time: number }) {
  const [now, setNow] = useState(Date.now);
  useEffect(() => {
    const timer = setInterval(() => setNow(Date.now()), 1_000);
    return () => clearInterval(timer);
  }, []);
  return <>{duration(Math.max(0, now - time))}</>;
}

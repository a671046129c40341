import { useSyncExternalStore } from 'react';
import { api, type Schema } from '../api/client';
import { onLogin } from '../api/login';
import { allAfter, PAGE_SIZE } from '../api/pages';
import type { Right } from '../api/right';
import { Series } from './series';
import { followLive } from './stream';

export type ClusterEvent = Schema['Event'];
export type MetricSample = Schema['MetricSample'];
export type FlowSample = Schema['FlowSample'];

interface Feed {
  events: readonly ClusterEvent[];
  metrics: readonly MetricSample[];
  flow: readonly FlowSample[];
  /** Whether the history from before the page was opened is loaded. */
  caughtUp: boolean;
  disconnectedSince?: number;
}

const events = new Series<ClusterEvent>(5_000);
const metrics = new Series<MetricSample>(900);
const flow = new Series<FlowSample>(2_400);
const watchers = new Set<() => void>();
let caughtUp = false;
let feed: Feed = { events: [], metrics: [], flow: [], caughtUp };
let drawn = 0;

/** Publishes the series and notifies subscribers at most once per frame. */
function publish(disconnectedSince?: number) {
  feed = { events: events.items, metrics: metrics.items, flow: flow.items, caughtUp, disconnectedSince };
  cancelAnimationFrame(drawn);
  drawn = requestAnimationFrame(() => {
    for (const changed of watchers) {
      changed();
    }
  });
}

/** Loads what the node stored before the stream started or while the page was hidden. */
async function catchUp() {
  const query = (after: number) => ({ params: { query: { after, limit: PAGE_SIZE } } });
  await Promise.all([
    allAfter(metrics.lastId, (id) => (fetch) => api.GET('/api/v1/metrics/live', { ...query(id), fetch })).then((all) =>
      metrics.take(all),
    ),
    allAfter(events.lastId, (id) => (fetch) => api.GET('/api/v1/events', { ...query(id), fetch })).then((all) =>
      events.take(all),
    ),
    allAfter(flow.lastId, (id) => (fetch) => api.GET('/api/v1/flow', { ...query(id), fetch })).then((all) =>
      flow.take(all),
    ),
  ]);
  caughtUp = true;
  publish(feed.disconnectedSince);
}

/** The right to see events and metrics. */
export const WATCH: Right = ['describe', 'cluster'];

/** Subscribes to the cluster until the returned function is called. */
export function startFeed(): () => void {
  const end = followLive({
    opened: () => void catchUp().catch(() => undefined),
    event: (item) => events.take([item]),
    metrics: (item) => metrics.take([item]),
    flow: (item) => flow.take([item]),
    received: () => publish(),
    disconnected: () => publish(feed.disconnectedSince ?? Date.now()),
  });
  // Before the login, the node rejected the stream; that does not mean that it is not responding.
  const unsubscribeLogin = onLogin(() => publish());
  return () => {
    end();
    unsubscribeLogin();
    publish();
  };
}

function subscribe(changed: () => void) {
  watchers.add(changed);
  return () => watchers.delete(changed);
}

export const useFeed = (): Feed => useSyncExternalStore(subscribe, () => feed);

/** When the node that serves this page stopped responding. Undefined while it responds. */
export const useDisconnectedSince = () => useSyncExternalStore(subscribe, () => feed.disconnectedSince);

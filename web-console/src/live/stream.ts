import type { Schema } from '../api/client';
import { isAskingToLogIn, onLogin } from '../api/login';
import { root } from '../api/root';

interface Listener {
  /** A new stream is open and starts with new items. */
  opened: () => void;
  event: (item: Schema['Event']) => void;
  metrics: (item: Schema['MetricSample']) => void;
  flow: (item: Schema['FlowSample']) => void;
  /** Called after each item. */
  received: () => void;
  disconnected: () => void;
}

const STREAM_URL = `${root}/api/v1/live`;

/** Metrics arrive every second. A paused node keeps its connections open, so a node without data for this long counts as down. */
const IDLE_TIMEOUT_MS = 2_500;
const RECONNECT_MS = 1_000;

/**
 * Streams all live data over one connection, because browsers allow only six per node for all tabs. The stream is closed
 * while the page is hidden.
 */
export function followLive(listener: Listener): () => void {
  let source: EventSource | undefined;
  let idleTimer = 0;
  let reconnectTimer = 0;
  const resetIdleTimer = () => {
    clearTimeout(idleTimer);
    idleTimer = window.setTimeout(listener.disconnected, IDLE_TIMEOUT_MS);
  };
  const open = () => {
    close();
    if (isAskingToLogIn()) {
      return;
    }
    source = new EventSource(STREAM_URL);
    let resumes = false;
    for (const kind of ['event', 'metrics', 'flow'] as const) {
      source.addEventListener(kind, ({ data }: MessageEvent<string>) => {
        listener[kind](JSON.parse(data));
        resetIdleTimer();
        listener.received();
      });
    }
    source.onopen = () => {
      // The browser resumes a broken connection where it stopped. Only a new stream has to load history.
      if (!resumes) {
        resumes = true;
        listener.opened();
      }
      resetIdleTimer();
    };
    source.onerror = () => {
      clearTimeout(idleTimer);
      listener.disconnected();
      if (source?.readyState === EventSource.CLOSED) {
        reconnectTimer = window.setTimeout(open, RECONNECT_MS);
      }
    };
    resetIdleTimer();
  };
  const close = () => {
    clearTimeout(idleTimer);
    clearTimeout(reconnectTimer);
    source?.close();
  };
  const syncWithVisibility = () => (document.hidden ? close() : open());
  document.addEventListener('visibilitychange', syncWithVisibility);
  const unsubscribeLogin = onLogin(syncWithVisibility);
  syncWithVisibility();
  return () => {
    document.removeEventListener('visibilitychange', syncWithVisibility);
    unsubscribeLogin();
    close();
  };
}

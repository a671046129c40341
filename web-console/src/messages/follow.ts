/** Delay before reopening a stream. The browser does not retry after a status other than 200. */
const RECONNECT_MS = 1_000;

/** Opens the live tail at a URL with a query. The browser resumes broken connections at the last record. */
export function followRecords(address: string, listen: (source: EventSource) => void) {
  let last = '';
  let reconnectTimer: ReturnType<typeof setTimeout> | undefined;
  let source: EventSource;
  const open = () => {
    source = new EventSource(last ? `${address}&cursor=${encodeURIComponent(last)}` : address);
    source.addEventListener('record', ({ lastEventId }: MessageEvent<string>) => {
      last = lastEventId;
    });
    source.onerror = () => {
      if (source.readyState === EventSource.CLOSED) {
        reconnectTimer = setTimeout(open, RECONNECT_MS);
      }
    };
    listen(source);
  };
  open();
  return {
    readyState: () => source.readyState,
    close: () => {
      clearTimeout(reconnectTimer);
      source.close();
    },
  };
}

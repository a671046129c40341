import { useQueryClient } from '@tanstack/react-query';
import { useEffect, useRef, useState } from 'react';
import { api, type Call, run, type Schema } from '../api/client';
import { addProgress, type copyQuery } from './search';
import type { schemaFormatsOf } from './view';

/** Long enough for the node to give up first. */
const PAGE_TIMEOUT_MS = 60_000;

export interface CopyRequest {
  topic: string;
  query: ReturnType<typeof copyQuery> &
    ReturnType<typeof schemaFormatsOf> & { anyOrigin: boolean; again?: boolean; readerVersion?: string };
  body: Schema['CopySpec'];
}

/** The sum of the pages so far. */
export type CopyTotals = Schema['CopyResult'] & {
  dryRun: boolean;
  /** The idempotency key of the next page. It stays until that page is confirmed. */
  key: string;
};

export function copyCall(
  { topic, query, body }: CopyRequest,
  { dryRun, cursor, key }: Partial<CopyTotals> = {},
): Call<Schema['CopyResult']> {
  return (fetch) =>
    api.POST('/api/v1/topics/{topic}/records/copy', {
      params: {
        path: { topic },
        query: { ...query, cursor: cursor || undefined, dryRun: dryRun || undefined },
        header: { 'Idempotency-Key': key },
      },
      body,
      fetch,
    });
}

/** randomUUID is unavailable over plain HTTP to another machine. */
export const newKey = () => crypto.getRandomValues(new Uint32Array(4)).join('-');

/** Copies page after page. A copy that was stopped or has failed continues without repeating a record. */
export function useCopy(request: CopyRequest) {
  const queries = useQueryClient();
  const [state, setState] = useState<{ copied?: CopyTotals; isRunning: boolean; error: Error | null }>({
    isRunning: false,
    error: null,
  });
  const isStopped = useRef(false);
  const stop = () => {
    isStopped.current = true;
  };
  useEffect(
    () => () => {
      isStopped.current = true;
    },
    [],
  );
  const start = async (dryRun: boolean) => {
    const continues = state.copied?.dryRun === dryRun && !state.copied.atEnd;
    let copied = (continues && state.copied) || {
      dryRun,
      key: newKey(),
      copied: 0,
      cursor: '',
      atEnd: false,
      missedOffsets: 0,
      heldBackOffsets: 0,
      progress: { scanned: 0, remaining: 0, failed: 0 },
    };
    let error: Error | null = null;
    isStopped.current = false;
    try {
      while (!copied.atEnd && !isStopped.current) {
        setState({ copied, isRunning: true, error });
        copied = add(copied, await run(copyCall(request, copied), PAGE_TIMEOUT_MS));
      }
    } catch (failure) {
      error = failure as Error;
    }
    setState({ copied, isRunning: false, error });
    void queries.invalidateQueries({ queryKey: ['topic'] });
  };
  return {
    ...state,
    start: (dryRun: boolean) => void start(dryRun),
    stop,
    reset: () => setState({ isRunning: false, error: null }),
  };
}

function add(before: CopyTotals, page: Schema['CopyResult']): CopyTotals {
  return {
    ...page,
    dryRun: before.dryRun,
    key: newKey(),
    copied: before.copied + page.copied,
    missedOffsets: before.missedOffsets + page.missedOffsets,
    heldBackOffsets: before.heldBackOffsets + page.heldBackOffsets,
    otherOrigins: (before.otherOrigins ?? 0) + (page.otherOrigins ?? 0),
    sentBefore: (before.sentBefore ?? 0) + (page.sentBefore ?? 0),
    progress: addProgress(before.progress, page.progress),
  };
}

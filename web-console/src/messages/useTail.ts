import { useEffect, useRef, useState } from 'react';
import type { Problem, Schema } from '../api/client';
import { root } from '../api/root';
import { followRecords } from './follow';
import { type LogRecord, quoteData } from './incoming';
import { type Filters, hasFilters, filterQuery } from './place';
import { Tail } from './tail';
import { isDamage, type Unreadable } from './unreadable';
import type { Preview } from './view';

/** Refresh interval of the list, independent of the rate of records. */
const REFRESH_MS = 200;

interface TailState {
  records: LogRecord[];
  seen: number;
  /** Records received since the list was paused. */
  waiting: number;
  state: 'connecting' | 'open' | 'ended';
  note?: string;
  progress?: Schema['SearchProgress'];
  unreadable: Unreadable[];
}

/** The live tail of a topic. */
export function useTail(
  topic: string,
  partition: number | undefined,
  filters: Filters,
  preview: Preview,
  paused: boolean,
): TailState {
  const [shown, setShown] = useState<TailState>({
    records: [],
    seen: 0,
    waiting: 0,
    state: 'connecting',
    unreadable: [],
  });
  const still = useRef(paused);
  still.current = paused;
  const { readerVersion, ...formats } = preview;
  const address = `${root}/api/v1/topics/${topic}/records?${new URLSearchParams({
    ...filterQuery(filters),
    ...(hasFilters(filters) && { progress: 'true' }),
    ...formats,
    ...(readerVersion && { readerVersion }),
    origin: String(preview.origin),
    maxValueBytes: String(preview.maxValueBytes),
  })}`;
  useEffect(() => {
    const tail = new Tail();
    let note: string | undefined;
    let progress: TailState['progress'];
    let unreadable: Unreadable[] = [];
    const source = followRecords(address, (opened) => {
      opened.addEventListener('record', ({ data }: MessageEvent<string>) => {
        const record = JSON.parse(quoteData(data)) as LogRecord;
        if (partition === undefined || record.partition === partition) {
          tail.add(record);
        }
        if (unreadable.some((each) => each.partition === record.partition)) {
          unreadable = unreadable.filter((each) => each.partition !== record.partition);
        }
      });
      opened.addEventListener('unavailable', ({ data }: MessageEvent<string>) => {
        const found = JSON.parse(data) as Unreadable;
        if (isDamage(found.problem) && (partition === undefined || found.partition === partition)) {
          unreadable = [...unreadable.filter((each) => each.partition !== found.partition), found];
        }
      });
      opened.addEventListener('progress', ({ data }: MessageEvent<string>) => {
        progress = (JSON.parse(data) as Schema['ProgressEvent']).progress;
      });
      opened.addEventListener('lagged', () => {
        note = 'Some records were skipped, because they were deleted or arrived too fast for this page.';
      });
      opened.addEventListener('problem', ({ data }: MessageEvent<string>) => {
        note = (JSON.parse(data) as Problem).detail;
      });
    });
    const timer = setInterval(() => {
      const ready = source.readyState();
      const state = ready === EventSource.OPEN ? 'open' : ready === EventSource.CLOSED ? 'ended' : 'connecting';
      setShown((before) => {
        const records = still.current ? before.records : tail.newest();
        const waiting = still.current ? before.waiting + tail.seen - before.seen : 0;
        const same =
          before.seen === tail.seen &&
          before.records === records &&
          before.state === state &&
          before.waiting === waiting;
        return same && before.note === note && before.progress === progress && before.unreadable === unreadable
          ? before
          : { records, seen: tail.seen, waiting, state, note, progress, unreadable };
      });
    }, REFRESH_MS);
    return () => {
      clearInterval(timer);
      source.close();
    };
  }, [address, partition]);
  return shown;
}

import { useEffect, useRef, useState } from 'react';

export const speeds = ['0.1', '0.25', '0.5', '1'] as const;
export type Speed = (typeof speeds)[number];

/** The time shown: live, or a replay that is paused or playing. */
export interface Playhead {
  live: boolean;
  playing: boolean;
  time: number;
  speed: Speed;
}

const TICK_MS = 100;

interface ReplayParams {
  at?: string;
  speed?: string;
}

/**
 * The URL contains the start of the replay, so that it can be shared. It does not change while the replay plays. At the end
 * of the replay, the view is live again.
 */
export function usePlayhead(
  { at, speed }: ReplayParams,
  newest: number,
  change: (address: ReplayParams) => void,
): Playhead {
  const playing = speeds.find((one) => one === speed);
  const start = at ? Date.parse(at) : Number.NaN;
  // The elapsed time belongs to a start time, so that the first frame after a URL change already shows the new time.
  const [played, setPlayed] = useState({ start, ms: 0 });
  const time = start + (played.start === start ? played.ms : 0);
  const ended = useRef(change);
  ended.current = change;
  useEffect(() => {
    setPlayed({ start, ms: 0 });
    if (!playing || Number.isNaN(start)) {
      return;
    }
    const begun = performance.now();
    const timer = setInterval(() => setPlayed({ start, ms: (performance.now() - begun) * Number(playing) }), TICK_MS);
    return () => clearInterval(timer);
  }, [start, playing]);
  const over = Boolean(playing) && newest > 0 && time >= newest;
  useEffect(() => {
    if (over) {
      ended.current({ at: undefined, speed: undefined });
    }
  }, [over]);
  const live = Number.isNaN(start);
  return { live, playing: !live && playing !== undefined, time: live ? newest : time, speed: playing ?? '0.25' };
}

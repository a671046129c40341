import { IconPlayerPause, IconPlayerPlay } from '@tabler/icons-react';
import { useEffect, useRef } from 'react';
import { Choice } from '../ui/Field';
import { formatClock } from '../ui/numbers';
import { Pill } from '../ui/Pill';
import type { ClusterEvent } from './feed';
import { type Playhead, type Speed, speeds } from './playhead';
import { toneOf } from './tones';

interface TimeBarProps {
  playhead: Playhead;
  from: number;
  to: number;
  events: readonly ClusterEvent[];
  change: (address: { at?: string; speed?: Speed }) => void;
}

/** Timeline of the last minutes. Drag to seek, play at reduced speed, and return to the live view. */
export function TimeBar({ playhead, from, to, events, change }: TimeBarProps) {
  const { live, playing, time, speed } = playhead;
  const at = (moment: number) => new Date(moment).toISOString();
  const toggle = () => change({ at: at(live ? to : time), speed: playing || live ? undefined : speed });
  const pressed = useRef(toggle);
  pressed.current = toggle;
  useEffect(() => {
    const space = (event: KeyboardEvent) => {
      if (event.key === ' ' && event.target === document.body) {
        event.preventDefault();
        pressed.current();
      }
    };
    addEventListener('keydown', space);
    return () => removeEventListener('keydown', space);
  }, []);
  const marks = events.filter((event) => toneOf(event.type) && Date.parse(event.at) >= from);
  return (
    <div className="timebar">
      <button type="button" className="button icon" aria-label={playing || live ? 'Pause' : 'Play'} onClick={toggle}>
        {playing || live ? <IconPlayerPause size={16} /> : <IconPlayerPlay size={16} />}
      </button>
      <div className="track">
        <input
          type="range"
          aria-label="Time"
          aria-valuetext={live ? 'live' : `${formatClock(time)} UTC`}
          min={from}
          max={to}
          step={100}
          value={live ? to : Math.min(to, Math.max(from, time))}
          onChange={({ target }) => change({ at: at(Number(target.value)), speed: undefined })}
        />
        {marks.map((event) => (
          <i
            key={event.id}
            aria-hidden
            className={toneOf(event.type)}
            style={{ left: `${(100 * (Date.parse(event.at) - from)) / Math.max(1, to - from)}%` }}
          />
        ))}
      </div>
      {live ? (
        <Pill tone="ok">Live</Pill>
      ) : (
        <>
          <span className="mono">{formatClock(time)}</span>
          <Choice
            label="Replay speed"
            value={playing ? speed : ''}
            options={speeds.map((each) => [each, `${each}×`] as const)}
            change={(each) => change({ at: at(time), speed: each as Speed })}
          />
          <button type="button" className="button" onClick={() => change({ at: undefined, speed: undefined })}>
            Back to live
          </button>
        </>
      )}
    </div>
  );
}

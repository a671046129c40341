import { useEffect, useRef } from 'react';
import { type DotPath, dotPathsOf, LEG_MS, MAX_DOTS, positionOn } from './dotPaths';
import type { FlowSample } from './feed';
import type { Layout } from './layout';
import { indexAfter } from './series';

interface DotsProps {
  flow: readonly FlowSample[];
  layout: Layout;
  /** Time of the replay. Undefined in the live view. */
  time?: number;
}

/** Samples arrive in bursts, so the live view plays them evenly with this delay. */
const DELAY_MS = 1_000;

/**
 * Animates the flow of records. A dot stands for a sampled count, not a single record. The number of circles is fixed, and
 * every frame moves them directly, without rendering React components.
 */
export function Dots(props: DotsProps) {
  const group = useRef<SVGGElement>(null);
  const latest = useRef(props);
  latest.current = props;
  useEffect(() => {
    const circles = [...(group.current?.children ?? [])] as SVGCircleElement[];
    const moving: (DotPath & { born: number })[] = [];
    let ahead = Number.POSITIVE_INFINITY;
    let shown = -1;
    let frame = 0;
    const draw = (now: number) => {
      const { flow, layout, time } = latest.current;
      const last = flow.at(-1);
      if (last) {
        ahead = Math.min(ahead, Date.now() - Date.parse(last.at));
        const playhead = time ?? Date.now() - ahead - DELAY_MS;
        const due = indexAfter(flow, playhead);
        // After a seek, skip older samples.
        for (const sample of flow.slice(Math.max(shown < 0 ? due : shown, due - 2), due)) {
          for (const count of sample.counts) {
            moving.push(...dotPathsOf(count, layout).map((way) => ({ ...way, born: now + way.wait })));
          }
        }
        shown = due;
      }
      moving.splice(0, moving.length - MAX_DOTS);
      circles.forEach((circle, at) => {
        const dot = moving[at];
        const age = dot ? now - dot.born : -1;
        if (!dot || age < 0 || age > LEG_MS) {
          circle.style.display = 'none';
          return;
        }
        const { x, y } = positionOn(dot, age);
        circle.setAttribute('class', dot.kind);
        circle.setAttribute('r', String(dot.radius));
        circle.setAttribute('transform', `translate(${x.toFixed(1)} ${y.toFixed(1)})`);
        circle.style.display = '';
      });
      for (let at = moving.length - 1; at >= 0; at--) {
        if (now - (moving[at]?.born ?? 0) > LEG_MS) {
          moving.splice(at, 1);
        }
      }
      frame = requestAnimationFrame(draw);
    };
    frame = requestAnimationFrame(draw);
    return () => cancelAnimationFrame(frame);
  }, []);
  return (
    <g ref={group} className="dots" aria-hidden>
      {[...Array(MAX_DOTS).keys()].map((place) => (
        <circle key={place} style={{ display: 'none' }} />
      ))}
    </g>
  );
}

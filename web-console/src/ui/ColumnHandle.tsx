import { type KeyboardEvent, type PointerEvent, useLayoutEffect, useRef, useState } from 'react';

const MIN_PX = 40;
const MAX_PX = 2_000;
const STEP_PX = 24;

interface ColumnHandleProps {
  title: string;
  /** Without a width, the column fits itself. */
  resize: (width?: number) => void;
}

/** The right edge of a column's head. Dragging it or the arrow keys change the width; a double click or Enter resets it. */
export function ColumnHandle({ title, resize }: ColumnHandleProps) {
  const handle = useRef<HTMLDivElement>(null);
  const drag = useRef(0);
  const [width, setWidth] = useState(MIN_PX);
  useLayoutEffect(() => {
    const head = handle.current?.parentElement as HTMLElement;
    const sized = new ResizeObserver(() => setWidth(head.offsetWidth));
    sized.observe(head);
    return () => sized.disconnect();
  }, []);
  const set = (wanted: number) => resize(Math.min(MAX_PX, Math.max(MIN_PX, Math.round(wanted))));
  const begin = (event: PointerEvent) => {
    drag.current = width - event.clientX;
    event.currentTarget.setPointerCapture(event.pointerId);
  };
  const press = ({ key }: KeyboardEvent) => {
    if (key === 'ArrowLeft' || key === 'ArrowRight') {
      set(width + (key === 'ArrowLeft' ? -STEP_PX : STEP_PX));
    } else if (key === 'Enter') {
      resize();
    }
  };
  return (
    <div
      ref={handle}
      className="column-handle"
      role="separator"
      tabIndex={0}
      aria-orientation="vertical"
      aria-label={`Width of ${title}`}
      aria-valuenow={width}
      aria-valuemin={MIN_PX}
      aria-valuemax={MAX_PX}
      onPointerDown={begin}
      onPointerMove={(event) =>
        event.currentTarget.hasPointerCapture(event.pointerId) && set(drag.current + event.clientX)
      }
      onDoubleClick={() => resize()}
      onKeyDown={press}
    />
  );
}

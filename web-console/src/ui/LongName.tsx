import { useLayoutEffect, useRef } from 'react';

/** Characters at the end of a name that stay visible. */
const SUFFIX_LENGTH = 22;

const SEPARATOR = /[.\-_:/ ]/;

/** A name that is shortened in its middle if it does not fit, since long names often differ only at one end. */
export function LongName({ name }: { name: string }) {
  const characters = [...name];
  if (characters.length <= SUFFIX_LENGTH + 12) {
    return name;
  }
  // The end begins with a whole word, unless little of it would be left.
  const word = characters.slice(-SUFFIX_LENGTH - 1, -SUFFIX_LENGTH / 2).findIndex((each) => SEPARATOR.test(each));
  const cut = Math.max(0, word) - SUFFIX_LENGTH;
  return <Shortened key={name} start={characters.slice(0, cut).join('')} end={characters.slice(cut).join('')} />;
}

function Shortened({ start, end }: { start: string; end: string }) {
  const frame = useRef<HTMLSpanElement>(null);
  useLayoutEffect(() => {
    const element = frame.current as HTMLSpanElement;
    const fit = () => closeGap(element.firstElementChild as HTMLElement);
    // In the next frame, since the new width can change the size that is observed.
    const sized = new ResizeObserver(() => requestAnimationFrame(fit));
    sized.observe(element);
    void document.fonts.ready.then(fit);
    return () => sized.disconnect();
  }, []);
  return (
    <span ref={frame} className="long-name">
      <span>{start}</span>
      <span>{end}</span>
    </span>
  );
}

/** Browsers leave the rest of a cut character empty after an ellipsis. This ends the element with its ellipsis. */
function closeGap(element: HTMLElement) {
  element.style.maxWidth = '';
  if (element.scrollWidth <= element.clientWidth) {
    return;
  }
  const text = element.firstChild as Text;
  const context = new OffscreenCanvas(1, 1).getContext('2d') as OffscreenCanvasRenderingContext2D;
  const { fontWeight, fontSize, fontFamily } = getComputedStyle(element);
  context.font = `${fontWeight} ${fontSize} ${fontFamily}`;
  const ellipsis = context.measureText('…').width + 1;
  const room = element.getBoundingClientRect().width;
  const range = document.createRange();
  range.setStart(text, 0);
  for (let length = text.length - 1; length > 0; length--) {
    range.setEnd(text, length);
    const width = range.getBoundingClientRect().width + ellipsis;
    if (width <= room && !SEPARATOR.test(text.data.charAt(length - 1))) {
      element.style.maxWidth = `${width}px`;
      return;
    }
  }
}

import 'uplot/dist/uPlot.min.css';
import { useEffect, useRef } from 'react';
import uPlot from 'uplot';
import { useTheme } from '../app/theme';
import { DURATION_STEPS, durationLabels, ROUND_STEPS } from './axis';
import { withGaps } from './gaps';
import { useDark } from './media';
import { duration } from './numbers';

export interface Line {
  name: string;
  /** Name of a color in tokens.css. */
  colour: string;
  values: (number | null)[];
}

interface ChartProps {
  title: string;
  /** Seconds since 1970. */
  times: number[];
  lines: Line[];
  /** Formats a value. With `duration`, the axis has steps such as 30 s or 5 min. */
  unit: (value: number) => string;
  height?: number;
  /** Maximum gap between samples, in seconds. The line breaks at larger gaps. While nobody looks, nodes take one every 5 s. */
  knownSeconds?: number;
}

/** Minimum top of the scale, so that small counts have integer ticks. */
const MIN_SCALE_TOP = 5;

const colourOf = (token: string) => getComputedStyle(document.documentElement).getPropertyValue(token);

/** A custom property returns light-dark() unresolved, so the color is read from an element that uses it. */
function resolveColour(token: string, element: HTMLElement): string {
  element.style.color = `var(${token})`;
  const colour = getComputedStyle(element).color;
  element.style.color = '';
  return colour;
}

/** Intervals between the labels of the time axis. */
const TICK_SECONDS = [1, 2, 5, 10, 15, 20, 30, 60, 120, 300, 600, 1_800, 3_600];

/** Leaves out the seconds if they are all 0. */
function timeLabels(ticks: number[]): string[] {
  const end = ticks.every((tick) => tick % 60 === 0) ? 16 : 19;
  return ticks.map((tick) => new Date(tick * 1000).toISOString().slice(11, end));
}

/** The width of an axis that has room for its longest label. */
function widthOf(labels: string[], font: string): number {
  const context = new OffscreenCanvas(1, 1).getContext('2d') as OffscreenCanvasRenderingContext2D;
  context.font = font;
  return Math.ceil(Math.max(20, ...labels.map((label) => context.measureText(label).width))) + 12;
}

export function Chart({ title, times, lines, unit, height = 150, knownSeconds = 8 }: ChartProps) {
  const frame = useRef<HTMLDivElement>(null);
  const chart = useRef<uPlot>(null);
  const theme = useTheme();
  const dark = useDark();
  const shape = lines.map(({ name, colour }) => `${name} ${colour}`).join();
  const data = withGaps(
    times,
    lines.map(({ values }) => values),
    knownSeconds,
  ) as uPlot.AlignedData;
  const known = useRef({ data, lines, unit });
  known.current = { data, lines, unit };
  // biome-ignore lint/correctness/useExhaustiveDependencies: colors are fixed at creation, so a theme change recreates the chart
  useEffect(() => {
    const element = frame.current as HTMLDivElement;
    const ink = resolveColour('--ink-2', element);
    const grid = { stroke: resolveColour('--line', element), width: 1 };
    const axis = { stroke: ink, grid, ticks: { show: false }, font: `11px ${colourOf('--sans')}` };
    const isDuration = known.current.unit === duration;
    const plot = new uPlot(
      {
        width: element.clientWidth,
        height,
        padding: [8, 26, 0, 0],
        legend: { show: false },
        cursor: { y: false, points: { size: 5 } },
        scales: { y: { range: (_, __, most) => [0, Math.max(MIN_SCALE_TOP, most * 1.1)] } },
        tzDate: (seconds) => uPlot.tzDate(new Date(seconds * 1000), 'Etc/UTC'),
        axes: [
          { ...axis, space: 56, incrs: TICK_SECONDS, size: 26, values: (_, ticks) => timeLabels(ticks) },
          {
            ...axis,
            size: (_, labels) => widthOf(labels ?? [], axis.font),
            incrs: isDuration ? DURATION_STEPS : ROUND_STEPS,
            space: 24,
            values: (_, ticks) => (isDuration ? durationLabels(ticks) : ticks.map((tick) => known.current.unit(tick))),
          },
        ],
        series: [
          {},
          ...known.current.lines.map(({ name, colour }) => ({
            label: name,
            stroke: resolveColour(colour, element),
            width: 1.6,
            points: { show: false },
          })),
        ],
      },
      known.current.data,
      element,
    );
    chart.current = plot;
    const sized = new ResizeObserver(() => plot.setSize({ width: element.clientWidth, height }));
    sized.observe(element);
    return () => {
      sized.disconnect();
      plot.destroy();
      chart.current = null;
    };
  }, [shape, height, theme, dark]);
  useEffect(() => {
    chart.current?.setData(data);
  });
  const newest = (values: Line['values']) => {
    const value = values.at(-1);
    return typeof value === 'number' ? unit(value) : '–';
  };
  const now = lines.map(({ name, values }) => `${name} ${newest(values)}`).join(', ');
  return (
    <figure className="chart">
      <figcaption>
        <strong>{title}</strong>
        {lines.map(({ name, colour, values }) => (
          <span key={name}>
            <i style={{ background: `var(${colour})` }} />
            {name} <b>{newest(values)}</b>
          </span>
        ))}
      </figcaption>
      <div ref={frame} role="img" aria-label={`${title}: ${now}`} style={{ height }} />
    </figure>
  );
}

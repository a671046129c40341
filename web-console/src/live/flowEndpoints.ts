import type { FlowSample } from './feed';
import { indexAfter } from './series';

export type FlowCount = FlowSample['counts'][number];

/** The topology shows up to `MAX_ENDPOINTS` clients on each side that were active in this time window. */
const WINDOW_MS = 5_000;
const MAX_ENDPOINTS = 5;
export const OTHERS = 'others';

export const sourceOf = ({ client }: FlowCount) => client ?? 'clients';
export const sinkOf = ({ group, client }: FlowCount) => group ?? client ?? 'consumers';

/** Records per second of each client, sorted by name to keep positions stable. */
export interface FlowEndpoints {
  sources: Map<string, number>;
  sinks: Map<string, number>;
}

/** The most active producers and consumer groups shortly before a time. */
export function flowEndpointsAt(flow: readonly FlowSample[], time: number): FlowEndpoints {
  const sources = new Map<string, number>();
  const sinks = new Map<string, number>();
  const add = (rates: Map<string, number>, name: string, records: number) =>
    rates.set(name, (rates.get(name) ?? 0) + (records * 1_000) / WINDOW_MS);
  for (let at = indexAfter(flow, time) - 1; at >= 0; at--) {
    const sample = flow[at] as FlowSample;
    if (Date.parse(sample.at) <= time - WINDOW_MS) {
      break;
    }
    for (const count of sample.counts) {
      if (count.kind === 'produce') {
        add(sources, sourceOf(count), count.records);
      } else if (count.kind === 'fetch') {
        add(sinks, sinkOf(count), count.records);
      }
    }
  }
  return { sources: busiest(sources), sinks: busiest(sinks) };
}

function busiest(rates: Map<string, number>): Map<string, number> {
  const all = [...rates].sort(([, a], [, b]) => b - a);
  const shown = all.length > MAX_ENDPOINTS ? all.slice(0, MAX_ENDPOINTS - 1) : all;
  const rest = all.slice(shown.length).reduce((sum, [, rate]) => sum + rate, 0);
  return new Map([...shown.sort(([a], [b]) => (a < b ? -1 : 1)), ...(rest > 0 ? ([[OTHERS, rest]] as const) : [])]);
}

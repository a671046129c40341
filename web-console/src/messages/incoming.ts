import { type Call, type Schema, send } from '../api/client';
import { TOKEN } from '../files/rawJson';

export type LogRecord = Schema['LogRecord'];

/** Options for values in lists. The node truncates them, so that no record is too large for the browser. */
export const PREVIEW = { maxValueBytes: 2_048 } as const;

/** Turns the keys and values in a response into strings with their JSON text, because JSON.parse would round numbers. */
export function quoteData(json: string): string {
  let out = '';
  let copied = 0;
  let previous = '';
  let start = -1;
  let depth = 0;
  for (const { 0: token, index } of json.matchAll(TOKEN)) {
    if (start < 0) {
      start = token === ':' && (previous === '"key"' || previous === '"value"') ? index + 1 : -1;
    } else if (depth === 0 && (token === ',' || token === '}')) {
      if (previous !== 'null' && !previous.startsWith('"')) {
        out += json.slice(copied, start) + JSON.stringify(json.slice(start, index));
        copied = index;
      }
      start = -1;
    } else {
      depth += '{['.includes(token) ? 1 : '}]'.includes(token) ? -1 : 0;
    }
    previous = token;
  }
  return out + json.slice(copied);
}

/** Wraps a read, so that its keys and values are text, also if the node has decoded them. */
export function asText<T>(call: Call<T>): Call<T> {
  return (fetch = send) =>
    call(async (request) => {
      const response = await fetch(request);
      return response.status === 200 ? new Response(quoteData(await response.text())) : response;
    });
}

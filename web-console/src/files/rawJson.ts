export const TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|[{}[\],:]|[^\s{}[\],:"]+|"/g;

/** Splits a text into consecutive JSON values without white space. JSON.parse would round large numbers. */
function splitValues(text: string): string[] {
  const values: string[] = [];
  let value = '';
  let depth = 0;
  for (const [token] of text.matchAll(TOKEN)) {
    if (depth > 0 || (token !== ',' && token !== ':')) {
      value += token;
      depth += '{['.includes(token) ? 1 : '}]'.includes(token) ? -1 : 0;
      if (depth <= 0) {
        values.push(value);
        value = '';
      }
    }
  }
  return values;
}

const parts = (json: string) => splitValues(json.trim().slice(1, -1));

/** The members of an object as they are written. */
export function rawMembers(json: string): Map<string, string> {
  const all = json.trimStart().startsWith('{') ? parts(json) : [];
  return new Map(
    all.flatMap((name, at) => (at % 2 === 0 ? [[JSON.parse(name) as string, all[at + 1] ?? 'null'] as const] : [])),
  );
}

/** The text of a string, other JSON as it is written, and null for null. */
export const plain = (json = 'null') =>
  json.startsWith('"') || json === 'null' ? (JSON.parse(json) as string | null) : json;

export const rawItems = parts;

/** Why a text is not JSON. */
export function jsonErrorOf(json: string): string | undefined {
  try {
    JSON.parse(json);
    return undefined;
  } catch (error) {
    return (error as Error).message;
  }
}

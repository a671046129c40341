import { jsonTokens } from '../files/rawJson';

/** JSON whose scalars stay as they are written, because JSON.parse would round numbers. */
export type Json = { scalar: string } | { isArray: boolean; members: [name: string, value: Json][] };

const MAX_DEPTH = 100;

/** Parses an object or array. Of a truncated or invalid text, it returns the members before the fault. */
export function treeOf(text: string): Json | undefined {
  if (!/^\s*[{[]/.test(text)) {
    return undefined;
  }
  const root: Json = { isArray: true, members: [] };
  const open = [root];
  const tokens = [...jsonTokens(text)];
  let name: string | undefined;
  for (const [at, [token]] of tokens.entries()) {
    const parent = open.at(-1);
    const isScalar = !'{}[],:'.includes(token);
    if (!parent || (isScalar && at === tokens.length - 1)) {
      break;
    }
    if (open.length > MAX_DEPTH) {
      return undefined;
    }
    if (token === '}' || token === ']') {
      open.pop();
    } else if (isScalar && !parent.isArray && name === undefined) {
      name = unquoted(token);
    } else if (token !== ',' && token !== ':') {
      const value: Json = isScalar ? { scalar: token } : { isArray: token === '[', members: [] };
      parent.members.push([name ?? String(parent.members.length), value]);
      name = undefined;
      if ('members' in value) {
        open.push(value);
      }
    }
  }
  return root.members[0]?.[1];
}

function unquoted(token: string): string {
  try {
    return token.startsWith('"') ? (JSON.parse(token) as string) : token;
  } catch {
    return token;
  }
}

/** The JSON that a string holds, as the payloads of many envelopes do. */
export function embedded(value: Json): Json | undefined {
  if (!('scalar' in value) || !/^"[{[]/.test(value.scalar)) {
    return undefined;
  }
  try {
    const text = unquoted(value.scalar);
    JSON.parse(text);
    return treeOf(text);
  } catch {
    return undefined;
  }
}

function membersOf(value: Json): [string, Json][] {
  const container = embedded(value) ?? value;
  return 'members' in container ? container.members : [];
}

/** The value at a path of names. */
export function valueAt(value: Json | undefined, path: readonly string[]): Json | undefined {
  return path.reduce((parent, wanted) => parent && membersOf(parent).findLast(([name]) => name === wanted)?.[1], value);
}

/** The paths of all values that are no objects. Arrays count as one value. */
export function pathsOf(value: Json, path: string[] = []): string[][] {
  const container = embedded(value) ?? value;
  if ('members' in container && !container.isArray && container.members.length > 0) {
    return container.members.flatMap(([name, member]) => pathsOf(member, [...path, name]));
  }
  return path.length > 0 ? [path] : [];
}

/** The text of a string, and JSON on one line for all else. */
export const cellOf = (value: Json): string => ('scalar' in value ? unquoted(value.scalar) : compact(value));

function compact(value: Json): string {
  if ('scalar' in value) {
    return withoutEscapes(value.scalar);
  }
  const members = value.members.map(
    ([name, member]) => (value.isArray ? '' : `${JSON.stringify(name)}:`) + compact(member),
  );
  return value.isArray ? `[${members.join()}]` : `{${members.join()}}`;
}

/** Replaces the escapes of letters and symbols in JSON, such as those that Python writes, by the characters. */
export function withoutEscapes(json: string): string {
  return json.replace(/\\\\|(?:\\u[0-9a-fA-F]{4})+/g, (escapes) => {
    const text = JSON.parse(`"${escapes}"`) as string;
    return /^(?:(?!["\\])[\p{L}\p{M}\p{N}\p{P}\p{S}])+$/u.test(text) ? text : escapes;
  });
}

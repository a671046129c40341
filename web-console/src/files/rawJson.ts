import { createScanner, type Node, parseTree } from 'jsonc-parser';

/** The tokens of a text as they are written, with their indexes. JSON.parse would round large numbers. */
export function* jsonTokens(text: string): Generator<[token: string, index: number]> {
  const scanner = createScanner(text, true);
  for (scanner.scan(); scanner.getTokenOffset() < text.length; scanner.scan()) {
    yield [text.slice(scanner.getTokenOffset(), scanner.getPosition()), scanner.getTokenOffset()];
  }
}

export const withoutSpaces = (json: string) => Array.from(jsonTokens(json), ([token]) => token).join('');

const raw = (json: string, node?: Node) =>
  node ? withoutSpaces(json.slice(node.offset, node.offset + node.length)) : 'null';

/** The members of an object as they are written, without white space. */
export function rawMembers(json: string): Map<string, string> {
  const members = parseTree(json)?.children?.filter(({ type }) => type === 'property') ?? [];
  return new Map(members.map(({ children = [] }) => [children[0]?.value as string, raw(json, children[1])]));
}

export const rawItems = (json: string) => parseTree(json)?.children?.map((item) => raw(json, item)) ?? [];

/** The text of a string, other JSON as it is written, and null for null. */
export const plain = (json = 'null') =>
  json.startsWith('"') || json === 'null' ? (JSON.parse(json) as string | null) : json;

/** Why a text is not JSON. */
export function jsonErrorOf(json: string): string | undefined {
  try {
    JSON.parse(json);
    return undefined;
  } catch (error) {
    return (error as Error).message;
  }
}

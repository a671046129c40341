import type { Schema } from '../api/client';
import { plain, jsonErrorOf, rawMembers } from '../files/rawJson';

/** Parses a JSON object, or one header per line as name: value. Without a colon, the value is null. */
export function parseHeaders(text: string): { headers: Schema['HeaderInput'][]; error?: string } {
  if (/^\s*[{["]/.test(text)) {
    const error = jsonErrorOf(text) ?? (text.trimStart().startsWith('{') ? undefined : 'It is not an object.');
    return error
      ? { headers: [], error: `Write a JSON object, or one name: value on each line. ${error}` }
      : { headers: [...rawMembers(text)].map(([name, value]) => ({ name, value: plain(value) ?? undefined })) };
  }
  const headers = text
    .split('\n')
    .filter((line) => line.trim())
    .map((line) => {
      const colon = line.indexOf(':');
      return colon < 0
        ? { name: line.trim() }
        : { name: line.slice(0, colon).trim(), value: line.slice(colon + 1).trim() };
    });
  const mistyped = headers.find(({ name }) => name.includes('='));
  return mistyped
    ? { headers: [], error: `Write ${mistyped.name.replace('=', ': ')} with a colon, or use a JSON object.` }
    : { headers };
}

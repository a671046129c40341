import { format } from 'jsonc-parser';
import { jsonErrorOf, withoutSpaces } from '../files/rawJson';

/** Changes only the white space of JSON, because numbers would lose digits in JSON.parse. */
export function pretty(text: string): string {
  if (jsonErrorOf(text)) {
    return text;
  }
  // The library's applyEdits copies the text for each edit.
  const json = withoutSpaces(text);
  const edits = format(json, undefined, { insertSpaces: true, tabSize: 2 });
  const parts = edits.map(({ offset, content }, at) => content + json.slice(offset, edits[at + 1]?.offset));
  return json.slice(0, edits[0]?.offset) + parts.join('');
}

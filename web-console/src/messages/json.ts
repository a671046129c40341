import { jsonErrorOf, TOKEN } from '../files/rawJson';

/** Formats JSON token by token, because numbers would lose digits in JSON.parse. */
export function pretty(text: string): string {
  if (jsonErrorOf(text)) {
    return text;
  }
  const tokens = text.match(TOKEN) ?? [];
  let out = '';
  let depth = 0;
  const line = () => `\n${'  '.repeat(depth)}`;
  tokens.forEach((token, at) => {
    if (token === '{' || token === '[') {
      out += token;
      if (tokens[at + 1] !== '}' && tokens[at + 1] !== ']') {
        depth++;
        out += line();
      }
    } else if (token === '}' || token === ']') {
      if (tokens[at - 1] !== '{' && tokens[at - 1] !== '[') {
        depth--;
        out += line();
      }
      out += token;
    } else if (token === ',') {
      out += token + line();
    } else {
      out += token === ':' ? ': ' : token;
    }
  });
  return out;
}

export type Language = 'json' | 'protobuf' | 'text';

/** A piece of text, and the CSS class that colors it. */
export interface Token {
  from: number;
  to: number;
  style: string;
}

const STRING = String.raw`"[^"\\\n]*(?:\\.[^"\\\n]*)*"`;
const KEYWORDS =
  'syntax|edition|package|import|option|message|enum|oneof|map|repeated|optional|required|reserved|extend|service|rpc|returns';

/** The names of the groups are those of the styles. */
const patterns = {
  json: new RegExp(
    String.raw`(?<name>${STRING}(?=\s*:))|(?<string>${STRING})|(?<literal>-?\d[\d.eE+-]*|\b(?:true|false|null)\b)`,
    'g',
  ),
  protobuf: new RegExp(
    String.raw`(?<comment>//.*|/\*[^]*?(?:\*/|$))|(?<string>${STRING})|(?<name>\b(?:${KEYWORDS})\b(?! *= *\d))|(?<literal>\b(?:\d+|true|false)\b)`,
    'g',
  ),
};

/** Whether a text is meant as a JSON object or array. A log line such as "[INFO] started" is not. */
export const looksLikeJson = (text: string) => /^\s*(\{|\[\s*["{[\]\d-])/.test(text);

export function* tokensOf(text: string, language: Language): Generator<Token> {
  for (const { 0: token, index, groups = {} } of language === 'text' ? [] : text.matchAll(patterns[language])) {
    yield { from: index, to: index + token.length, style: `json-${Object.keys(groups).find((name) => groups[name])}` };
  }
}

const JSON_TOKEN = new RegExp(String.raw`${STRING}|[{}[\],:]|[^ \t\r\n{}[\],:"]+|".*`, 'g');

const expectations = {
  value: 'Expected a value, such as "text", 12.5, true or null.',
  name: 'Expected a name in double quotes.',
  colon: 'Expected a colon.',
};

function isScalar(token: string): boolean {
  try {
    JSON.parse(token);
    return true;
  } catch {
    return false;
  }
}

/** The first syntax error. The messages of JSON.parse differ between browsers, and not all have a position. */
export function jsonSyntaxError(text: string): { from: number; to: number; message: string } | undefined {
  const closers: string[] = [];
  let expected = 'value' as keyof typeof expectations | 'comma';
  let previous = { from: 0, to: 0, token: '' };
  const message = () =>
    expected !== 'comma'
      ? expectations[expected]
      : closers.length > 0
        ? `Expected a comma or ${closers.at(-1)}.`
        : 'Expected the end of the text.';
  for (const { 0: token, index: from } of text.matchAll(JSON_TOKEN)) {
    const to = from + token.length;
    if (token === closers.at(-1) && (expected === 'comma' || previous.token === '{' || previous.token === '[')) {
      closers.pop();
      expected = 'comma';
    } else if (expected === 'value' && (token === '{' || token === '[')) {
      closers.push(token === '{' ? '}' : ']');
      expected = token === '{' ? 'name' : 'value';
    } else if (expected === 'value' && isScalar(token)) {
      expected = 'comma';
    } else if (expected === 'name' && token.startsWith('"') && isScalar(token)) {
      expected = 'colon';
    } else if (expected === 'colon' && token === ':') {
      expected = 'value';
    } else if (expected === 'comma' && token === ',' && closers.length > 0) {
      expected = closers.at(-1) === '}' ? 'name' : 'value';
    } else {
      return { from, to, message: message() };
    }
    previous = { from, to, token };
  }
  return expected === 'comma' && closers.length === 0
    ? undefined
    : { from: previous.from, to: previous.to, message: message() };
}

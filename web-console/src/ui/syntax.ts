import { type ParseError, parse, printParseErrorCode } from 'jsonc-parser';
import { jsonTokens } from '../files/rawJson';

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
const PROTOBUF = new RegExp(
  String.raw`(?<comment>//.*|/\*[^]*?(?:\*/|$))|(?<string>${STRING})|(?<name>\b(?:${KEYWORDS})\b(?! *= *\d))|(?<literal>\b(?:\d+|true|false)\b)`,
  'g',
);

/** Whether a text is meant as a JSON object or array. A log line such as "[INFO] started" is not. */
export const looksLikeJson = (text: string) => /^\s*(\{|\[\s*["{[\]\d-])/.test(text);

export function* tokensOf(text: string, language: Language): Generator<Token> {
  for (const { 0: token, index, groups = {} } of language === 'protobuf' ? text.matchAll(PROTOBUF) : []) {
    yield { from: index, to: index + token.length, style: `json-${Object.keys(groups).find((name) => groups[name])}` };
  }
  const tokens = language === 'json' ? [...jsonTokens(text)] : [];
  for (const [at, [token, from]] of tokens.entries()) {
    if (/^("|-?\d|(true|false|null)$)/.test(token)) {
      const style = !token.startsWith('"') ? 'literal' : tokens[at + 1]?.[0] === ':' ? 'name' : 'string';
      yield { from, to: from + token.length, style: `json-${style}` };
    }
  }
}

const messages: Partial<Record<ReturnType<typeof printParseErrorCode>, string>> = {
  PropertyNameExpected: 'Expected a name in double quotes.',
  ColonExpected: 'Expected a colon.',
  CommaExpected: 'Expected a comma.',
  CloseBraceExpected: 'Expected a comma or }.',
  CloseBracketExpected: 'Expected a comma or ].',
  EndOfFileExpected: 'Expected the end of the text.',
  UnexpectedEndOfString: 'The string is not closed.',
  InvalidCommentToken: 'JSON has no comments.',
  InvalidSymbol: 'Expected a value, or a name in double quotes.',
};

/** The first syntax error. The messages of JSON.parse differ between browsers, and not all have a position. */
export function jsonSyntaxError(text: string): { from: number; to: number; message: string } | undefined {
  const errors: ParseError[] = [];
  parse(text, errors, { disallowComments: true });
  return errors.map(({ error, offset, length }) => ({
    from: Math.min(offset, text.length - 1),
    to: offset + length,
    message: messages[printParseErrorCode(error)] ?? 'Expected a value, such as "text", 12.5, true or null.',
  }))[0];
}

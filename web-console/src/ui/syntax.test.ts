import { expect, test } from 'vitest';
import { jsonSyntaxError, type Language, tokensOf } from './syntax';

const styled = (text: string, language: Language) =>
  [...tokensOf(text, language)].map(({ from, to, style }) => `${style.slice(5)} ${text.slice(from, to)}`);

test('names, strings, literals and comments have their styles', () => {
  expect(styled('{"a": "b:1", "c": -1.5}', 'json')).toEqual(['name "a"', 'string "b:1"', 'name "c"', 'literal -1.5']);
  expect(styled('message A { string message = 1; } // "x"', 'protobuf')).toEqual([
    'name message',
    'literal 1',
    'comment // "x"',
  ]);
});

test('a syntax error is marked where it is', () => {
  expect(jsonSyntaxError('{"a":1 "b":2}')).toEqual({ from: 7, to: 10, message: 'Expected a comma.' });
  expect(jsonSyntaxError('[1,]')).toMatchObject({ from: 3 });
  expect(jsonSyntaxError('{"a":[1')).toEqual({ from: 6, to: 7, message: 'Expected a comma or ].' });
});

test('it accepts what JSON.parse accepts, after any character is removed or replaced', () => {
  const json = '{"a": [1, -2.5e3, {}, [], null], "b\\n": {"c": "d\\"", "e": true}}';
  for (let at = 0; at < json.length; at++) {
    for (const other of ['', ...'{}[],:"\\0x \n']) {
      const text = json.slice(0, at) + other + json.slice(at + 1);
      const parse = expect(() => JSON.parse(text), text);
      (jsonSyntaxError(text) ? parse : parse.not).toThrow();
    }
  }
});

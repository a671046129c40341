import { expect, test } from 'vitest';
import { cellOf, type Json, pathsOf, treeOf, valueAt, withoutEscapes } from './jsonTree';

const cell = (json: string, ...path: string[]) => {
  const value = valueAt(treeOf(json), path);
  return value && cellOf(value);
};

test('fields keep their digits, also in JSON that a string holds', () => {
  const json = String.raw`{"id":9007199254740993,"a.b":[1.50,{}],"payload":"{\"city\":\"K\\u00f6ln\"}"}`;
  expect(pathsOf(treeOf(json) as Json)).toEqual([['id'], ['a.b'], ['payload', 'city']]);
  expect([cell(json, 'id'), cell(json, 'a.b'), cell(json, 'payload', 'city'), cell(json, 'other')]).toEqual([
    '9007199254740993',
    '[1.50,{}]',
    'Köln',
    undefined,
  ]);
});

test('a truncated value has only its complete scalars', () => {
  expect([cell('{"a":1,"b":12', 'a'), cell('{"a":1,"b":12', 'b'), cell('{"b":"un, finished', 'b')]).toEqual([
    '1',
    undefined,
    undefined,
  ]);
});

test('text and very deep JSON are no trees', () => {
  expect([treeOf('plain'), treeOf('['.repeat(5_000))]).toEqual([undefined, undefined]);
});

test('only the escapes of visible characters are resolved', () => {
  expect(withoutEscapes(String.raw`"Garc\u00eda \ud83d\ude00 \u0022 \u200b C:\\u00ed"`)).toBe(
    String.raw`"García 😀 \u0022 \u200b C:\\u00ed"`,
  );
});

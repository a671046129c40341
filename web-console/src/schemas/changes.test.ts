import { expect, test } from 'vitest';
import { changesOf } from './changes';

const changed = (...schemas: Parameters<typeof changesOf>) =>
  changesOf(...schemas)
    ?.filter(({ kind }) => kind !== 'same')
    .map(({ kind, text }) => `${kind} ${text.trim()}`);
const numbered = (count: number, prefix = 'line') => Array.from({ length: count }, (_, at) => `${prefix} ${at + 1}`);

test('the layout of JSON and line endings make no difference', () => {
  expect(changesOf({ schema: '{"a":[1]}' }, { schema: '{ "a":\r\n[ 1 ] }' })).toEqual([]);
  expect(changesOf({ schema: 'message A {\r\n}\r\n' }, { schema: 'message A {\n}' })).toEqual([]);
});

test('a new last member is one added line', () => {
  expect(changed({ schema: '{"a":1}' }, { schema: '{"a":1,"b":2}' })).toEqual(['added "b": 2']);
});

test('defaults that are equal as doubles differ', () => {
  expect(changed({ schema: '[9007199254740992]' }, { schema: '[9007199254740993]' })).toEqual([
    'removed 9007199254740992',
    'added 9007199254740993',
  ]);
});

test('a version can differ only in its references or metadata', () => {
  const using = (version: number) => ({ schema: '"A"', references: [{ name: 'A', subject: 'a', version }] });
  expect(changed(using(1), using(2))).toEqual(['removed reference A: a, version 1', 'added reference A: a, version 2']);
  expect(changed(using(1), { ...using(1), metadata: { owner: 'ann' } })).toContain('added "owner": "ann"');
});

test('distant lines are skipped, and the others keep their numbers', () => {
  const lines = changesOf({ schema: numbered(100).join('\n') }, { schema: numbered(100).toSpliced(49, 1).join('\n') });
  expect(lines?.filter(({ kind }) => kind !== 'same').map(({ text }) => text)).toEqual([
    '41 unchanged lines',
    'line 50',
    '42 unchanged lines',
  ]);
  expect(lines?.at(-2)).toEqual({ kind: 'same', text: 'line 58', before: 58, after: 57 });
});

test('too many changes are not reported as none', () => {
  expect(changesOf({ schema: 'a' }, { schema: numbered(3_000).join('\n') })).toBeUndefined();
});

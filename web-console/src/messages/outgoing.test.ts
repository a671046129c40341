import { expect, test } from 'vitest';
import { bodyOf, schemalessPart } from './outgoing';

test.each([
  ['{"id": 9007199254740993}', '"value":{"id": 9007199254740993}'],
  ['[7]\n', '"valueBase64":"WzddCg=="'],
  ['[7', '"value":"[7"'],
  ['null', '"value":"null"'],
])('the text %j is stored with its bytes and without a type header', (text, member) => {
  const { members } = schemalessPart('value', 'text', text, false);
  expect(bodyOf({ records: [members] })).toBe(`{"records":[{${member}}]}`);
});

import { expect, test } from 'vitest';
import { fromFirstMatch, splitAtMatches } from './matches';

test('matches are found in any case, and special characters mean themselves', () => {
  expect(splitAtMatches('Köln, KÖLN', 'köln')).toEqual(['', 'Köln', ', ', 'KÖLN', '']);
  expect(splitAtMatches('a-1.5 (x) 125', '-1.5 (')).toEqual(['a', '-1.5 (', 'x) 125']);
  expect(splitAtMatches('a', '')).toEqual(['a']);
});

test('a late match moves into view', () => {
  expect(fromFirstMatch(`${'x'.repeat(300)}"city":"Köln"`, 'köln', 12)).toBe('…xxxx"city":"Köln"');
  expect(fromFirstMatch('{"city":"Köln"}', 'köln', 12)).toBe('{"city":"Köln"}');
});

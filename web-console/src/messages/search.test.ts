import { expect, test } from 'vitest';
import { curlOf } from '../api/curl';
import { append, type SearchResult, pageCall, type Search } from './search';

function page(next: string, remaining: number, firstFailure?: string): SearchResult {
  return {
    records: [{ partition: 0, offset: remaining }],
    progress: { scanned: 10, remaining, failed: firstFailure ? 2 : 0, firstFailure },
    next,
    atEnd: false,
    unreadable: [],
  };
}

test('pages add up, and the first failure stays', () => {
  const found = [page('a', 25), page('b', 15, 'first'), page('c', 5, 'second')].reduce(append);
  expect(found).toMatchObject({
    next: 'c',
    atEnd: false,
    stalled: false,
    progress: { scanned: 30, remaining: 5, failed: 4, firstFailure: 'first' },
  });
  expect(found.records.map(({ offset }) => offset)).toEqual([25, 15, 5]);
});

test('a search that does not advance is stalled, not complete', () => {
  expect(append(page('a', 5), page('a', 5))).toMatchObject({ stalled: true, atEnd: false });
});

test.each([undefined, 2])(
  'later pages of partition %s keep the filter, the order and the upper bound',
  async (partition) => {
    const search: Search = {
      topic: 't',
      partition,
      place: { kind: 'newest' },
      filters: { where: 'true' },
      until: '2026-01-02T00:00:00Z',
    };
    expect(await curlOf(pageCall(search, '7'))).toMatch(
      /where=true&order=newest&to=2026-01-02T00:00:00Z.*(cursor|offset)=7/,
    );
  },
);

import { type Call, run } from './client';

interface Page<T> {
  items: T[];
  total: number;
  nextPageToken?: string;
}

/** Maximum page size of the REST API. */
export const PAGE = 1_000;

/** Fetches all pages of a list, up to about `most` items. `total` counts all items. */
export async function allPages<T>(page: (pageToken?: string) => Call<Page<T>>, most = 20_000) {
  const items: T[] = [];
  let token: string | undefined;
  let total = 0;
  do {
    const answer = await run(page(token));
    items.push(...answer.items);
    total = answer.total;
    token = answer.nextPageToken;
  } while (token && items.length < most);
  return { items, total };
}

/** Fetches all items with an id higher than `after`. The last id of a page is the start of the next one. */
export async function allAfter<T extends { id: number }>(
  after: number,
  page: (after: number) => Call<{ items: T[] }>,
): Promise<T[]> {
  const items: T[] = [];
  for (let from = after; ; from = items.at(-1)?.id ?? from) {
    const answer = await run(page(from));
    items.push(...answer.items);
    if (answer.items.length < PAGE) {
      return items;
    }
  }
}

import { type Call, run } from './client';

interface Page<T> {
  items: T[];
  total: number;
  nextPageToken?: string;
}

/** Maximum page size of the REST API. */
export const PAGE_SIZE = 1_000;

/** Fetches all pages of a list, up to about `maxItems` items. `total` counts all items. */
export async function allPages<T>(page: (pageToken?: string) => Call<Page<T>>, maxItems = 20_000) {
  const items: T[] = [];
  let token: string | undefined;
  let total = 0;
  do {
    const response = await run(page(token));
    items.push(...response.items);
    total = response.total;
    token = response.nextPageToken;
  } while (token && items.length < maxItems);
  return { items, total };
}

/** Fetches all items with an id higher than `after`. The last id of a page is the start of the next one. */
export async function allAfter<T extends { id: number }>(
  after: number,
  page: (after: number) => Call<{ items: T[] }>,
): Promise<T[]> {
  const items: T[] = [];
  for (let from = after; ; from = items.at(-1)?.id ?? from) {
    const response = await run(page(from));
    items.push(...response.items);
    if (response.items.length < PAGE_SIZE) {
      return items;
    }
  }
}

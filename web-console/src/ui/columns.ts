import type { ReactNode } from 'react';

export interface Column<T> {
  id: string;
  title: string;
  /** Replaces the title. */
  head?: ReactNode;
  /** CSS grid track size. */
  width: string;
  cell: (row: T) => ReactNode;
  /** Sort key. Without it, the column is not sortable. */
  order?: (row: T) => string | number;
  number?: boolean;
  /** Hidden on phones. */
  wideOnly?: boolean;
  /** Also hidden in small windows, where the name needs the room. */
  largeOnly?: boolean;
}

/** The pixels that columns need at least, with the gaps and padding of a row. */
export const minRowWidth = (tracks: string[]) =>
  tracks.reduce((sum, track) => sum + Number(/\d+(?=px)/.exec(track) ?? 0) + 14, 14);

/** Stable sort by a column id. `-id` sorts in descending order. */
export function sortRows<T>(rows: T[], columns: Column<T>[], sort?: string): T[] {
  const descending = sort?.startsWith('-');
  const order = columns.find((column) => column.id === (descending ? sort?.slice(1) : sort))?.order;
  if (!order) {
    return rows;
  }
  const sign = descending ? -1 : 1;
  return rows
    .map((row) => [order(row), row] as const)
    .sort(([a], [b]) => (a < b ? -sign : a > b ? sign : 0))
    .map(([, row]) => row);
}

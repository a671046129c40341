import { useVirtualizer } from '@tanstack/react-virtual';
import {
  type CSSProperties,
  type KeyboardEvent,
  type MouseEvent,
  type ReactNode,
  useEffect,
  useMemo,
  useRef,
} from 'react';
import { useLarge, useNarrow } from './media';
import { ColumnHandle } from './ColumnHandle';
import { type Column, minRowWidth, sortRows } from './columns';

interface TableProps<T> {
  label: string;
  rows: T[];
  columns: Column<T>[];
  rowKey: (row: T) => string;
  /** Column id, prefixed with a minus for descending order. */
  sort?: string;
  setSort?: (sort: string) => void;
  open?: (row: T) => void;
  chosen?: (row: T) => boolean;
  empty?: ReactNode;
  /** Widths in pixels that the user has set, by column id. */
  widths?: Record<string, number | undefined>;
  resize?: (column: string, width?: number) => void;
}

const ROW_PX = 38;

/** Virtualized table. Only visible rows are in the document. Arrow keys or j and k move the focus. */
export function Table<T>(props: TableProps<T>) {
  const { label, columns, rowKey, sort, setSort, open, chosen, empty, widths, resize } = props;
  const frame = useRef<HTMLDivElement>(null);
  const narrow = useNarrow();
  const large = useLarge();
  const shown = columns.filter((column) => (!narrow || !column.wideOnly) && (large || !column.largeOnly));
  const rows = useMemo(() => sortRows(props.rows, columns, sort), [props.rows, columns, sort]);
  const virtual = useVirtualizer({
    count: rows.length,
    getScrollElement: () => frame.current,
    estimateSize: () => ROW_PX,
    overscan: 12,
    scrollMargin: 34,
    scrollPaddingStart: 34,
  });
  const chosenIndex = chosen ? rows.findIndex(chosen) : -1;
  useEffect(() => {
    if (chosenIndex >= 0) {
      virtual.scrollToIndex(chosenIndex);
    }
  }, [chosenIndex, virtual]);
  const tracks = shown.map(({ id, width }) => (!narrow && widths?.[id] ? `${widths[id]}px` : width));
  const move = (event: KeyboardEvent) => {
    const step = { ArrowDown: 1, j: 1, ArrowUp: -1, k: -1 }[event.key];
    const from = (event.target as HTMLElement).closest<HTMLElement>('[data-index]');
    if (step && !event.ctrlKey && !event.metaKey) {
      const to = Math.min(rows.length - 1, Math.max(0, from ? Number(from.dataset.index) + step : 0));
      virtual.scrollToIndex(to);
      requestAnimationFrame(() =>
        frame.current?.querySelector<HTMLElement>(`[data-index="${to}"] :is(a, button)`)?.focus(),
      );
      event.preventDefault();
    }
  };
  const click = (event: MouseEvent, row: T) => {
    if (!(event.target as HTMLElement).closest('a, button, label') && !getSelection()?.toString()) {
      open?.(row);
    }
  };
  return (
    <div
      ref={frame}
      className="table"
      role="table"
      aria-label={label}
      aria-rowcount={rows.length + 1}
      tabIndex={0}
      onKeyDown={move}
      style={{ '--columns': tracks.join(' '), '--least': resize && `${minRowWidth(tracks)}px` } as CSSProperties}
    >
      <div role="rowgroup">
        <Heads columns={shown} sort={sort} setSort={setSort} resize={narrow ? undefined : resize} />
      </div>
      {rows.length === 0 && empty}
      <div className="rows" role="rowgroup" style={{ height: virtual.getTotalSize() }}>
        {virtual.getVirtualItems().map((item) => {
          const row = rows[item.index] as T;
          return (
            <div
              key={rowKey(row)}
              role="row"
              aria-rowindex={item.index + 2}
              data-index={item.index}
              className={`row${open ? ' link' : ''}${chosen?.(row) ? ' chosen' : ''}`}
              style={{ transform: `translateY(${item.start - 34}px)` }}
              onClick={(event) => click(event, row)}
            >
              {shown.map((column) => (
                <div key={column.id} role="cell" className={column.number ? 'number' : undefined}>
                  {column.cell(row)}
                </div>
              ))}
            </div>
          );
        })}
      </div>
    </div>
  );
}

interface HeadsProps<T> {
  columns: Column<T>[];
  sort?: string;
  setSort?: (sort: string) => void;
  resize?: (column: string, width?: number) => void;
}

function Heads<T>({ columns, sort, setSort, resize }: HeadsProps<T>) {
  return (
    <div className="row heads" role="row">
      {columns.map(({ id, title, head, number, order }) => {
        const direction = sort === id ? 'ascending' : sort === `-${id}` ? 'descending' : undefined;
        return (
          <div key={id} role="columnheader" aria-sort={direction} className={number ? 'number' : undefined}>
            {order && setSort ? (
              <button
                type="button"
                onClick={() => setSort(direction === 'ascending' || (!direction && number) ? `-${id}` : id)}
              >
                {title} {direction === 'ascending' ? '↑' : direction === 'descending' ? '↓' : ''}
              </button>
            ) : (
              (head ?? title)
            )}
            {resize && !head && !number && <ColumnHandle title={title} resize={(width) => resize(id, width)} />}
          </div>
        );
      })}
    </div>
  );
}

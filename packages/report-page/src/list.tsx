/**
 * A virtualized list. Only the visible rows of a long list are rendered, and one row has the tab
 * stop. Arrow keys, Page Up, Page Down, Home and End move between rows. For printing, up to
 * `maxPrintedRows` rows are rendered, followed by a count of the rest.
 */
import { createContext, type JSX, type RefObject } from 'preact';
import { useContext, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { defaultRangeExtractor } from '@tanstack/virtual-core';
import { usePlace } from './address.js';
import { Empty } from './parts.js';
import { useWindowRows } from './virtual.js';

/** True while the page is printed. */
export const Printing = createContext(false);

const maxPrintedRows = 2000;
/** Shorter lists are rendered completely. */
const maxPlainRows = 60;

/** The scroll position of a row that gets the focus. */
type Align = 'auto' | 'center';

interface ListProps<T> {
  readonly items: readonly T[];
  readonly label: string;
  /** The estimated height of a row. */
  readonly height: number;
  /** Renders a row. Its focusable element gets `tabIndex` and the attribute `data-row`. */
  readonly row: (item: T, tabIndex: 0 | -1) => JSX.Element;
  readonly empty: string;
  /** The index of the initially focused row. */
  readonly start?: number | undefined;
}

export function List<T>(props: ListProps<T>): JSX.Element {
  const isPrinting = useContext(Printing);
  const { items, label, row, empty } = props;
  if (items.length === 0) return <Empty>{empty}</Empty>;
  if (!isPrinting) return <Rows key={items.length <= maxPlainRows ? 'few' : 'many'} {...props} />;
  return (
    <>
      <ul class="rows" aria-label={label}>
        {items.slice(0, maxPrintedRows).map((item) => (
          <li>{row(item, 0)}</li>
        ))}
      </ul>
      {items.length > maxPrintedRows && (
        <p class="note">
          … and {(items.length - maxPrintedRows).toLocaleString('en')} more: filter the list to
          print them.
        </p>
      )}
    </>
  );
}

function Rows<T>({ items, label, height, row, start }: ListProps<T>): JSX.Element {
  const list = useRef<HTMLUListElement>(null);
  const [active, setActive] = useState(start ?? 0);
  const isShort = items.length <= maxPlainRows;
  const stop = Math.min(active, items.length - 1);
  const { virtualizer, margin } = useVisibleRows(list, { count: items.length, height, stop });
  const moveTo = (index: number, align: Align = 'auto'): void => {
    setActive(index);
    if (!isShort) virtualizer.scrollToIndex(index, { align });
    focusRow(list.current, index, align, 10);
  };
  useLayoutEffect(() => {
    if (start !== undefined)
      requestAnimationFrame(() => {
        moveTo(start, 'center');
      });
  }, [start]);
  useRowPlace(label, list, setActive);
  const common = {
    ref: list,
    'aria-label': label,
    ...rowEvents({ count: items.length, stop, setActive, moveTo }),
  };
  if (isShort) {
    return (
      <ul class="rows" {...common}>
        {items.map((item, position) => (
          <li key={position} data-index={position}>
            {row(item, 0)}
          </li>
        ))}
      </ul>
    );
  }
  return (
    <ul class="rows virtual" {...common} style={{ height: `${virtualizer.getTotalSize()}px` }}>
      {virtualizer.getVirtualItems().map(({ index, start }) => {
        const item = items[index];
        return item === undefined ? null : (
          <li
            key={index}
            data-index={index}
            ref={(element) => {
              virtualizer.measureElement(element);
            }}
            aria-posinset={index + 1}
            aria-setsize={items.length}
            style={{ transform: `translateY(${start - margin}px)` }}
          >
            {row(item, index === stop ? 0 : -1)}
          </li>
        );
      })}
    </ul>
  );
}

/** Keeps the top row of a list in the address. */
function useRowPlace(
  label: string,
  list: RefObject<Element | null>,
  setActive: (index: number) => void,
): void {
  usePlace(label, {
    read: () => findTopRow(list.current),
    restore: ([index = 0]) => {
      // The active row is always rendered.
      setActive(index);
      scrollToRow(list, index, 4);
    },
  });
}

/** The height that the header covers, which is `scroll-padding-top` in the style sheet. */
const coveredHeight = 72;

/** The index of the first row below the header, if the list has scrolled under the header. */
function findTopRow(list: Element | null): readonly number[] {
  if (list === null || list.getBoundingClientRect().top > coveredHeight) return [];
  const row = [...list.children].find(
    (child) => child.getBoundingClientRect().bottom > coveredHeight + 2,
  );
  return row === undefined ? [] : [Number(row.getAttribute('data-index'))];
}

/** Scrolls in several frames, because a row moves when the rows above it are measured. */
function scrollToRow(list: RefObject<Element | null>, index: number, frames: number): void {
  requestAnimationFrame(() => {
    list.current?.querySelector(`[data-index="${index}"]`)?.scrollIntoView({ block: 'start' });
    if (frames > 1) scrollToRow(list, index, frames - 1);
  });
}

/** The rows to render, always including the one with the tab stop, and the offset of the list on the page. */
function useVisibleRows(
  list: RefObject<HTMLUListElement | null>,
  {
    count,
    height,
    stop,
  }: { readonly count: number; readonly height: number; readonly stop: number },
): { readonly virtualizer: ReturnType<typeof useWindowRows>; readonly margin: number } {
  const [margin, setMargin] = useState(0);
  const virtualizer = useWindowRows({
    count,
    estimateSize: () => height,
    overscan: 8,
    scrollMargin: margin,
    rangeExtractor: (range) =>
      [...new Set([...defaultRangeExtractor(range), stop])].sort((a, b) => a - b),
  });
  useLayoutEffect(() => {
    const top = Math.round((list.current?.getBoundingClientRect().top ?? 0) + window.scrollY);
    if (Math.abs(top - margin) > 1) setMargin(top);
  });
  return { virtualizer, margin };
}

interface RowMoves {
  readonly count: number;
  /** The row with the tab stop. */
  readonly stop: number;
  readonly setActive: (index: number) => void;
  readonly moveTo: (index: number) => void;
}

/** Handles keys and focus in a list. */
function rowEvents({ count, stop, setActive, moveTo }: RowMoves) {
  return {
    onKeyDown: (event: KeyboardEvent): void => {
      const target = targetOf(event, indexOf(event) ?? stop, count);
      if (target === undefined || !(event.target as Element).hasAttribute('data-row')) return;
      event.preventDefault();
      moveTo(target);
    },
    onFocusIn: (event: FocusEvent): void => {
      const index = indexOf(event);
      if (index !== undefined) setActive(index);
    },
  };
}

/** Returns the index of the row in which an event occurred. */
function indexOf(event: Event): number | undefined {
  const index = (event.target as Element).closest('[data-index]')?.getAttribute('data-index');
  return index == null ? undefined : Number(index);
}

/** The row that a key moves to. */
function targetOf(
  { key, ctrlKey, metaKey, altKey }: KeyboardEvent,
  from: number,
  count: number,
): number | undefined {
  if (ctrlKey || metaKey || altKey) return undefined;
  const steps: Readonly<Record<string, number>> = {
    ArrowDown: from + 1,
    ArrowUp: from - 1,
    PageDown: from + 10,
    PageUp: from - 10,
    Home: 0,
    End: count - 1,
  };
  const target = steps[key];
  return target === undefined ? undefined : Math.max(0, Math.min(count - 1, target));
}

/**
 * Focuses a row, with retries: a distant row is only rendered a few frames after scrolling to it.
 */
function focusRow(list: Element | null, index: number, align: Align, tries: number): void {
  requestAnimationFrame(() => {
    const element = list?.querySelector<HTMLElement>(`[data-index="${index}"] [data-row]`);
    if (element == null) {
      if (tries > 0) focusRow(list, index, align, tries - 1);
      return;
    }
    element.focus({ preventScroll: true });
    element.scrollIntoView({ block: align === 'center' ? 'center' : 'nearest' });
  });
}

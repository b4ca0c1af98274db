/**
 * The filter above a list. Its text is part of the address, so that a filtered list can be shared, and the number of matches is
 * announced.
 */
import type { ComponentChildren, JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { counted } from './parts.js';
import type { Route } from './route.js';
import { withQuery } from './route.js';
import { labelsOf as prepared, matching } from './match.js';

interface FilterProps<T> {
  readonly items: readonly T[];
  /** The searchable text of an item. */
  readonly labelOf: (item: T) => string;
  readonly query: string;
  readonly setQuery: (query: string) => void;
  readonly label: string;
  /** The noun for one item. */
  readonly noun: string;
  readonly children: (items: readonly T[]) => ComponentChildren;
  /** Additional controls. */
  readonly extra?: ComponentChildren;
}

export function Filter<T>({
  items,
  labelOf,
  query,
  setQuery,
  label,
  noun,
  children,
  extra,
}: FilterProps<T>): JSX.Element {
  const labels = useMemo(() => prepared(items.map(labelOf)), [items]);
  const shown = useMemo(
    () =>
      query.trim() === ''
        ? items
        : matching(labels, query).flatMap((index) => {
            const item = items[index];
            return item === undefined ? [] : [item];
          }),
    [items, labels, query],
  );
  const countText = `${shown.length === items.length ? '' : `${shown.length.toLocaleString('en')} of `}${counted(items.length, noun)}`;
  return (
    <>
      <div class="filter">
        <input
          type="search"
          aria-label={label}
          placeholder={label}
          spellcheck={false}
          autocomplete="off"
          value={query}
          onInput={(event) => {
            setQuery(event.currentTarget.value);
          }}
        />
        {extra}
        <span class="count" role="status" aria-live="polite">
          {countText}
        </span>
      </div>
      {children(shown)}
    </>
  );
}

/** Stores a query in the address without adding a history entry. */
function replaceQuery(route: Route, query: string): void {
  const [path = ''] = window.location.hash.split('?');
  window.history.replaceState(null, '', withQuery(path === '' ? `#/${route.view}` : path, query));
  window.dispatchEvent(new HashChangeEvent('hashchange'));
}

/** Returns the props that keep the query of a filter in the address. */
export function queryProps(route: Route): {
  readonly query: string;
  readonly setQuery: (query: string) => void;
} {
  return {
    query: route.query,
    setQuery: (query) => {
      replaceQuery(route, query);
    },
  };
}

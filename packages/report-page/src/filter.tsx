/**
 * The filter above a list. The query is part of the URL, so that a filtered list can be shared. The
 * number of matches is announced to screen readers.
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
  const matches = useMemo(
    () =>
      query.trim() === ''
        ? items
        : matching(labels, query).flatMap((index) => {
            const item = items[index];
            return item === undefined ? [] : [item];
          }),
    [items, labels, query],
  );
  const countText = `${matches.length === items.length ? '' : `${matches.length.toLocaleString('en')} of `}${counted(items.length, noun)}`;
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
      {children(matches)}
    </>
  );
}

/** Stores a query in the URL without adding a history entry. */
function replaceQuery(route: Route, query: string): void {
  const [path = ''] = window.location.hash.split('?');
  window.history.replaceState(null, '', withQuery(path === '' ? `#/${route.view}` : path, query));
  window.dispatchEvent(new HashChangeEvent('hashchange'));
}

/** Returns the props that keep the query of a filter in the URL. */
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

/**
 * The filter above a list. The query is part of the URL, so that a filtered list can be shared. The
 * number of matches is announced to screen readers.
 */
import type { ComponentChildren, JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { useChoice } from './address.js';
import { labelsOf, matching, nameIndexOf, withWholeNames } from './match.js';
import { counted } from './parts.js';

interface FilterProps<T> {
  readonly items: readonly T[];
  /** The searchable text of an item. */
  readonly labelOf: (item: T) => string;
  /** The names in that text. A word that is one of them, such as `role1`, does not match `role10`. */
  readonly namesOf?: (item: T) => readonly string[];
  readonly label: string;
  /** The noun for one item. */
  readonly noun: string;
  readonly children: (items: readonly T[]) => ComponentChildren;
  /** Additional controls. */
  readonly extra?: ComponentChildren;
}

export function Filter<T>(props: FilterProps<T>): JSX.Element {
  const { items, label, noun, children, extra } = props;
  const [query, setQuery] = useChoice('q');
  const isPartial = useChoice('partial')[0] !== '';
  const { matches, partialCount } = useMatches(props, query, isPartial);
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
        {(partialCount > 0 || isPartial) && (
          <Tick name="partial">
            also{' '}
            {partialCount > 0
              ? `${counted(partialCount, noun)} with a partial match`
              : 'partial matches'}
          </Tick>
        )}
      </div>
      {children(matches)}
    </>
  );
}

/** The items to list, and the number of items that have a name of the query only as a part of their text. */
function useMatches<T>(
  { items, labelOf, namesOf = () => [] }: FilterProps<T>,
  query: string,
  isPartial: boolean,
): { readonly matches: readonly T[]; readonly partialCount: number } {
  const labels = useMemo(() => labelsOf(items.map(labelOf)), [items]);
  const names = useMemo(() => nameIndexOf(items.map(namesOf)), [items]);
  return useMemo(() => {
    const all = matching(labels, query);
    const whole = withWholeNames(all, names, query);
    return {
      matches: (isPartial ? all : whole).map((index) => items[index] as T),
      partialCount: all.length - whole.length,
    };
  }, [items, query, isPartial]);
}

/** A checkbox that sets the choice `name` in the address. */
export function Tick({
  name,
  children,
}: {
  readonly name: string;
  readonly children: ComponentChildren;
}): JSX.Element {
  const [value, setValue] = useChoice(name);
  return (
    <label class="check">
      <input
        type="checkbox"
        checked={value !== ''}
        onChange={(event) => {
          setValue(event.currentTarget.checked ? '1' : '');
        }}
      />{' '}
      {children}
    </label>
  );
}

/**
 * The filter above a list. The query is part of the URL, so that a filtered list can be shared. The
 * number of matches is announced to screen readers.
 */
import type { ComponentChildren, JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { useChoice } from './address.js';
import { labelsOf, literal, matching, nameIndexOf, withWholeNames, wordsOf } from './match.js';
import type { Model } from './model.js';
import { counted } from './parts.js';

interface FilterProps<T> {
  readonly items: readonly T[];
  /** The searchable text of an item. */
  readonly labelOf: (item: T) => string;
  /** The names in that text. A word that is one of them, such as `role1`, does not match `role10`. The item's own comes first. */
  readonly namesOf?: (item: T) => readonly string[];
  /** Set if the items stand for hosts. The name of a tag then keeps those with a host that has it. */
  readonly hosts?: { readonly model: Model; readonly of: (item: T) => readonly number[] };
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
  const isByName = useChoice('names')[0] !== '';
  const { matches, partialCount, isFuzzy } = useMatches(props, { query, isPartial, isByName });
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
          {isFuzzy && ', with a similar spelling'}
        </span>
        {isByName && <Tick name="names">only names</Tick>}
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

interface Query {
  readonly query: string;
  readonly isPartial: boolean;
  readonly isByName: boolean;
}

interface Matches<T> {
  readonly matches: readonly T[];
  /** The number of items that have a name of the query only as a part of their text. */
  readonly partialCount: number;
  /** True if no item has the words as they are typed. */
  readonly isFuzzy: boolean;
}

function useMatches<T>(
  { items, labelOf, hosts, namesOf = () => [] }: FilterProps<T>,
  { query, isPartial, isByName }: Query,
): Matches<T> {
  const labels = useMemo(
    () => labelsOf(items.map(isByName ? (item) => namesOf(item)[0] ?? labelOf(item) : labelOf)),
    [items, isByName],
  );
  const names = useMemo(() => nameIndexOf(items.map(namesOf)), [items]);
  return useMemo(() => {
    const findTag = (word: string): number | undefined =>
      isByName ? undefined : hosts?.model.findTag(word);
    const tags = wordsOf(query).flatMap((word) => findTag(word) ?? []);
    const words = wordsOf(query).filter((word) => findTag(word) === undefined);
    const hasTags = (index: number): boolean =>
      tags.length === 0 ||
      hosts
        ?.of(items[index] as T)
        .some((host) => tags.every((tag) => hosts.model.hasTag(host, tag))) === true;
    const byText = matching(labels, words.join(' '));
    const whole = withWholeNames(byText, names, words.join(' ')).filter(hasTags);
    const all =
      tags.length === 0
        ? byText
        : [...new Set([...whole, ...literal(labels, wordsOf(query))])].sort((a, b) => a - b);
    return {
      matches: (isPartial ? all : whole).map((index) => items[index] as T),
      partialCount: all.length - whole.length,
      isFuzzy: byText
        .slice(0, 1)
        .some((index) => !words.every((word) => labels.lower[index]?.includes(word))),
    };
  }, [labels, query, isPartial]);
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

/** The search box at the top of the page: a combobox, controlled with `/` or Ctrl-K, arrow keys, Enter and Escape. */
import type { JSX } from 'preact';
import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import { counted } from './parts.js';
import type { Hit, Search, SearchResults } from './search.js';

const noResults: SearchResults = { hits: [], total: 0 };

/** `openSearch` is called once, at the first query. */
export function SearchBox({ openSearch }: { readonly openSearch: () => Search }): JSX.Element {
  const input = useRef<HTMLInputElement>(null);
  const { query, results, selected, isVisible, type, setOpen, open, onKeyDown } =
    useSearch(openSearch);
  useEffect(
    () =>
      onShortcut(() => {
        input.current?.focus();
        input.current?.select();
      }),
    [],
  );
  return (
    <div
      class="search"
      role="search"
      onFocusOut={(event) => {
        if (!event.currentTarget.contains(event.relatedTarget as Node | null)) setOpen(false);
      }}
    >
      <label class="hidden" for="search">
        Search hosts, tags, variables, values, packages
      </label>
      <input
        id="search"
        ref={input}
        type="text"
        role="combobox"
        autocomplete="off"
        spellcheck={false}
        placeholder="Search hosts, variables, values …"
        aria-expanded={isVisible}
        aria-controls="hits"
        aria-autocomplete="list"
        aria-activedescendant={isVisible && results.hits.length > 0 ? `hit-${selected}` : undefined}
        value={query}
        onInput={(event) => {
          type(event.currentTarget.value);
        }}
        onFocus={() => {
          setOpen(true);
        }}
        onKeyDown={onKeyDown}
      />
      <kbd aria-hidden="true">/</kbd>
      <div id="hits" class="hits" role="listbox" aria-label="Results" hidden={!isVisible}>
        {isVisible && <Hits hits={results.hits} selected={selected} open={open} />}
      </div>
      {isVisible && results.hits.length === 0 && (
        <p class="hits none">Nothing matches “{query}”.</p>
      )}
      <div class="hidden" role="status" aria-live="polite">
        {isVisible && describeTotal(results)}
      </div>
    </div>
  );
}

/** The state of the search box: the query, its results, the selected result, and whether the results are shown. */
function useSearch(openSearch: () => Search) {
  const [query, setQuery] = useState('');
  const [isOpen, setOpen] = useState(false);
  const [selected, setSelected] = useState(0);
  const [limits, setLimits] = useState<ReadonlyMap<string, number>>(new Map());
  const search = useRef<Search | undefined>(undefined);
  const results = useMemo(
    () =>
      query.trim() === '' ? noResults : (search.current ??= openSearch())(query.trim(), limits),
    [query, limits],
  );
  const isVisible = isOpen && query.trim() !== '';
  useEffect(() => {
    document.getElementById(`hit-${selected}`)?.scrollIntoView({ block: 'nearest' });
  }, [selected, isVisible]);
  const type = (text: string): void => {
    setQuery(text);
    setLimits(new Map());
    setSelected(0);
    setOpen(true);
  };
  const open = (hit: Hit | undefined): void => {
    if (hit === undefined) return;
    if ('limit' in hit.action) {
      setLimits(new Map(limits).set(hit.group, hit.action.limit));
      setSelected(results.hits.indexOf(hit));
      return;
    }
    setOpen(false);
    setQuery('');
    window.location.assign(hit.action.link);
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const last = results.hits.length - 1;
    const moves: Readonly<Record<string, number>> = {
      ArrowDown: selected >= last ? 0 : selected + 1,
      ArrowUp: selected <= 0 ? last : selected - 1,
    };
    const move = moves[event.key];
    if (move !== undefined) {
      event.preventDefault();
      if (isVisible) setSelected(move);
      setOpen(true);
    } else if (event.key === 'Enter') open(isVisible ? results.hits[selected] : undefined);
    else if (event.key === 'Escape') {
      event.preventDefault();
      if (isVisible) setOpen(false);
      else setQuery('');
    }
  };
  return { query, results, selected, isVisible, type, setOpen, open, onKeyDown };
}

function describeTotal({ total }: SearchResults): string {
  return total === 0 ? 'No results' : counted(total, 'result');
}

function Hits({
  hits,
  selected,
  open,
}: {
  readonly hits: readonly Hit[];
  readonly selected: number;
  readonly open: (hit: Hit) => void;
}): JSX.Element {
  const groups = [...new Set(hits.map((hit) => hit.group))];
  return (
    <>
      {groups.map((group) => (
        <div role="group" aria-label={group} key={group}>
          <div class="group" aria-hidden="true">
            {group}
          </div>
          {hits.map(
            (hit, index) =>
              hit.group === group && (
                <div
                  role="option"
                  key={index}
                  id={`hit-${index}`}
                  class="hit"
                  aria-selected={index === selected}
                  onMouseDown={(event) => {
                    event.preventDefault();
                  }}
                  onClick={() => {
                    open(hit);
                  }}
                >
                  <Marked text={hit.label} ranges={hit.ranges} />
                </div>
              ),
          )}
        </div>
      ))}
    </>
  );
}

function Marked({
  text,
  ranges,
}: {
  readonly text: string;
  readonly ranges: readonly number[];
}): JSX.Element {
  const pieces: (JSX.Element | string)[] = [];
  let end = 0;
  for (let index = 0; index + 1 < ranges.length; index += 2) {
    const [from = 0, to = 0] = ranges.slice(index, index + 2);
    pieces.push(abridged(text.slice(end, from)), <mark>{text.slice(from, to)}</mark>);
    end = to;
  }
  return (
    <>
      {pieces}
      {abridged(text.slice(end))}
    </>
  );
}

/** Cuts the middle out of a long text between matches, so that each match is visible. */
function abridged(text: string): string {
  return text.length > 100 ? `${text.slice(0, 40)} … ${text.slice(-30)}` : text;
}

/** Opens the search with `/` outside of input fields, and with Ctrl-K or Command-K anywhere. */
function onShortcut(callback: () => void): () => void {
  const listen = (event: KeyboardEvent): void => {
    const isField = event.target instanceof HTMLInputElement;
    const isShortcut =
      (event.key === '/' && !isField && !event.ctrlKey && !event.metaKey && !event.altKey) ||
      (event.key.toLowerCase() === 'k' && (event.ctrlKey || event.metaKey));
    if (!isShortcut) return;
    event.preventDefault();
    callback();
  };
  document.addEventListener('keydown', listen);
  return () => {
    document.removeEventListener('keydown', listen);
  };
}

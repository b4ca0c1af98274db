/**
 * Keeps the state of a view in its address: the filter, ticks, opened rows and the place in a list.
 * A shared link and the browser's history therefore both give the same view.
 */
import { createContext } from 'preact';
import { useContext, useLayoutEffect, useRef } from 'preact/hooks';
import { parseRoute, type Route } from './route.js';

export const CurrentRoute = createContext<Route>(parseRoute(''));

/** The event that tells the page that a view has changed its own address. */
export const choiceEvent = 'choice';

/** Maps parameters of the address to their values. A parameter without values is removed. */
type Choices = Readonly<Record<string, readonly string[]>>;

const noPlace: Choices = { in: [], at: [] };

/** Changes the address without adding a history entry. */
function store(choices: Choices): void {
  const { hash } = window.location;
  const parameters = parseRoute(hash).choices;
  const before = parameters.toString();
  for (const [name, values] of Object.entries(choices)) {
    parameters.delete(name);
    for (const value of values) parameters.append(name, value);
  }
  const search = parameters.toString();
  if (search === before) return;
  const path = hash === '' ? '#/' : pathOf(hash);
  window.history.replaceState(null, '', search === '' ? path : `${path}?${search}`);
}

function pathOf(hash: string): string {
  return hash.split('?')[0] ?? '';
}

function choose(choices: Choices): void {
  store(choices);
  window.dispatchEvent(new Event(choiceEvent));
}

/**
 * A choice that decides which rows a list has. It is empty by default. Changing it forgets the
 * place, which would refer to another row.
 */
export function useChoice(name: string): readonly [string, (value: string) => void] {
  const setValue = (value: string): void => {
    choose({ ...noPlace, [name]: value === '' ? [] : [value] });
  };
  return [useContext(CurrentRoute).choices.get(name) ?? '', setValue];
}

export interface OpenRows {
  readonly isOpen: (row: string) => boolean;
  readonly toggle: (row: string, isOpen: boolean) => void;
}

/** The keys of the rows that are open. Until one is toggled, only the row `initial` is. */
export function useOpenRows(name: 'open' | 'all', initial?: string): OpenRows {
  const { choices } = useContext(CurrentRoute);
  const open = choices.has(name) || initial === undefined ? choices.getAll(name) : [initial];
  return {
    isOpen: (row) => open.includes(row),
    toggle: (row, isOpen) => {
      if (open.includes(row) === isOpen) return;
      const others = open.filter((key) => key !== row && key !== '');
      const rows = isOpen ? [...others, row] : others;
      // An empty value records that the initial row was closed.
      choose({ [name]: rows.length === 0 && initial !== undefined ? [''] : rows });
    },
  };
}

/** True until the reader changes something in a view, and only if the address has no filter or place. */
export function useIsUntouched(): boolean {
  const route = useContext(CurrentRoute);
  return useRef(route).current === route && !route.choices.has('q') && !route.choices.has('at');
}

/** Browsers limit how often a page may change its address, so it waits for a pause in scrolling. */
const scrollPause = 150;

interface Scrollable {
  /** The numbers that describe the current place; none at the start of the list or outside it. */
  readonly read: () => readonly number[];
  readonly restore: (place: readonly number[]) => void;
}

/** Keeps the place in the list called `list`, and returns to it when the list appears. */
export function usePlace(list: string, { read, restore }: Scrollable): void {
  useLayoutEffect(() => {
    const path = pathOf(window.location.hash);
    const findStored = (): string | null => {
      const { choices } = parseRoute(window.location.hash);
      return choices.get('in') === list ? choices.get('at') : null;
    };
    const stored = findStored()?.split('.').map(Number);
    if (stored?.every((number) => Number.isInteger(number) && number >= 0) === true)
      restore(stored);
    let timer: number | undefined;
    const save = (): void => {
      if (timer === undefined || pathOf(window.location.hash) !== path) return;
      window.clearTimeout(timer);
      timer = undefined;
      const place = read();
      if (place.length > 0) store({ in: [list], at: [place.join('.')] });
      else if (findStored() !== null) store(noPlace);
    };
    const saveSoon = (): void => {
      window.clearTimeout(timer);
      timer = window.setTimeout(save, scrollPause);
    };
    const listeners = new AbortController();
    const options = { capture: true, signal: listeners.signal };
    document.addEventListener('scroll', saveSoon, options);
    // A click may leave the view before the pause is over.
    document.addEventListener('click', save, options);
    return () => {
      window.clearTimeout(timer);
      listeners.abort();
    };
  }, [list]);
}

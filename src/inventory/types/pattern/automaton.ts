/**
 * Tests in linear time whether a pattern matches anywhere in a string, by following all paths
 * through the automaton at once. Transitions are cached, so typical input costs one look-up per
 * character. The cache is bounded; transitions that do not fit are recomputed.
 */
import { characterClasses, endOfText, type CharacterClass } from './character-classes.js';
import { buildStates, type States } from './states.js';
import type { Edge, PatternNode } from './syntax.js';

/** A pattern that can be tested. */
export interface Automaton {
  /** How many states it has. */
  readonly size: number;
  readonly matches: (text: string) => boolean;
}

/** The active states at a position in the input, and the kind of the preceding character. */
interface Configuration {
  readonly members: Int32Array;
  readonly before: 'nothing' | 'word' | 'other';
  /** Transitions by character class number; undefined if this configuration is not cached. */
  readonly next: (Configuration | undefined)[] | undefined;
}

/** The target of every transition that reaches the end of the pattern. */
const matched: Configuration = { members: new Int32Array(), before: 'nothing', next: undefined };

/** Limits on the states in all cached configurations, and on cache resets during one test. */
const maxCachedStates = 200_000;
const maxResets = 20;

/** The automaton of a pattern. */
export function makeAutomaton(tree: PatternNode): Automaton {
  const states = buildStates(tree);
  const classes = characterClasses(states.tests, hasWordBoundaries(states));
  const configurationsByKey = new Map<string, Configuration>();
  let cachedStates = 0;
  let resetCount = 0;
  let initial: Configuration | undefined;
  const resetCache = (): void => {
    configurationsByKey.clear();
    initial = undefined;
    cachedStates = 0;
    resetCount++;
  };
  const follow = followerOf(states);
  const remember = ({ members, before }: Configuration): Configuration => {
    if (cachedStates > maxCachedStates && resetCount < maxResets) resetCache();
    if (cachedStates > maxCachedStates) return { members, before, next: undefined };
    const key = `${before} ${members.toSorted().join(' ')}`;
    const cached = configurationsByKey.get(key);
    if (cached !== undefined) return cached;
    const configuration = { members, before, next: [] };
    configurationsByKey.set(key, configuration);
    cachedStates += members.length + 10;
    return configuration;
  };
  const step = (from: Configuration, character: CharacterClass): Configuration => {
    const reached = follow(from, character);
    const to = reached === matched ? matched : remember(reached);
    const isCached = to === matched || to.next !== undefined;
    if (isCached && from.next !== undefined && character.number !== undefined)
      from.next[character.number] = to;
    return to;
  };
  const matches = (text: string): boolean => {
    if (classes.isFull()) {
      resetCache();
      classes.forget();
    }
    resetCount = 0;
    initial ??= remember({
      members: Int32Array.of(states.start),
      before: 'nothing',
      next: undefined,
    });
    let current = initial;
    for (let index = 0; index <= text.length; index++) {
      const code = text.codePointAt(index);
      if (code !== undefined && code > 0xffff) index++;
      const character = code === undefined ? endOfText : classes.of(code);
      current = current.next?.[character.number ?? -1] ?? step(current, character);
      if (current === matched) return true;
    }
    return false;
  };
  return { size: states.list.length, matches };
}

function hasWordBoundaries({ list }: States): boolean {
  return list.some(
    (state) => state.kind === 'edge' && (state.edge === 'word' || state.edge === 'not word'),
  );
}

/** A set of states in insertion order. Incrementing `mark` clears it in constant time. */
interface StateSet {
  readonly members: Int32Array;
  readonly marks: Float64Array;
  size: number;
  mark: number;
}

function stateSet(size: number): StateSet {
  return { members: new Int32Array(size), marks: new Float64Array(size), size: 0, mark: 0 };
}

function empty(set: StateSet): void {
  set.size = 0;
  set.mark++;
}

function insert(set: StateSet, state: number): void {
  if (set.marks[state] === set.mark) return;
  set.marks[state] = set.mark;
  set.members[set.size++] = state;
}

type Follower = (from: Configuration, character: CharacterClass) => Configuration;

/**
 * Returns the transition function. It always adds the start state, since a match may begin
 * anywhere.
 */
function followerOf({ list, start }: States): Follower {
  const open = stateSet(list.length);
  const reached = stateSet(list.length);
  return (from, character) => {
    empty(open);
    empty(reached);
    for (const member of from.members) insert(open, member);
    // `open` grows as empty transitions are followed.
    for (let index = 0; index < open.size; index++) {
      const state = list[open.members[index] ?? 0];
      if (state === undefined || state.kind === 'end') return matched;
      if (state.kind === 'either') {
        insert(open, state.next);
        insert(open, state.alternative);
      } else if (state.kind === 'edge') {
        if (isAt(state.edge, from, character)) insert(open, state.next);
      } else if (character.accepted[state.test] === 1) insert(reached, state.next);
    }
    insert(reached, start);
    return {
      members: reached.members.slice(0, reached.size),
      before: character.isWord ? 'word' : 'other',
      next: undefined,
    };
  };
}

function isAt(edge: Edge, { before }: Configuration, after: CharacterClass): boolean {
  switch (edge) {
    case 'start':
      return before === 'nothing';
    case 'end':
      return after === endOfText;
    case 'word':
      return (before === 'word') !== after.isWord;
    case 'not word':
      return (before === 'word') === after.isWord;
  }
}

/**
 * Describes the types that an expression may give, for the rule that finds conditions which give no boolean. Since
 * 2.19, ansible-core rejects these. An expression has a list of types, since a variable may be set in several places:
 *
 *     backup: false    # in the defaults of a role
 *     backup: "no"     # in `group_vars`; so `when: backup` may give a `boolean`, or a `text` that counts as true
 *
 * The file also has the types of registered results and of Ansible's own variables.
 */
import { isSetOnTop } from '../../ansible/layers/own-names.js';
import type { Span } from '../../base/source/source.js';

export interface PossibleType {
  /** `other` is any type but a boolean. */
  readonly type:
    | ('text' | 'number' | 'list' | 'map' | 'none' | 'other')
    | ('boolean' | 'undefined' | 'unknown');
  /** Whether the value counts as true. Undefined if it can be either. */
  readonly isTrue?: boolean | undefined;
  /** The types that a map or list holds under a key. Without a key, those of all its items. */
  readonly at?: (key?: string) => readonly PossibleType[];
  /** The variable that gives the value, and where it is set. `isDefault` is true for the default of a role. */
  readonly from?:
    | { readonly name: string; readonly span: Span; readonly isDefault: boolean }
    | undefined;
  /**
   * Why a text counts as true by mistake: it is `quoted` in the condition, it is a `false-word` such as `no`, or it is
   * an `expression` that lacks its `{{ }}`.
   */
  readonly mistake?: 'quoted' | 'false-word' | 'expression' | undefined;
  /** True for the whole result of a task. */
  readonly isResult?: boolean;
  /** True for a string such as `yes` or `False`. */
  readonly isFlag?: boolean;
  /**
   * True if ansible-core before 2.19 gives the value another type: it makes text of numbers, and booleans of some
   * texts.
   */
  readonly wasConverted?: boolean;
  /** Set for the left side of `and` or `or`, which is the result only if it is empty, or only if it is not. */
  readonly onlyIf?: 'empty' | 'filled';
  /** True if no value in the project fulfils `onlyIf`. */
  readonly isDoubtful?: boolean;
  /**
   * True if another definition, which may be a boolean, could always override this one. Such a type causes no finding.
   */
  readonly mayLose?: boolean;
}

export const unknown: readonly PossibleType[] = [{ type: 'unknown' }];

/** Whether ansible-core 2.19 rejects a condition that gives this type. */
export function isBroken({ type }: PossibleType): boolean {
  return type !== 'boolean' && type !== 'undefined' && type !== 'unknown';
}

/** The type of a written text, with the mistake that it may be. */
export function ofText(text: string): PossibleType {
  // Matches a spelling of a boolean. Only a spelling of false is captured.
  const flag = /^(?:(false|no|off)|true|yes|on)$/i.exec(text.trim());
  // Such as `a == b`, `a is defined` and `a | bool`, in a value that lacks its `{{ }}`.
  const isCode = /\w [=!]= \S|\w is (?:not )?defined\b|\| ?bool\b/.test(text);
  const mistake = flag?.[1] ? 'false-word' : isCode && 'expression';
  return { type: 'text', isTrue: text !== '', isFlag: flag !== null, ...(mistake && { mistake }) };
}

/** The types of `x[key]`, if `x` has the types `possibles`. Without a key, those of any item of `x`. */
export function lookInto(
  possibles: readonly PossibleType[],
  key?: string,
): readonly PossibleType[] {
  return limited(
    possibles.flatMap(({ type, at, from, mayLose }) => {
      const parts = type === 'undefined' ? [{ type }] : (at?.(key) ?? unknown);
      // A part inherits `mayLose` from the whole value, and also `from` unless it has its own.
      return parts.map((part) => ({ from, ...part, ...(mayLose && { mayLose }) }));
    }),
  );
}

export const maxPossibles = 500;

/** Gives up on a list that is too long. That keeps the work linear if values refer to each other many times. */
export function limited(possibles: readonly PossibleType[]): readonly PossibleType[] {
  return possibles.length > maxPossibles ? unknown : possibles;
}

/** Turns a table such as `{number: 'int float'}` into a function that gives the type for a name such as `int`. */
export function typeTable(
  names: Partial<Record<PossibleType['type'], string>>,
): (name?: string) => readonly PossibleType[] | undefined {
  const types = new Map(
    (Object.entries(names) as [PossibleType['type'], string][]).flatMap(([type, words]) =>
      words.split(/\s+/).map((word) => [word, [{ type }]] as const),
    ),
  );
  return (name = '') => types.get(name);
}

const typeOfResultKey = typeTable({
  text: 'stdout stderr content',
  list: 'files',
  number: 'rc matched',
  map: 'stat',
  other: 'msg status',
});

/** The type of a result that `register` sets. */
export const registered: PossibleType = {
  type: 'map',
  isTrue: true,
  isResult: true,
  at(key) {
    if (key === 'results') return [{ type: 'list', at: () => [registered] }];
    if (key?.endsWith('_lines') === true) return [{ type: 'list', at: () => [{ type: 'text' }] }];
    return typeOfResultKey(key) ?? unknown;
  },
};

const typeOfAnsibleVariable = typeTable({
  text: 'inventory_hostname inventory_hostname_short ansible_limit',
  list: 'group_names play_hosts ansible_play_hosts ansible_play_hosts_all ansible_play_batch',
  number: 'ansible_verbosity',
  map: 'ansible_facts',
});

/** The type of a variable that Ansible sets itself. Undefined for a name that only the project can set. */
export function findOwnType(name: string): readonly PossibleType[] | undefined {
  if (name === 'groups') return [{ type: 'map', at: () => [{ type: 'list' }] }];
  if (name === 'ansible_env') return [{ type: 'map', at: () => [{ type: 'text' }] }];
  const isSetByAnsible = isSetOnTop(name, 'task') || /^(?:ansible_|omit$)/.test(name);
  return typeOfAnsibleVariable(name) ?? (isSetByAnsible ? unknown : undefined);
}

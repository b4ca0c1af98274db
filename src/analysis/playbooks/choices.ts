/**
 * Hands variables to the evaluator of templates, which needs one definite value for each. If a variable has several
 * possible values (*options*), the template is evaluated once for each combination of the options that it reads:
 *
 *     stage: "test" or "prod"    "{{ stage }}.yml" is evaluated twice, and gives "test.yml" or "prod.yml"
 *
 * A variable that is unknown becomes a node that stands for "only a run decides".
 */
import { once } from '../../base/data/memo.js';
import { nowhere } from '../../base/source/source.js';
import type { Node } from '../../formats/yaml/node.js';
import { unknownMembers } from '../templates/members.js';
import type { HostVariables, Members } from '../templates/template-inventory.js';
import { undecidedAt } from './nodes.js';
import { unknownValue, alsoUnknown, notSet, type Value, type UnknownValue } from './value.js';

/** What a template can read. The values are as they are written, and may be templates again. */
export interface Lookups {
  readonly read: (name: string) => Value;
  /** Ansible's own variables, such as `role_path`. Undefined for any other name, and for one that the project replaces. */
  readonly readMagic: (name: string) => Value | undefined;
  /** The hosts of each group. Without them, `groups` is unknown. */
  readonly members?: Members;
  /** What Ansible gives a name that nothing sets, such as `ansible_host`. */
  readonly readDefault?: (name: string) => Node | undefined;
  /** What a keyword such as `remote_user` gives a name that nothing sets. */
  readonly readFromKeyword?: ((name: string) => Value | undefined) | undefined;
  readonly facts?: HostVariables['facts'];
  readonly openFinder?: HostVariables['openFinder'];
  /** What `hostvars` has for a host. Without it, `hostvars` is unknown. */
  readonly lookupsOf?: ((host: string) => Lookups) | undefined;
}

const undecided = undecidedAt(nowhere);

/** Goes through the combinations of the options that a template reads. */
export interface Choices {
  readonly lookups: Lookups;
  /** The node that the current combination has for the variable `name`. Undefined if the variable is not set. */
  readonly choose: (name: string, value: Value) => Node | undefined;
  /** Whether a value with several options was read. */
  readonly hasOptions: () => boolean;
  /** Moves on to the next combination. Returns false if there is none. */
  readonly advance: () => boolean;
  /** A value that is unknown for the same cause as the last unknown value that was read. */
  readonly findUnknown: () => UnknownValue | undefined;
}

/** Starts at the first combination. Without `triesOptions`, a value with several options counts as unknown. */
export function openChoices(lookups: Lookups, triesOptions = true): Choices {
  /** The variables with options that were read so far, each with the index of its current option. */
  const picks: { readonly name: string; readonly count: number; index: number }[] = [];
  let lastUnknown: UnknownValue | undefined;
  return {
    lookups,
    findUnknown: () => lastUnknown && alsoUnknown(lastUnknown),
    hasOptions: () => picks.length > 0,
    choose(name, value) {
      if (value.kind === 'known') return value.node;
      if (value.kind === 'unknown') {
        lastUnknown = value;
        // A list or map that is only partly unknown has `parts`, so that a template can still read the rest.
        return value.parts ?? undecided;
      }
      if (!triesOptions) return undecided;
      let pick = picks.find((other) => other.name === name);
      if (pick === undefined) picks.push((pick = { name, count: value.options.length, index: 0 }));
      return value.options[pick.index];
    },
    advance() {
      // Counts like an odometer. A pick that has no further option is dropped, and starts anew if it is read again.
      for (let last = picks.at(-1); last !== undefined; last = picks.at(-1)) {
        if (++last.index < last.count) return true;
        picks.pop();
      }
      return false;
    },
  };
}

/**
 * Adapts `Lookups` to the evaluator. The evaluator has no inventory here, so Ansible's own (*magic*) variables come from
 * `lookups` too. `isTask` is false for the variables of a host in `hostvars`, in which `ansible_host` has no default.
 */
export function toVariables(
  lookups: Lookups,
  choose: Choices['choose'],
  isTask = true,
): HostVariables {
  const {
    read,
    readMagic,
    readDefault,
    facts,
    openFinder,
    lookupsOf,
    members = unknownMembers,
  } = lookups;
  const chooseUnknown = (name: string): Node | undefined =>
    choose(name, unknownValue('run-time', nowhere, name));
  return {
    facts,
    openFinder,
    get: (name) =>
      choose(name, read(name)) ??
      choose(name, lookups.readFromKeyword?.(name) ?? notSet) ??
      (isTask && name === 'ansible_host'
        ? (readDefault?.(name) ?? chooseUnknown(name))
        : undefined),
    members,
    // `readMagic` gives `notSet` for a magic variable that has no value here, and undefined for an ordinary name.
    lacks: (name) => readMagic(name) === notSet,
    replacesMagic: (name) => readMagic(name) === undefined,
    getMagic(name) {
      const value = readMagic(name);
      if (value !== undefined) return choose(name, value);
      return name === 'hostvars' && lookupsOf === undefined ? chooseUnknown(name) : undefined;
    },
    // Each evaluation gets a new `hostvars`, because the evaluator reuses a result if it reads the same objects.
    openOthers:
      lookupsOf &&
      once(() => ({
        members,
        variablesOf: (host) =>
          toVariables(lookupsOf(host), (name, value) => choose(`${host} ${name}`, value), false),
      })),
  };
}

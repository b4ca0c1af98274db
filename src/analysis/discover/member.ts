/**
 * A `Member` is one of the inventories that a command works on when it covers several, as with `--recursive`. It is either
 * one typed inventory, or an environment (a list of sources that Ansible merges) that has only sources in Ansible's formats.
 */
import { describeEnvironment, type Environment } from '../../ansible/environments/environment.js';
import { displayName, type Viewpoint } from '../../base/source/display-name.js';
import { isWithin } from '../../base/source/relative-path.js';

export interface Member {
  /** What the output calls it. */
  readonly name: string;
  /** The absolute path of the typed inventory; undefined if there is none. */
  readonly path: string | undefined;
  readonly environment: Environment;
  /**
   * True if the search that found this environment found a typed inventory too. A command may then skip this one if it
   * needs Ansible, a password or `--run-sources`.
   */
  readonly isBesideTyped: boolean;
  /**
   * True if a search has found it beside other inventories, and it has only scripts and plugins. It makes `lint` fail only
   * if one of its variables files is broken.
   */
  readonly isOptional?: boolean;
  /** True if the command line or the settings in use name it. It is never skipped. */
  readonly isRequired?: boolean;
  /** True if the command covers it in addition to the default environment, without being asked. None of its sources may run. */
  readonly isUnasked?: boolean;
  /** True if it is only a subfolder of the inventory folder that `ansible.cfg` names. */
  readonly isPart?: true;
}

/** Whether the command line or any `ansible.cfg` names it. */
export function isNamed({ isRequired, environment }: Member): boolean {
  return isRequired === true || environment.origin === 'configured';
}

/**
 * Sets `isUnasked` unless the member is the default environment, which has the sources `ofDefault`. `--run-sources` is
 * meant only for that one, even if the command covers the whole project. A member with a `borrower`, a nested project
 * that uses its sources with other settings, is never the default.
 */
export function markUnasked(member: Member, ofDefault: readonly string[]): Member {
  const { sources, origin, borrower } = member.environment;
  const isWithinDefault =
    origin !== 'configured' &&
    sources.every((source) => ofDefault.some((outer) => isWithin(outer, source)));
  const isDefault = borrower === undefined && (member.isRequired === true || isWithinDefault);
  return isDefault ? member : { ...member, isUnasked: true };
}

/** The options with which a member is read: an unasked one runs no scripts or plugins. */
export function limitRunning<Options extends { readonly runsSources: boolean }>(
  { isUnasked }: Member,
  options: Options,
): Options {
  return isUnasked === true && options.runsSources ? { ...options, runsSources: false } : options;
}

/** The environment of a typed inventory that is named on its own. */
export function environmentOf(typedInventory: string): Environment {
  const typed = [typedInventory];
  return { sources: typed, typed, origin: 'named', config: undefined };
}

export function typedMember(from: Viewpoint, path: string, environment: Environment): Member {
  return { name: displayName(from, path), path, environment, isBesideTyped: false };
}

export function ordinaryMember(
  from: Viewpoint,
  environment: Environment,
  isBesideTyped = false,
): Member {
  const name = describeEnvironment(from, environment);
  return { name, path: undefined, environment, isBesideTyped };
}

/** The environment of a member without its other typed inventories, which are members themselves. */
export function narrowEnvironment({ environment, path }: Member): Environment {
  if (path === undefined) return environment;
  const others = environment.typed.filter((other) => other !== path);
  const sources = environment.sources.filter(
    (source) => !others.some((other) => isWithin(source, other)),
  );
  return { ...environment, sources: sources.length > 0 ? sources : [path], typed: [path] };
}

/**
 * A `Member` is one of the inventories that a command works on when it covers several, as with `--recursive`:
 *
 *     prod/inventory.yaml    # a typed inventory, which is this program's own format
 *     staging/hosts.ini      # an *ordinary* member, which has only sources in Ansible's formats
 *
 * Each member has an *environment*: the list of sources that Ansible merges into one inventory.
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
   * True if the search that found this member found a typed inventory too. A command may then skip the member if
   * reading it needs Ansible, a password or `--run-sources`.
   */
  readonly isBesideTyped: boolean;
  /**
   * True if a search has found the member beside other inventories, and it has only scripts and plugins. It makes
   * `lint` fail only if one of its variables files is broken.
   */
  readonly isOptional?: boolean;
  /** True if the command line or the settings in use name it. It is never skipped. */
  readonly isRequired?: boolean;
  /**
   * True if the command covers the member in addition to the default environment, without being asked. None of its
   * scripts or plugins may run.
   */
  readonly isUnasked?: boolean;
  /** True if it is only a subfolder of the inventory folder that `ansible.cfg` names. */
  readonly isPart?: true;
}

/** Whether the command line or any `ansible.cfg` names it. */
export function isNamed({ isRequired, environment }: Member): boolean {
  return isRequired === true || environment.origin === 'configured';
}

/**
 * Sets `isUnasked` unless the member is the default environment, which has `defaultSources`. The flag `--run-sources`
 * is meant only for the default environment, even if the command covers the whole project.
 */
export function markUnasked(member: Member, defaultSources: readonly string[]): Member {
  const { sources, origin, borrower } = member.environment;
  // A member that an `ansible.cfg` names (`configured`) is the default only if those are the settings in use, which
  // `isRequired` says.
  const isWithinDefault =
    origin !== 'configured' &&
    sources.every((source) => defaultSources.some((outer) => isWithin(outer, source)));
  // A `borrower` is a nested project that uses these sources with other settings, and so is never the default.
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

/** `from` is the place relative to which the output shows paths. */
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
  // A source is dropped if it is another typed inventory, or a folder that has one. If that leaves no source, as when
  // one folder has them all, the member's own file is the source.
  const otherTyped = environment.typed.filter((other) => other !== path);
  const sources = environment.sources.filter(
    (source) => !otherTyped.some((other) => isWithin(source, other)),
  );
  return { ...environment, sources: sources.length > 0 ? sources : [path], typed: [path] };
}

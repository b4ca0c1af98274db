/** One of several inventories that a command works on. */
import { describeEnvironment, type Environment } from '../../ansible/environments/environment.js';
import { displayName, type Viewpoint } from '../../base/source/display-name.js';
import { isWithin } from '../../base/source/relative-path.js';

/** A typed inventory, or an environment that has none. */
export interface Member {
  /** What the output calls it. */
  readonly name: string;
  /** The absolute path of the typed inventory. */
  readonly path: string | undefined;
  readonly environment: Environment;
  /**
   * True if the search that found this environment found a typed inventory too. Its check then
   * needs no Ansible, no password and no `--run-sources`.
   */
  readonly isBesideTyped: boolean;
  /** True for one with only scripts and plugins that a search has found beside others. Only a broken variables file of it fails `lint`. */
  readonly isOptional?: boolean;
  /** True if the command line or the settings in use name it. It is never skipped. */
  readonly isRequired?: boolean;
  /** True if the command has added it to the default environment. None of its sources may run. */
  readonly isUnasked?: boolean;
  /** True for a subfolder of the configured inventory, which does not speak for all of that. */
  readonly isPart?: true;
}

/** Whether the command line or any `ansible.cfg` names it. */
export function isNamed({ isRequired, environment }: Member): boolean {
  return isRequired === true || environment.origin === 'configured';
}

/**
 * For a command that has added the other environments of the project to the default one, which has the sources
 * `ofDefault`. `--run-sources` is meant only for that one.
 */
export function markUnasked(member: Member, ofDefault: readonly string[]): Member {
  const { sources, origin, borrower } = member.environment;
  const isWithinDefault =
    origin !== 'configured' &&
    sources.every((source) => ofDefault.some((outer) => isWithin(outer, source)));
  const isDefault = borrower === undefined && (member.isRequired === true || isWithinDefault);
  return isDefault ? member : { ...member, isUnasked: true };
}

/** The options with which a member is read. */
export function limitRunning<Options extends { readonly runsSources: boolean }>(
  { isUnasked }: Member,
  options: Options,
): Options {
  return isUnasked === true && options.runsSources ? { ...options, runsSources: false } : options;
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

/** Leaves out the other typed inventories of the environment, which are members themselves. */
export function narrowEnvironment({ environment, path }: Member): Environment {
  if (path === undefined) return environment;
  const others = environment.typed.filter((other) => other !== path);
  const sources = environment.sources.filter(
    (source) => !others.some((other) => isWithin(source, other)),
  );
  return { ...environment, sources: sources.length > 0 ? sources : [path], typed: [path] };
}

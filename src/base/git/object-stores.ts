/** The places from which the objects of a commit are read: the repository, the checkout of a submodule, or `.git/modules`. */
import { join, resolve } from 'node:path';
import type { FinishedRun } from '../platform/run-now.js';
import type { System } from '../platform/system.js';
import { answerOf, runGitNow } from './run-git.js';

export interface ObjectStore {
  /** The top folder of a work tree, or else a folder in `.git/modules`. */
  readonly folder: string;
  readonly hasWorkTree: boolean;
  /** The place of its files in the outermost repository. It is empty, or ends with a slash. */
  readonly prefix: string;
}

/** Runs a command of Git that only reads objects. */
export function askStore(
  system: System,
  { folder, hasWorkTree }: ObjectStore,
  args: readonly string[],
  input?: string,
): FinishedRun {
  // The settings of a removed submodule still name its work tree, and Git fails if it cannot enter that.
  const options = hasWorkTree ? [] : ['--git-dir=.', '--work-tree=.'];
  return runGitNow(system, folder, [...options, ...args], input);
}

/** Undefined if Git fails. */
export function askForText(
  system: System,
  store: ObjectStore,
  args: readonly string[],
): string | undefined {
  return answerOf(askStore(system, store, args));
}

/**
 * The folder in `.git/modules` for the submodule at `path`, which outlasts `git rm`. It has the submodule's name, which
 * need not be its path. `declarations` is the ID of the `.gitmodules` of `parent` that gives this name.
 */
export function findKeptStore(
  system: System,
  parent: ObjectStore,
  declarations: string,
  path: string,
): ObjectStore | undefined {
  const modules = askForText(system, parent, ['rev-parse', '--git-path', 'modules'])?.trimEnd();
  if (modules === undefined) return undefined;
  const home = resolve(parent.folder, modules);
  if (system.kindOf(home) !== 'folder') return undefined;
  const settings = askForText(system, parent, ['config', '-z', '--blob', declarations, '--list']);
  const name = settings
    ?.split('\0')
    .map((setting) => /^submodule\.(.+)\.path\n(.*)$/.exec(setting))
    .find((match) => match !== null && `${parent.prefix}${match[2] ?? ''}` === path)?.[1];
  // Git refuses such a name too, since it leads out of `.git/modules`.
  if (name === undefined || name.split(/[/\\]/).includes('..')) return undefined;
  const folder = join(home, name);
  return system.kindOf(folder) === 'folder'
    ? { folder, prefix: `${path}/`, hasWorkTree: false }
    : undefined;
}

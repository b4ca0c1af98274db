/** Reads the operands of `lint`, which may be inventories, projects, or parts of a project. */
import { displayName, runFolder } from '../../base/source/display-name.js';
import type { System } from '../../base/platform/system.js';
import { notify } from '../../base/platform/notices.js';
import { findProjectPart, type ProjectPart } from '../../ansible/environments/project-parts.js';
import { isProjectFolder } from '../../analysis/discover/project-folder.js';
import { enterProject, withSettingsOf } from './enter-project.js';
import type { Targets } from '../../analysis/discover/targets.js';
import type { Context } from '../arguments/context.js';
import { Misuse } from '../arguments/misuse.js';
import { detectOrdinary, type OrdinaryFlagValues } from '../inventory/ordinary-flags.js';
import { targetsOf, type TargetOptions } from '../several/targets.js';
import { listNamed } from '../../ansible/environments/find-environment.js';
import {
  findMissingSource,
  hasInventorySetting,
} from '../../ansible/environments/configured-sources.js';

export interface Linted {
  readonly context: Context;
  /** Undefined for a single inventory, or for none. */
  readonly targets: Targets | undefined;
  /** The playbooks and roles among the operands. If there are any, only their findings are shown. */
  readonly parts: readonly ProjectPart[];
  /** True if the project neither has an inventory nor names one. */
  readonly lacksInventory?: boolean;
  /** True if nobody has asked for `targets`: the project has no default, so all its inventories are checked. */
  readonly isImplied?: boolean;
  /** True if nobody has named the inventory, so that the other environments of its project are checked too. */
  readonly coversProject?: boolean;
}

type Options = TargetOptions & OrdinaryFlagValues & { readonly fix: boolean };

/** Divides the operands into runs: one for each project, and one for all others. */
export function splitProjects(system: System, options: Options): readonly (readonly string[])[] {
  const { FILE } = options;
  if (isSearch(options) || FILE.length < 2) return [FILE];
  const projects = new Set(
    FILE.filter((word) => !findProjectPart(system, word) && isProjectFolder(system, word)),
  );
  const others = FILE.filter((word) => !projects.has(word));
  return [...Array.from(projects, (word) => [word]), ...(others.length > 0 ? [others] : [])];
}

function isSearch({ recursive, changed, affected }: Options): boolean {
  return recursive || changed === true || affected !== undefined;
}

/** `options.FILE` are the operands of one run. */
export function sortOperands(given: Context, options: Options): Linted {
  const { system } = given;
  const isPlain = !isSearch(options) && !options.fix && listNamed(system, given.files).length === 0;
  const sorted = options.FILE.map((word) => ({
    word,
    part: isSearch(options) ? undefined : findProjectPart(system, word),
  }));
  // In the folder of a role, `lint` means that role.
  const here = isPlain && !hasInventorySetting(system) && findProjectPart(system, '.');
  const parts = here ? [here] : sorted.flatMap(({ part }) => part ?? []);
  if (parts.length > 0 && options.fix)
    throw new Misuse('--fix changes only inventories, and not a playbook or role');
  const others = sorted.flatMap(({ word, part }) => (part ? [] : word));
  const sole = others.length === 1 && !isSearch(options) ? others[0] : undefined;
  const project = sole !== undefined && isProjectFolder(system, sole) ? sole : undefined;
  const FILE = project === undefined ? others : [];
  // The values of `-i` come first in `files`.
  const files = [...given.files.slice(0, given.files.length - sorted.length), ...FILE];
  const named = { ...given, files, file: files[0] };
  const context =
    project === undefined
      ? named
      : enterProject(named, project, !options.fix && !options['run-sources']);
  const targets = targetsOf(context, { ...options, FILE });
  if (targets !== undefined) return { context, targets, parts };
  const [inventory] = FILE;
  const settings = inventory === undefined ? context.system : withSettingsOf(system, inventory);
  return findInventories({ ...context, system: settings }, parts, options);
}

/** For a command line that names one inventory or none. */
function findInventories(named: Context, parts: readonly ProjectPart[], options: Options): Linted {
  const context = detectOrdinary(named, { ...options, searches: !options.fix });
  const { project } = context;
  const coversProject = !options.fix && listNamed(context.system, context.files).length === 0;
  if (project === undefined || findMissingSource(context.system))
    return { context, targets: undefined, parts, coversProject };
  const { system, environments } = project;
  if (system.project !== undefined && parts.length === 0)
    notify(system, `using the project in \`${displayName(system, system.project)}\``);
  const inProject = { ...context, system };
  if (environments.length === 0)
    return { context: inProject, targets: undefined, parts, lacksInventory: true };
  // A playbook or role serves every environment of its project.
  const all = { operands: [displayName(system, runFolder(system))], isRecursive: true };
  return { context: inProject, targets: all, parts, isImplied: parts.length === 0 };
}

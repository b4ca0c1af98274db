/** Reads the operands of `lint`, which may be inventories, projects, or parts of a project. */
import { displayName, runFolder } from '../../base/source/display-name.js';
import { notify } from '../../base/platform/notices.js';
import { findProjectPart, type ProjectPart } from '../../tools/discover/project-parts.js';
import { isProjectFolder } from '../../tools/discover/project-folder.js';
import { enterProject, withSettingsOf } from './enter-project.js';
import type { Targets } from '../../tools/discover/targets.js';
import type { Context } from '../arguments/context.js';
import { Misuse } from '../arguments/misuse.js';
import { detectUnconverted, type UnconvertedFlagValues } from '../inventory/unconverted-flags.js';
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
  /** True if nobody has asked for `targets`: the project has no default, or several are named, so all inventories are checked. */
  readonly isImplied?: boolean;
}

type Options = TargetOptions & UnconvertedFlagValues & { readonly fix: boolean };

export function sortOperands(given: Context, options: Options): Linted {
  const isSearch = options.recursive || options.changed === true || options.affected !== undefined;
  const sorted = options.FILE.map((word) => ({
    word,
    part: isSearch ? undefined : findProjectPart(given.system, word),
  }));
  const others = sorted.flatMap(({ word, part }) => (part ? [] : word));
  const hasProject = !isSearch && others.some((word) => isProjectFolder(given.system, word));
  const sole = others.length === 1 && !isSearch ? others[0] : undefined;
  const FILE = hasProject && sole !== undefined ? [] : others;
  // The values of `-i` come first in `files`.
  const files = [...given.files.slice(0, given.files.length - sorted.length), ...FILE];
  const named = { ...given, files, file: files[0] };
  const isPlain = !isSearch && !options.fix && listNamed(given.system, given.files).length === 0;
  // In the folder of a role, `lint` means that role.
  const here = isPlain && !hasInventorySetting(given.system) && findProjectPart(given.system, '.');
  const parts = here ? [here] : sorted.flatMap(({ part }) => part ?? []);
  if (parts.length > 0 && options.fix)
    throw new Misuse('--fix changes only inventories, and not a playbook or role');
  // Several projects are searched, and all their inventories must be read.
  const isImplied = hasProject && sole === undefined;
  const targets = targetsOf(named, { ...options, FILE, recursive: options.recursive || isImplied });
  if (targets !== undefined) {
    const context = hasProject && sole !== undefined ? enterProject(named, sole, false) : named;
    return { context, targets, parts, isImplied };
  }
  if (sole === undefined) return findInventories(named, parts, options);
  const context = hasProject
    ? enterProject(named, sole, !options.fix && !options['run-sources'])
    : { ...named, system: withSettingsOf(given.system, sole) };
  return findInventories(context, parts, options);
}

/** For a command line that names one inventory or none. */
function findInventories(named: Context, parts: readonly ProjectPart[], options: Options): Linted {
  const context = detectUnconverted(named, { ...options, searches: !options.fix });
  const { project } = context;
  if (project === undefined || findMissingSource(context.system))
    return { context, targets: undefined, parts };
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

/**
 * Turns FILE operands, `--recursive`, `--affected` and `--changed` into the list of inventories
 * that a command works on.
 */
import { resolve } from 'node:path';
import { openAnalysis, type OpenOptions } from '../../analysis/analysis.js';
import { failureText, resolveRange } from '../../diff/sides/revision-range.js';
import {
  chooseInventories as choose,
  type Choice,
  type Inventories,
} from '../../analysis/discover/choose-inventories.js';
import type { Targets } from '../../analysis/discover/targets.js';
import { removedFiles } from '../../base/git/changed-files.js';
import type { System } from '../../base/platform/system.js';
import { Misuse } from '../arguments/misuse.js';
import { locateInventory } from '../inventory/locate.js';

type ChoiceOptions = Pick<Choice, 'takesOrdinary' | 'hasPassword' | 'playbooks' | 'readsPlays'>;

/** For a command that lets Ansible read the environments in its own formats. */
export function takeOrdinary({ vault, runsSources }: OpenOptions): ChoiceOptions {
  return { takesOrdinary: true, hasPassword: runsSources || vault.length > 0 };
}

/** Throws a `Misuse` if Git cannot compare the revisions. */
export async function chooseInventories(
  system: System,
  targets: Targets,
  options: ChoiceOptions = {},
): Promise<Inventories> {
  return choose(openAnalysis(system), {
    ...targets,
    ...options,
    changedPaths: await listChanges(system, targets),
    locate: (file) => locateInventory(system, { file, scriptPath: '', canRecurse: true }),
  });
}

/** The absolute paths of the changed files; undefined unless the choice is limited to a change. */
async function listChanges(
  system: System,
  { operands, revisions, changed }: Targets,
): Promise<readonly string[] | undefined> {
  // Git hooks do not pass removed files as arguments.
  if (changed !== undefined) {
    const removed = await removedFiles(system);
    return removed && [...changed.map((file) => resolve(system.cwd, file)), ...removed];
  }
  if (revisions === undefined) return undefined;
  const range = await resolveRange(system, operands, revisions);
  if (!range.ok) throw new Misuse(failureText(range.error));
  return range.value.changed;
}

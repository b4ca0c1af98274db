/**
 * Says which formats the inventories of a project have, so that a CI job knows whether it needs Ansible.
 * Loads late: only the action asks.
 */
import { openAnalysis } from '../../ansible/analysis/analysis.js';
import { findSourceFiles } from '../../ansible/ask/source-files.js';
import { defaultIgnoredNames } from '../../ansible/environments/source-folders.js';
import { findFormat } from '../../ansible/environments/source-format.js';
import type { System } from '../../base/platform/system.js';
import { expandOperands } from './expand-operands.js';
import { locateQuietly } from './locate-quietly.js';

export interface InventoryFormats {
  /** True if an inventory is typed. */
  readonly hasTyped: boolean;
  /** True if a source is ordinary. */
  readonly needsAnsible: boolean;
}

/** Looks where `--recursive` looks with these values of `-i`. */
export async function findInventoryFormats(
  system: System,
  files: readonly string[],
): Promise<InventoryFormats> {
  const { value: members } = await expandOperands(openAnalysis(system), {
    operands: files.length === 0 ? ['.'] : files,
    flagCount: files.length,
    isRecursive: true,
    takesUnconverted: true,
    locate: locateQuietly(system),
  });
  const needsAnsible = members.some(
    ({ path, environment }) =>
      path === undefined ||
      findSourceFiles(system, environment.sources, defaultIgnoredNames).read.some(
        (source) => findFormat(system, [source]) === 'unconverted',
      ),
  );
  return { hasTyped: members.some(({ path }) => path !== undefined), needsAnsible };
}

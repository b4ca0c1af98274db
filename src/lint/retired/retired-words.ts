/**
 * Finds what `retired-table.ts` lists: the settings and variables that a newer Ansible drops.
 * Conditions in `{{ }}` are found by `../conditions/broken-conditions.ts`, which knows their types.
 */
import type { Foldable } from '../../base/diagnostics/folding.js';
import type { LintedCode, LintedFiles, ProjectInputs } from '../inputs.js';
import { findRetiredSettings } from './retired-settings.js';
import { findRetiredVariables } from './retired-variables.js';
import { plain } from '../finding.js';

export function findRetiredWords(
  files: LintedFiles,
  code: LintedCode,
  { hosts }: Partial<ProjectInputs>,
): readonly Foldable[] {
  return [...findRetiredSettings(code).map(plain), ...findRetiredVariables(files, hosts)];
}

/** Reports source files and folders that have no effect, which users may not be aware of. */
import { resolve } from 'node:path';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { System } from '../../base/platform/system.js';
import { fileWord } from '../../base/text/shell-word.js';
import type { AnsibleSettings } from './settings.js';
import { fileStart } from './log-diagnostics.js';
import { allVarsFiles, findSourceFiles } from './source-files.js';
import { openVarsFolders } from '../../inventory/vars-files/vars-folder.js';

/**
 * Reports files that Ansible ignores in an inventory folder. With `force`, these are warnings
 * rather than errors.
 */
export function skippedFiles(
  system: System,
  paths: readonly string[],
  force: boolean,
): Diagnostic[] {
  return paths.map((path) => {
    const span = fileStart(system, path);
    const { name } = span.source;
    const message = `Ansible does not read \`${name}\`: it ignores files with such names in an inventory folder`;
    if (force) return { ...diagnostic('import/skipped-file', span, message), severity: 'warning' };
    const help = `add \`-i ${fileWord(name)}\` to import it, or \`--force\` to skip it`;
    return diagnostic('import/skipped-file', span, message, { help });
  });
}

/** Reports an error for each source folder that contains neither inventories nor variables. */
export function emptyFolders(
  system: System,
  sources: readonly string[],
  settings: AnsibleSettings,
): Diagnostic[] {
  return sources.flatMap((source) => {
    const path = resolve(system.cwd, source);
    if (system.kindOf(path) !== 'folder') return [];
    const { read, skipped } = findSourceFiles(system, [source], settings);
    const varsFiles = allVarsFiles(openVarsFolders(system, [path], settings.varsExtensions));
    if (read.length + skipped.length + varsFiles.length > 0) return [];
    const message = `the folder \`${source}\` has neither an inventory nor \`group_vars\` or \`host_vars\``;
    return [diagnostic('import/ansible-failed', fileStart(system, path), message)];
  });
}

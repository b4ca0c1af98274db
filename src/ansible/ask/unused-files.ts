/** Reports source files and folders that have no effect, which users may not be aware of. */
import { resolve } from 'node:path';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { System } from '../../base/platform/system.js';
import { fileWord } from '../../base/text/shell-word.js';
import { nearest, didYouMean } from '../../base/text/suggest.js';
import type { AnsibleInventory } from './ansible-document.js';
import type { AnsibleSettings } from './settings.js';
import { fileStart } from './log-diagnostics.js';
import { allVarsFiles, findSourceFiles, type VarsFiles } from './source-files.js';
import { openVarsFolders } from '../vars-files/vars-folder.js';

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

const localNames = new Set(['localhost', '127.0.0.1', '::1']);

/** Warnings for variables files that belong to no group or host. */
export function unusedVarsFiles(
  system: System,
  { unread }: VarsFiles,
  { groups, hosts }: Pick<AnsibleInventory, 'groups' | 'hosts'>,
): Diagnostic[] {
  const namesByKind = { group: [...groups.keys()], host: hosts };
  const sets = { group: new Set(groups.keys()), host: new Set(hosts) };
  return unread.map(({ path, of: kind, name }) => {
    const names = namesByKind[kind];
    const hasOwner = sets[kind].has(name) || sets[kind].has(name.replace(/\.[^.]*$/, ''));
    const suggestion = hasOwner ? undefined : nearest(name, names);
    const reason = hasOwner
      ? `another file for that ${kind} takes precedence, or Ansible ignores its extension`
      : `there is no ${kind} \`${name}\`${kind === 'host' ? ', unless `add_host` creates it' : ''}`;
    const span = fileStart(system, path);
    const isForLocalhost = kind === 'host' && !hasOwner && localNames.has(name);
    return diagnostic(
      'import/unused-vars-file',
      span,
      isForLocalhost
        ? `\`${span.source.name}\` is not imported: it is for the implicit \`localhost\`, which an inventory does not list`
        : `\`${span.source.name}\` is unused: ${reason}`,
      {
        help: suggestion === undefined ? undefined : didYouMean(suggestion),
      },
    );
  });
}

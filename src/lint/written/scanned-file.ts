/**
 * Scans the INI and YAML files of a project for `lint`. Unlike parsing, scanning keeps a file as it is written, with its
 * comments and repeated keys. The rules in this folder need that to find what Ansible drops or misreads, and the ignore
 * comments are taken from it.
 */
import { startOf, type Source } from '../../base/source/source.js';
import { createItem, type ScannedFile, commentAt } from '../../formats/inventory-text/item.js';
import { scanYaml } from '../../formats/inventory-text/scan-yaml.js';
import { Outline } from '../../ansible/ask/outline/outline.js';
import { scanSource } from '../../ansible/ask/outline/scan-source.js';
import { allVarsFiles } from '../../ansible/ask/source-files.js';
import { isNotForAnsible } from '../../analysis/vars-use/project-text.js';
import type { Files } from '../../ansible/files/files.js';
import { listOrdinaryFiles, type OpenInventory } from '../../ansible/layers/open-inventory.js';
import type { Project } from '../../analysis/playbooks/model.js';
import { listTaskSources } from '../conditions/written-conditions.js';
import type { VarsFolder } from '../../inventory/vars-files/vars-folder.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { isVaultText } from '../../base/secrecy/vault-text.js';
import { listRoleVarsFiles } from '../../analysis/playbooks/all-files.js';
import { listPossibleVars } from '../../analysis/traces/written-scopes.js';
import { findVarsParent } from '../../ansible/files/path-kind.js';
import { firstOfEach } from '../../base/data/distinct.js';

export interface LintedFile extends ScannedFile {
  /** An inventory in one of two formats, a variables file, or a file with plays or tasks. */
  readonly content: 'ini' | 'yaml' | 'vars' | 'tasks';
}

/** The files of an ordinary inventory. */
export function scanInventories(inventory: OpenInventory): readonly LintedFile[] {
  return listOrdinaryFiles(inventory).flatMap((source) => scanSource(source) ?? []);
}

/** Where the inventories among `scanned` name each group and host. */
export function outlineInventories(
  scanned: readonly LintedFile[],
  groups: ReadonlySet<string>,
): Outline {
  const files = scanned.flatMap(({ root, content }) =>
    content === 'ini' || content === 'yaml' ? { root, content } : [],
  );
  return new Outline(files, groups, false);
}

/**
 * Scans the files that Ansible would read from the folders for some group or host. A file that is named like a sample or
 * a backup counts only if it is among the paths in `used`, which hosts do get.
 */
export function scanVarsFiles(
  files: Files,
  folders: readonly VarsFolder[],
  used: ReadonlySet<string>,
): readonly LintedFile[] {
  const paths = allVarsFiles(folders).filter((path) => used.has(path) || !isNotForAnsible(path));
  // Several paths may be links to one file. That file is scanned once, under its real path if that is among them.
  return [...groupedBy(paths, (path) => files.system.realPath(path))].flatMap(([target, links]) => {
    const read = files.read(links.includes(target) ? target : links[0]);
    return (read.ok ? scanVarsFile(files, read.value) : undefined) ?? [];
  });
}

/** Playbooks, files of tasks, the variables files of plays and roles, and `others`, for their ignore comments. */
export function scanTaskFiles(project: Project, others: readonly Source[]): readonly LintedFile[] {
  // The maps of variables that plays and roles add, which rank below or above the inventory.
  const { below, above } = listPossibleVars(project);
  const loadedVarsFiles = [...below, ...above]
    .map(({ vars }) => vars.source)
    // Leaves out `group_vars` and `host_vars`, which `scanVarsFiles` covers.
    .filter(({ path }) => findVarsParent(project, path) === undefined);
  const roleVarsFiles = listRoleVarsFiles(project).flatMap(
    (path) => project.files.readIf(path, () => true) ?? [],
  );
  const sources = firstOfEach(
    [...listTaskSources(project), ...loadedVarsFiles, ...roleVarsFiles, ...others],
    ({ path }) => project.files.realPath(path),
  );
  return sources.map((source) =>
    // Every ignore comment has this text, so a file without it need not be scanned.
    source.text.includes('inventory-script:')
      ? (scanFile(source, 'tasks') ?? withCommentLines(source))
      : withoutItems(source, 'tasks'),
  );
}

/** In a file that cannot be parsed, only the comments that have a line of their own are certain. */
function withCommentLines(source: Source): LintedFile {
  const comments = Array.from(source.text.matchAll(/^( *)#/gm), ({ 1: indent = '', index }) =>
    commentAt(source.text, index + indent.length, index),
  );
  // Only these codes can be reported in such a file. An ignore comment for any other code would count as unused.
  const usableComments = comments.filter(({ text }) =>
    /broken-(?:playbook|file)|not-checked/.test(text),
  );
  return { ...withoutItems(source, 'tasks'), comments: usableComments };
}

/** A file that counts as scanned, but has no keys or comments for the rules to look at. */
function withoutItems(source: Source, content: LintedFile['content']): LintedFile {
  return { content, root: createItem(startOf(source), {}), targets: [], comments: [] };
}

/**
 * The rules look only for repeated keys, `ansible_group_priority` and ignore comments. Most files have none of these, and
 * get no items, because scanning would parse them a second time. A repeated key shows as a diagnostic of `parseTyped`.
 */
function scanVarsFile(files: Files, source: Source): LintedFile | undefined {
  const root = files.parse(source);
  if (files.isUnlocked(source.path) || (!root.ok && root.error.code === 'syntax/too-large'))
    return undefined;
  const hasNothing =
    !/inventory-script:|ansible_group_priority/.test(source.text) &&
    files.texts.parseTyped(source).diagnostics.length === 0;
  return hasNothing ? withoutItems(source, 'vars') : scanFile(source, 'vars');
}

/** Undefined for an encrypted file and for invalid YAML. */
export function scanFile(source: Source, content: 'vars' | 'tasks'): LintedFile | undefined {
  if (isVaultText(source.text)) return undefined;
  const scanned = scanYaml(source);
  return scanned && { ...scanned, content };
}

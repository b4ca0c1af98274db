/**
 * `import --switch`: the edit of `ansible.cfg` and the removals that make a project use its converted inventories.
 * Loads late: only this flag needs it.
 */
import { basename, dirname, join } from 'node:path';
import type { FileWrite } from '../../base/platform/write-files.js';
import { findNearestConfig } from '../../ansible/environments/configured-sources.js';
import { holdsPlaybook } from '../../ansible/environments/find-environments.js';
import { enablesPlugin } from '../../ansible/environments/plugin-use.js';
import { fail, ok, type Result } from '../../base/data/result.js';
import { runGitNow } from '../../base/git/run-git.js';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { relativePath, isWithin } from '../../base/source/relative-path.js';
import { fileWord } from '../../base/text/shell-word.js';
import { someNames } from '../../base/text/some-names.js';
import { addOption, editOption } from '../../formats/ansible-config/add-option.js';
import { expandPath } from '../../formats/ansible-config/expand-path.js';
import { readSettingsFile } from '../../formats/ansible-config/read-config.js';
import { settings } from '../../formats/ansible-config/settings.js';
import { editedFiles } from '../../inventory/fix/edited-files.js';
import { listNamers } from '../../tools/import/list-namers.js';
import { splitLines } from '../../tools/import/variable/entry-lines.js';
import {
  configName,
  chooseConfig,
  findHiddenConfig,
  explainIgnored,
} from '../init/choose-config.js';
import { openConfig, withStop, type ConfigDraft } from '../init/edit-config.js';
import type { Conversion } from './request.js';

export interface Switch {
  /** They follow the new inventories. */
  readonly writes: readonly FileWrite[];
  /** Sentences that name each change, and what is left to do. */
  readonly report: readonly string[];
  /** The steps that take it back. */
  readonly undo: readonly string[];
}

/** `isWholeProject` is true if the project has no other environment. The error is a sentence. */
export function planSwitch(
  system: System,
  conversions: readonly Conversion[],
  isWholeProject: boolean,
): Result<Switch> {
  const path = chooseConfig(system, system.cwd);
  const name = displayName(system, path);
  const draft = openConfig(system, path);
  if (!draft.ok) return fail(`\`${name}\` cannot be edited: ${draft.error}`);
  const obstacle = findConfigObstacle(system, path);
  if (obstacle !== undefined) return fail(obstacle);
  const configured = draft.value.config.get(settings.DEFAULT_HOST_LIST)?.value ?? [];
  // Of several environments, none becomes the default unasked.
  const [first, second] = conversions;
  const isOnly = isWholeProject && configured.length === 0 && second === undefined;
  const only = isOnly && first && !hasNeighbour(system, dirname(first.target)) ? first : undefined;
  const inFolders = conversions.filter((one) =>
    isReadInFolder(system, one, configured, one === only),
  );
  const refusal = inFolders.map((one) => refuseRemoval(system, one)).find(Boolean);
  if (refusal !== undefined) return fail(refusal);
  const replace = createReplacer(system, conversions, dirname(path));
  const named = only?.named.map((source) => relativePath(dirname(path), source) || '.').join(', ');
  const switched =
    named === undefined
      ? (editOption(draft.value.text, 'defaults', 'inventory', replace) ?? draft.value.text)
      : addOption(draft.value.text, 'defaults', `inventory = ${replace(named)}`);
  const hasOthers = !isWholeProject || conversions.some(({ others }) => others.length > 0);
  const edited = { ...draft.value, text: switched };
  const text = withScripts({ ...edited, text: hasOthers ? switched : withStop(edited) });
  const old = conversions.flatMap(({ files }) => files);
  const removed = inFolders.flatMap(({ files }) => files);
  if (readSources(system, path, text).some((source) => old.includes(source)))
    return fail(`\`inventory\` in \`${name}\` cannot be edited; write it on one line`);
  return ok(describeSwitch(system, { path, draft: draft.value, text }, old, removed));
}

/** `text` is the new text of the settings at `path`. `removed` are among the `old` sources. */
function describeSwitch(
  system: System,
  {
    path,
    draft,
    text,
  }: { readonly path: string; readonly draft: ConfigDraft; readonly text: string },
  old: readonly string[],
  removed: readonly string[],
): Switch {
  const show = (file: string): string => displayName(system, file);
  const { before } = draft;
  const isEdited = text !== draft.text;
  const left = old.filter((file) => !removed.includes(file)).map(show);
  return {
    writes: [
      ...(isEdited ? [{ path, text, before, replaces: before !== undefined }] : []),
      ...removed.map((file) => ({
        path: file,
        text: '',
        before: readCommitted(system, file),
        removes: true,
      })),
    ],
    report: [
      ...(isEdited ? [`${before ? 'changed' : 'wrote'} ${show(path)}`] : []),
      ...removed.map((file) => `removed ${show(file)}, which Git has`),
      ...(left.length > 0
        ? [
            `still to do: delete ${someNames(left)}, which Ansible still reads if -i names the file or its folder`,
          ]
        : []),
      'everyone who runs plays now needs `inventory-script` on the PATH',
    ],
    undo: [
      ...(isEdited ? [describeUndo(show(path), draft, text)] : []),
      ...(removed.length > 0
        ? [`run \`git checkout HEAD -- ${removed.map((file) => fileWord(show(file))).join(' ')}\``]
        : []),
    ],
  };
}

/** True for `inventories/production` beside `inventories/staging`, even if that has no hosts in Git. */
function hasNeighbour(system: System, folder: string): boolean {
  const parent = dirname(folder);
  const isOther = (name: string): boolean =>
    name !== basename(folder) && system.kindOf(join(parent, name, 'group_vars')) === 'folder';
  return folder !== system.cwd && (system.listFolder(parent) ?? []).some(isOther);
}

/** Why Ansible would not follow the file at `path`, or would lose other settings to it. */
function findConfigObstacle(system: System, path: string): string | undefined {
  if (system.env.ANSIBLE_INVENTORY)
    return `ANSIBLE_INVENTORY overrides \`${configName}\`; unset it`;
  const isNew = system.kindOf(path) === undefined;
  const hidden =
    findHiddenConfig(system, system.cwd)?.path ??
    (isNew ? findNearestConfig(system, system.cwd) : undefined);
  return hidden === undefined
    ? explainIgnored(system, system.cwd, path)
    : `a new \`${configName}\` would hide \`${hidden}\`; run the command beside the settings of the project, or create an \`${configName}\` here first`;
}

/** If no setting decides it, an environment with a folder of its own counts as that folder, unless a tracked file names its list. */
function isReadInFolder(
  system: System,
  conversion: Conversion,
  configured: readonly string[],
  becomesDefault: boolean,
): boolean {
  const { files, named, sharesFolder, target } = conversion;
  const holdsFile = (source: string): boolean =>
    files.some((file) => file !== source && isWithin(source, file));
  if ([...named, ...configured].some(holdsFile)) return true;
  if (becomesDefault || sharesFolder || files.some((file) => configured.includes(file)))
    return false;
  const folder = dirname(target);
  return (
    folder !== system.cwd &&
    !holdsPlaybook(system, folder) &&
    listNamers(system, files).length === 0
  );
}

/** A renamed file would escape `.gitignore` and git-crypt, so it is only removed, and only if Git can bring it back. */
function refuseRemoval(
  system: System,
  { files, others, target, existing = target }: Conversion,
): string | undefined {
  const show = (file: string): string => `\`${displayName(system, file)}\``;
  const unsaved = files.find((file) => readCommitted(system, file) === undefined);
  if (unsaved !== undefined)
    return `Ansible would go on reading ${show(unsaved)} with its folder, and Git does not have it as it is; commit it, or import without --switch and then move it out of that folder`;
  const crossed = others.find((other) => files.some((file) => file < other !== existing < other));
  if (crossed !== undefined)
    return `${show(existing)} would change places with ${show(crossed)} among the sources; choose another name with \`-o\``;
  return files.every((file) => isWithin(dirname(existing), file))
    ? undefined
    : `${show(existing)} is not in the folder that Ansible reads`;
}

/** Undefined unless the last commit has the file as it is. */
function readCommitted(system: System, path: string): Uint8Array | undefined {
  const { exitCode, stdout } = runGitNow(system, dirname(path), [
    'cat-file',
    'blob',
    `HEAD:./${basename(path)}`,
  ]);
  const read = system.readFile(path);
  return exitCode === 0 && 'bytes' in read && Buffer.from(stdout).equals(read.bytes)
    ? stdout
    : undefined;
}

/** Returns a function that puts each result in the place of its first source, in a list of paths that start at `folder`. */
function createReplacer(
  system: System,
  conversions: readonly Conversion[],
  folder: string,
): (list: string) => string {
  return (list) => {
    const items = list.split(',').map((item) => {
      const path = expandPath(system, folder, item.trim());
      const { target, existing = target } =
        conversions.find(({ files }) => files.includes(path)) ?? {};
      return existing === undefined ? item.trim() : relativePath(folder, existing);
    });
    const replaced = [...new Set(items)].join(', ');
    return replaced === list.split(/\s*,\s*/).join(', ') ? list : replaced;
  };
}

function withScripts({ config, text }: ConfigDraft): string {
  const enabled = config.get(settings.INVENTORY_ENABLED)?.value ?? ['script'];
  return enablesPlugin(config) || enabled.some((name) => /(?:^|\.)script$/.test(name))
    ? text
    : (editOption(text, 'inventory', 'enable_plugins', (names) => `script, ${names}`) ?? text);
}

function readSources(system: System, path: string, text: string): readonly string[] {
  const source = { path, name: path, text: '' };
  const edited = editedFiles(system).withEdits([{ source, start: 0, end: 0, text }]).system;
  return readSettingsFile(edited, path).get(settings.DEFAULT_HOST_LIST)?.value ?? [];
}

/** Names lines, because `git checkout` would also drop the user's own edits. */
function describeUndo(name: string, { before, text: old }: ConfigDraft, text: string): string {
  if (before === undefined) return `delete \`${name}\``;
  const listOwn = (one: string, other: string): readonly string[] =>
    splitLines(one).filter((line) => !splitLines(other).includes(line) && line !== '');
  const lost = listOwn(old, text);
  return `in \`${name}\`, remove ${someNames(listOwn(text, old))}${lost.length > 0 ? ` and put back ${someNames(lost)}` : ''}`;
}

/**
 * Runs `eject`, writes its files and prints its result. Either all files are written or none, and no
 * existing file is replaced.
 * Loads late: only `eject` needs it.
 */
import { basename, dirname, join, resolve } from 'node:path';
import { findNearestConfig } from '../../ansible/environments/configured-sources.js';
import type { OpenInventory } from '../../ansible/layers/open-inventory.js';
import { diagnostic, type Diagnostic, type Outcome } from '../../base/diagnostics/diagnostic.js';
import { renderJson } from '../../base/diagnostics/render-json.js';
import { withSignalsHeld } from '../../base/platform/replace-file.js';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { isWithin } from '../../base/source/relative-path.js';
import { nowhere } from '../../base/source/source.js';
import { readAnsibleConfig, startWithConfig } from '../../formats/ansible-config/read-config.js';
import { everything } from '../../inventory/resolve/select.js';
import { ejectInventory, type Ejected } from '../../tools/eject/eject.js';
import { checkProtection } from '../../tools/eject/protection.js';
import type { EjectedFile } from '../../tools/eject/write/write-files.js';
import type { CommandRequest } from '../arguments/context.js';
import { createDerived, originOf, type FileOrigin } from '../files/derived-file.js';
import { withInventoryPath, withResolvedInventory } from '../inventory/with-inventory.js';
import type { CommandResult } from '../terminal/output.js';
import { diagnosticsText } from '../terminal/report-failure.js';
import { describeResult, type Written } from './summary.js';

export interface EjectOptions extends CommandRequest {
  readonly output: string;
  readonly format: 'text' | 'json';
  readonly playbookDir: string | undefined;
  /** Ansible's options for vault passwords. */
  readonly vault: readonly string[];
}

/** The exit code is 0 if the result is verified and written, otherwise 1. */
export async function runEject(machine: System, options: EjectOptions): Promise<CommandResult> {
  return await withInventoryPath(machine, options, (path) => {
    const system = withProjectSettings(machine, path);
    const request = { ...options, file: path };
    return withResolvedInventory(system, request, everything, async (resolution) => {
      const { inventory, valid, diagnostics } = resolution;
      const errors = valid
        ? checkFolder(system, options.output, inventory)
        : diagnostics.filter(({ severity }) => severity === 'error');
      const outcome =
        errors.length > 0
          ? { value: undefined, diagnostics: errors }
          : await ejectAndWrite(system, options, inventory);
      return print(system, options, outcome);
    });
  });
}

/** If Ansible would find no `ansible.cfg` of a project here, the one of the inventory's project counts. */
function withProjectSettings(system: System, inventory: string): System {
  const current = readAnsibleConfig(system).file?.path;
  const isChosen = system.env.ANSIBLE_CONFIG !== undefined || dirname(current ?? '') === system.cwd;
  const nearest = isChosen ? undefined : findNearestConfig(system, inventory);
  return nearest === undefined ? system : startWithConfig(system, nearest);
}

function checkFolder(system: System, output: string, { path }: OpenInventory): Diagnostic[] {
  const folder = resolve(system.cwd, output);
  const help = 'name a new or empty folder';
  const existing = dirname(listNewFolders(system, folder).at(-1) ?? join(folder, 'any'));
  if (system.kindOf(existing) !== 'folder')
    return [
      notWritten(system, folder, `\`${displayName(system, existing)}\` is not a folder`, help),
    ];
  if (existing === folder && system.listFolder(folder)?.length !== 0)
    return [notWritten(system, folder, 'it has files already', help)];
  const isAmongVariables = ['group_vars', 'host_vars'].some((name) =>
    isWithin(join(dirname(path), name), folder),
  );
  return isAmongVariables
    ? [notWritten(system, folder, 'Ansible would read it as variables', 'name another folder')]
    : [];
}

/** The folders that must be created, the innermost first. A link without a target exists, and must be left alone. */
function listNewFolders(system: System, folder: string): readonly string[] {
  const exists = (path: string): boolean =>
    system.kindOf(path) !== undefined ||
    system.listFolder(dirname(path))?.includes(basename(path)) === true;
  return listUpTo(folder, exists);
}

async function ejectAndWrite(
  system: System,
  { output, playbookDir, vault }: EjectOptions,
  inventory: OpenInventory,
): Promise<Outcome<Written | undefined>> {
  const folder = resolve(system.cwd, output);
  const resolved = inventory.select(everything).value;
  const { value: ejected, diagnostics } = await ejectInventory(system, {
    inventory,
    resolved,
    playbookDir,
    vault,
  });
  if (ejected === undefined) return { value: undefined, diagnostics };
  const origin = originOf(inventory);
  // An unencrypted secret comes from the state of an upstream, or from the file with its export.
  const ownFiles = new Set(inventory.sourceFiles.map(({ path }) => path));
  const outsideFiles = origin.files.filter((path) => !ownFiles.has(path));
  const transfers = ejected.plan.files.map(({ name, sources, hasPlainSecret }) => ({
    path: join(folder, name),
    sources: hasPlainSecret ? [...sources, ...outsideFiles] : sources,
  }));
  let errors = await checkProtection(system, transfers);
  if (errors.length === 0)
    errors = await withSignalsHeld(system, () => writeAll(system, folder, ejected, origin));
  return errors.length > 0
    ? { value: undefined, diagnostics: errors }
    : { value: { ...ejected, inventory, output }, diagnostics };
}

/** `hosts.yml` comes last, so it never exists without its variables. */
function writeAll(
  system: System,
  folder: string,
  { plan }: Ejected,
  origin: FileOrigin,
): Diagnostic[] {
  const topNewFolder = listNewFolders(system, folder).at(-1);
  const created = topNewFolder
    ? [topNewFolder]
    : ['group_vars', 'host_vars'].map((name) => join(folder, name));
  for (const file of plan.files) {
    const path = join(folder, file.name);
    const failure =
      system.makeFolder(dirname(path)) ??
      createDerived(system, { path, text: file.text, mode: 0o644 }, originOfFile(file, origin));
    if (failure === undefined) continue;
    for (const newFolder of created) system.removeFolder(newFolder);
    return [notWritten(system, path, failure.detail)];
  }
  return [];
}

/** A copy may be read by those who can read the original, and enter the folders on the way to it. */
function originOfFile(
  { copyOf, hasPlainSecret }: EjectedFile,
  ofInventory: FileOrigin,
): FileOrigin {
  if (copyOf === undefined) return { ...ofInventory, isDecrypted: hasPlainSecret };
  const parent = resolve(copyOf.path, ...copyOf.name.split('/').map(() => '..'), '..');
  return {
    files: [copyOf.path],
    folders: listUpTo(dirname(copyOf.path), (path) => path === parent),
  };
}

/** A folder and those above it, up to the first one for which `isEnd` holds, and without that one. */
function listUpTo(start: string, isEnd: (folder: string) => boolean): readonly string[] {
  const folders: string[] = [];
  for (let folder = start; !isEnd(folder) && folder !== dirname(folder); folder = dirname(folder))
    folders.push(folder);
  return folders;
}

function notWritten(system: System, path: string, detail: string, help?: string): Diagnostic {
  const message = `\`${displayName(system, path) || '.'}\` cannot be written: ${detail}`;
  return diagnostic('eject/not-written', nowhere, message, { help });
}

function print(
  system: System,
  { format, colour }: EjectOptions,
  { value: written, diagnostics }: Outcome<Written | undefined>,
): CommandResult {
  const exitCode = written === undefined ? 1 : 0;
  if (format === 'json') {
    const files = written?.plan.files.map(({ name }) => name) ?? [];
    const fields = { written: written?.output ?? null, files, notes: written?.notes ?? [] };
    return { exitCode, stdout: renderJson(diagnostics, fields), stderr: '' };
  }
  const messages = diagnosticsText(system, diagnostics, colour);
  return written === undefined
    ? { exitCode, stdout: '', stderr: `${messages}inventory-script: nothing written\n` }
    : { exitCode, stdout: describeResult(system, written), stderr: messages };
}

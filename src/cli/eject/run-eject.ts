/**
 * Runs `eject`, writes its files and prints its result. Either all files are written or none, and no
 * existing file is replaced.
 * Loads late: only `eject` needs it.
 */
import { dirname, join, resolve } from 'node:path';
import { findNearestConfig } from '../../ansible/environments/configured-sources.js';
import type { OpenInventory } from '../../ansible/layers/open-inventory.js';
import type { Outcome } from '../../base/diagnostics/diagnostic.js';
import { renderJson } from '../../base/diagnostics/render-json.js';
import { undoKilledWrite } from '../../base/platform/file-copies.js';
import type { System } from '../../base/platform/system.js';
import { readAnsibleConfig, startWithConfig } from '../../formats/ansible-config/read-config.js';
import { everything } from '../../inventory/resolve/select.js';
import { ejectInventory } from '../../tools/eject/eject.js';
import type { EjectedFile } from '../../tools/eject/write/write-files.js';
import type { CommandRequest } from '../arguments/context.js';
import { originOf, writeDerived, type FileOrigin } from '../files/derived-file.js';
import { withInventoryPath, withResolvedInventory } from '../inventory/with-inventory.js';
import type { CommandResult } from '../terminal/output.js';
import { diagnosticsText } from '../terminal/report-failure.js';
import { checkFile, checkFolder, listUpTo, notWritten } from './check-output.js';
import { describeResult, type Written } from './summary.js';

interface EjectOptions extends CommandRequest {
  readonly output: string;
  readonly keepsFiles: boolean;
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
      if (!options.keepsFiles)
        undoKilledWrite(system, resolve(system.cwd, options.output, 'hosts.yml'));
      const checkOutput = options.keepsFiles ? checkFile : checkFolder;
      const errors = valid
        ? checkOutput(system, options.output, inventory)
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

async function ejectAndWrite(
  system: System,
  { output, keepsFiles, playbookDir, vault }: EjectOptions,
  inventory: OpenInventory,
): Promise<Outcome<Written | undefined>> {
  const target = resolve(system.cwd, output);
  const folder = keepsFiles ? dirname(target) : target;
  const resolved = inventory.select(everything).value;
  const { value: ejected, diagnostics } = await ejectInventory(system, {
    inventory,
    resolved,
    output: target,
    keepsFiles,
    playbookDir,
    vault,
  });
  if (ejected === undefined) return { value: undefined, diagnostics };
  const origin = originOf(inventory);
  // An unencrypted secret comes from the state of an upstream, or from the file with its export.
  const ownFiles = new Set(inventory.sourceFiles.map(({ path }) => path));
  const outsideFiles = origin.files.filter((path) => !ownFiles.has(path));
  // `hosts.yml` comes last, so it never exists without its variables.
  const files = ejected.plan.files.map((file) => ({
    path: join(folder, file.name),
    text: file.text,
    makesFolders: true,
    origin: originOfFile(file, origin),
    sources: file.hasPlainSecret ? [...file.sources, ...outsideFiles] : file.sources,
  }));
  const errors = await writeDerived(system, files, {
    leakCode: 'eject/unprotected',
    describeFailure: ({ file, detail }) => notWritten(system, file.path, detail),
  });
  return errors.length > 0
    ? { value: undefined, diagnostics: errors }
    : { value: { ...ejected, inventory, output }, diagnostics };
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

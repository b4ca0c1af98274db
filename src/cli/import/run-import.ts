/**
 * Runs an import, writes its files and prints its result. Either all files are written or none, and existing
 * files are never replaced.
 * Loads late: only `import` needs it.
 */
import { dirname, join, resolve } from 'node:path';
import { diagnostic, hasErrors, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { renderJson } from '../../base/diagnostics/render-json.js';
import {
  countCaveats,
  failedImport,
  importInventory,
  type ImportResult,
} from '../../tools/import/import.js';
import { chooseFolders, type SplitFolders } from '../../tools/import/write/split.js';
import { isWithoutFiles, undoKilledWrite } from '../../base/platform/file-copies.js';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { nowhere } from '../../base/source/source.js';
import { writeDerived, type DerivedFile } from '../files/derived-file.js';
import type { CommandResult } from '../terminal/output.js';
import { diagnosticsText } from '../terminal/report-failure.js';
import { markdownReport } from './markdown-report.js';
import type { ImportOptions } from './request.js';
import { nextSteps, summaryOf } from './summary.js';
import { escapeControls } from '../../base/text/terminal.js';
import { shellWord } from '../../base/text/shell-word.js';

/** The exit code is 0 if the inventory matches the sources and all files are written, otherwise 1. */
export async function runImport(system: System, options: ImportOptions): Promise<CommandResult> {
  const target = resolve(system.cwd, options.output ?? '');
  if (options.report !== undefined) undoKilledWrite(system, resolve(system.cwd, options.report));
  if (options.output !== undefined && !options.check) undoKilledWrite(system, target);
  const folders = options.split ? findFreeFolders(system, target) : undefined;
  const obstacles = findObstacles(system, options, target, folders);
  if (obstacles.length > 0) return print(system, options, failedImport(obstacles));
  const result = await importInventory(system, {
    ...options,
    folders,
    check: options.check ? target : undefined,
  });
  const inventoryFiles = options.output === undefined ? [] : listInventoryFiles(target, result);
  const files = [...inventoryFiles, ...listReport(system, options, result)];
  const errors = await writeDerived(
    system,
    files.map((file) => ({ ...file, makesFolders: true })),
    {
      leakCode: 'import/not-written',
      describeFailure: ({ file, detail }) => notWritten(system, file.path, detail),
    },
  );
  if (errors.length === 0) return print(system, options, result);
  return print(system, options, {
    ...result,
    inventory: inventoryFiles.length === 0 ? result.inventory : undefined,
    diagnostics: [...result.diagnostics, ...errors],
  });
}

function findFreeFolders(system: System, target: string): SplitFolders {
  return chooseFolders((name) => {
    const path = join(dirname(target), name);
    return path === target || isTaken(system, path);
  });
}

function isTaken(system: System, folder: string): boolean {
  return system.kindOf(folder) !== undefined && !isWithoutFiles(system, folder);
}

function findObstacles(
  system: System,
  { output, check, report }: ImportOptions,
  target: string,
  folders: SplitFolders | undefined,
): Diagnostic[] {
  const ifExisting = (path: string, help: string): Diagnostic[] =>
    system.kindOf(path) === undefined ? [] : [notWritten(system, path, 'it already exists', help)];
  const rename = 'choose another name, or move the existing file';
  return [
    ...(output === undefined || check ? [] : ifExisting(target, rename)),
    ...(report === undefined ? [] : ifExisting(resolve(system.cwd, report), rename)),
    ...(folders ? [folders.tags, folders.hosts] : [])
      .filter((name) => isTaken(system, join(dirname(target), name)))
      .flatMap((name) =>
        ifExisting(
          join(dirname(target), name),
          'write to a new folder, for example with `-o fleet/inventory.yaml`',
        ),
      ),
  ];
}

/** The main file comes last, so that it never exists without the files that it includes. */
function listInventoryFiles(target: string, { inventory, origin }: ImportResult): DerivedFile[] {
  if (inventory === undefined) return [];
  const included = [...inventory.included].map(([name, text]) => ({
    path: join(dirname(target), name),
    text,
    origin,
  }));
  const main = { path: target, text: inventory.text, mode: 0o755, origin };
  return [...included, main];
}

/** There is no report if the import writes nothing, so that the same command can be run again. */
function listReport(system: System, options: ImportOptions, result: ImportResult): DerivedFile[] {
  if (options.report === undefined || (result.inventory === undefined && !options.check)) return [];
  const path = resolve(system.cwd, options.report);
  const text = markdownReport(options, result);
  return [{ path, text, origin: result.origin }];
}

function notWritten(system: System, path: string, detail: string, help?: string): Diagnostic {
  const name = displayName(system, path);
  return diagnostic('import/not-written', nowhere, `\`${name}\` cannot be written: ${detail}`, {
    help,
  });
}

function print(system: System, options: ImportOptions, result: ImportResult): CommandResult {
  const { inventory, isEqual, hosts, tags, encrypted, omissions, diagnostics } = result;
  const exitCode = isEqual && !hasErrors(diagnostics) ? 0 : 1;
  if (options.format === 'json') {
    const writtenPath = inventory === undefined ? null : (options.output ?? null);
    const omitted = omissions.reduce((sum, { count }) => sum + count, 0);
    return {
      exitCode,
      stdout: renderJson(diagnostics, {
        equal: isEqual,
        caveats: countCaveats(result),
        written: writtenPath,
        hosts,
        tags,
        encrypted,
        omitted,
        files: inventory === undefined ? [] : (result.oldFiles ?? []),
        uncompared: result.locked ?? [],
      }),
      stderr: '',
    };
  }
  const messages = diagnosticsText(system, diagnostics, options.colour, Infinity);
  const summary = `${summaryOf(options, result).join('\n')}\n`;
  if (options.output === undefined || (inventory === undefined && exitCode !== 0))
    return {
      exitCode,
      stdout: inventory?.text ?? '',
      stderr: `${messages}inventory-script: ${summary}${exitCode === 0 ? '' : adviseOnTable(options)}`,
    };
  const steps = nextSteps(options, result)
    .map((line) => `  ${line}\n`)
    .join('');
  return {
    exitCode,
    stdout: summary + (steps === '' ? '' : `\nNext:\n${steps}`),
    stderr: messages,
  };
}

/** Ansible reads each row of a table as the name of a host. */
function adviseOnTable({ sources, output }: ImportOptions): string {
  const table = sources.find((source) => /\.csv$/i.test(source));
  if (table === undefined) return '';
  const draft = shellWord(`host_sources: {table: {type: csv, file: ${JSON.stringify(table)}}}`);
  const target = output === undefined ? '' : ` > ${shellWord(output)}`;
  const command = `echo ${draft} > draft.yaml && inventory-script -i draft.yaml refresh --suggest${target}`;
  return `inventory-script: a table becomes a host source; run \`${escapeControls(command)}\`\n`;
}

/**
 * Runs the import of each environment, writes the files and prints the results. Either all files are written or none, and no
 * inventory is ever replaced.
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
import { joinReports, nothingDone } from '../init/report.js';
import type { CommandResult, TextResult } from '../terminal/output.js';
import { diagnosticsText, failureMessage } from '../terminal/report-failure.js';
import { chooseSources } from './choose-sources.js';
import { planConversion, isVacant } from './conversion.js';
import { markdownReport } from './markdown-report.js';
import { closeSummary } from './next-steps.js';
import { planSwitch } from './plan-switch.js';
import type { ImportOptions } from './request.js';
import { summaryOf } from './summary.js';
import { escapeControls } from '../../base/text/terminal.js';
import { shellWord } from '../../base/text/shell-word.js';

/** An import whose files are not written yet. */
interface Prepared {
  readonly options: ImportOptions;
  readonly result: ImportResult;
  readonly files: readonly DerivedFile[];
}

/** The exit code is 0 if each inventory matches its sources and all files are written, otherwise 1. */
export async function runImport(system: System, request: ImportOptions): Promise<CommandResult> {
  const { lists, ordinary, notes } = chooseSources(system, request);
  if (lists.length === 0) return { ...nothingDone, stdout: `${notes.join('\n')}\n` };
  const all: Prepared[] = [];
  for (const sources of lists) {
    const options = { ...request, sources };
    all.push(
      await (request.keepFiles
        ? prepareKept(system, planConversion(system, options, ordinary))
        : prepare(system, options)),
    );
  }
  const failed = all.filter(({ result }) => !result.isEqual || hasErrors(result.diagnostics));
  if (request.switch && failed.length > 0)
    return joinReports(...failed.map((one) => print(system, one)));
  const conversions = all.flatMap(({ options }) => options.conversion ?? []);
  const planned = request.switch
    ? planSwitch(system, conversions, ordinary.length <= lists.length)
    : undefined;
  if (planned?.ok === false)
    return failureMessage(escapeControls(`nothing was changed: ${planned.error}`));
  const ofSwitch = (planned?.value.writes ?? []).map((file) => ({
    ...file,
    origin: { files: [] },
  }));
  const errors = await writeDerived(system, [...all.flatMap(({ files }) => files), ...ofSwitch], {
    leakCode: 'import/not-written',
    describeFailure: ({ file, detail }) => notWritten(system, file.path, detail),
  });
  const [first] = all;
  if (first && errors.length > 0) {
    const { options, result } = first;
    const inventory = options.prints ? result.inventory : undefined;
    return print(system, {
      options,
      result: { ...result, inventory, diagnostics: [...result.diagnostics, ...errors] },
    });
  }
  const reports = all.map((one) => print(system, one));
  if (request.prints || request.format === 'json' || request.check || failed.length === all.length)
    return joinReports(...reports);
  const done = all.filter((one) => !failed.includes(one));
  const stdout = await closeSummary(system, { done, notes, planned: planned?.value });
  return joinReports(...reports, { ...nothingDone, stdout });
}

/** Checks the result of an earlier import, if there is one. Unless that is asked for, a result that differs only takes the name. */
async function prepareKept(system: System, options: ImportOptions): Promise<Prepared> {
  const { conversion, check, prints } = options;
  const isNamed = options.typedFlags.includes('-o') && !options.switch;
  if (conversion?.existing === undefined || prints || isNamed)
    return await prepare(system, options);
  const checked = await prepare(system, {
    ...options,
    check: true,
    output: displayName(system, conversion.existing),
  });
  return check || options.switch || checked.result.isEqual
    ? checked
    : await prepare(system, options);
}

async function prepare(system: System, options: ImportOptions): Promise<Prepared> {
  const target = resolve(system.cwd, options.output ?? '');
  if (options.report !== undefined) undoKilledWrite(system, resolve(system.cwd, options.report));
  if (!options.prints && !options.check) undoKilledWrite(system, target);
  const folders = options.split ? findFreeFolders(system, target) : undefined;
  const obstacles = findObstacles(system, options, target, folders);
  if (obstacles.length > 0) return { options, result: failedImport(obstacles), files: [] };
  const result = await importInventory(system, {
    ...options,
    folders,
    check: options.check ? target : undefined,
  });
  const files = [
    ...(options.prints ? [] : listInventoryFiles(system, target, result)),
    ...listReport(system, options, result),
  ];
  return { options, result, files: files.map((file) => ({ ...file, makesFolders: true })) };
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
  { prints, check, report }: ImportOptions,
  target: string,
  folders: SplitFolders | undefined,
): Diagnostic[] {
  const ifExisting = (path: string, help: string): Diagnostic[] =>
    system.kindOf(path) === undefined ? [] : [notWritten(system, path, 'it already exists', help)];
  const rename = 'choose another name, or move the existing file';
  return [
    ...(prints || check || isVacant(system, target) ? [] : ifExisting(target, rename)),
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
function listInventoryFiles(
  system: System,
  target: string,
  { inventory, origin }: ImportResult,
): DerivedFile[] {
  if (inventory === undefined) return [];
  const included = [...inventory.included].map(([name, text]) => ({
    path: join(dirname(target), name),
    text,
    origin,
  }));
  const main = { path: target, text: inventory.text, mode: 0o755, origin };
  // An empty file gives way, and with it its permissions.
  const empty = { ...main, text: '', before: new Uint8Array(), removes: true };
  return [...included, ...(system.kindOf(target) ? [empty] : []), main];
}

/** There is no report if the import writes nothing, so that the same command can be run again. */
function listReport(system: System, options: ImportOptions, result: ImportResult): DerivedFile[] {
  if (options.report === undefined || (result.inventory === undefined && !options.check)) return [];
  const path = resolve(system.cwd, options.report);
  const text = markdownReport(system, options, result);
  return [{ path, text, origin: result.origin }];
}

function notWritten(system: System, path: string, detail: string, help?: string): Diagnostic {
  const name = displayName(system, path);
  return diagnostic('import/not-written', nowhere, `\`${name}\` cannot be written: ${detail}`, {
    help,
  });
}

function print(system: System, { options, result }: Omit<Prepared, 'files'>): TextResult {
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
  if (options.prints || (inventory === undefined && exitCode !== 0))
    return {
      exitCode,
      stdout: inventory?.text ?? '',
      stderr: `${messages}inventory-script: ${summary}${exitCode === 0 ? '' : adviseOnTable(options)}`,
    };
  return { exitCode, stdout: summary, stderr: messages };
}

/** Ansible reads each row of a table as the name of a host. */
function adviseOnTable({ sources, output, prints }: ImportOptions): string {
  const table = sources.find((source) => /\.csv$/i.test(source));
  if (table === undefined) return '';
  const draft = shellWord(`host_sources: {table: {type: csv, file: ${JSON.stringify(table)}}}`);
  const target = output === undefined || prints ? '' : ` > ${shellWord(output)}`;
  const command = `echo ${draft} > draft.yaml && inventory-script -i draft.yaml refresh --suggest${target}`;
  return `inventory-script: a table becomes a host source; run \`${escapeControls(command)}\`\n`;
}

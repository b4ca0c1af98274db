/**
 * `report -o FILE`: writes the whole inventory as one HTML page. If the inventory has errors, the
 * page shows them and the exit code is 1. An earlier report is replaced atomically; replacing any
 * other file requires `--force`. `report --index DIR` writes pages for several inventories, plus an
 * index.
 */
import { findOrigins, listDocuments } from '../../ansible/layers/open-inventory.js';
import { dirname, join, resolve } from 'node:path';
import { decodeLeniently } from '../../base/source/decode.js';
import { isWithin, relativePath } from '../../base/source/relative-path.js';
import { hasErrors, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { validateApplied, type LoadedInventory } from '../../inventory/pipeline.js';
import { isReport } from '../../base/text/report-mark.js';
import { renderPage, renderSite, type ReportInput } from '../../query/report/page.js';
import { stateDeclarationOf } from '../../inventory/state/declaration.js';
import { readState } from '../../inventory/state/read-state.js';
import { hasSourceChanged } from '../../inventory/state/source-digest.js';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { startOf } from '../../base/source/source.js';
import { escapeControls, joinEscaped } from '../../base/text/terminal.js';
import type { CommandRequest, Context } from '../arguments/context.js';
import { findStalePages, replacePages } from '../files/stale-pages.js';
import { Misuse } from '../arguments/misuse.js';
import type { CommandResult } from '../terminal/output.js';
import { isOfEncryptedFile, lacksPassword } from '../../analysis/answer-model/missing-values.js';
import { diagnosticsText, failure } from '../terminal/report-failure.js';
import { version } from '../../base/platform/version.js';
import { notWritten, writeText } from '../files/write-output.js';
import { openResults } from '../inventory/evaluate-templates.js';
import { defineCommand } from '../arguments/define-command.js';
import { disabledFlag, flags, selected, selection } from '../flags.js';
import { everything, type Selection } from '../../inventory/resolve/select.js';
import { pathAndParents } from '../../base/source/path-and-parents.js';
import { chooseInventories } from '../several/choose-inventories.js';
import type { Targets } from '../../analysis/discover/targets.js';
import { filesOperand, targetFlags, targetsOf } from '../several/targets.js';
import { combineReports } from '../terminal/check-result.js';
import { originOf, withQuotedFiles, type FileOrigin } from '../files/derived-file.js';
import { counted } from '../../base/text/counted.js';
import { listUnmerged, openResolution } from '../inventory/with-inventory.js';
import { readPlayFlags } from '../inventory/play-flags.js';
import { withFileWarnings } from '../../ansible/layers/check-types.js';
import { type PlayOptions, viewAsPlayDecrypted } from '../../ansible/layers/play-view.js';
import {
  withCheckedInventory,
  type CheckedResolution,
} from '../inventory/with-checked-inventory.js';
import { detectOrdinary, mergeNamedSources, ordinaryFlags } from '../inventory/ordinary-flags.js';

export const reportCommand = defineCommand({
  name: 'report',
  workload: 'copies',
  summary: 'write the whole inventory as one HTML page that works offline',
  operands: { FILE: filesOperand },
  flags: {
    ...selection,
    output: {
      ...flags.output,
      description: 'write the page to this file, replacing an earlier report; - is standard output',
    },
    index: {
      kind: 'text',
      value: 'DIR',
      description:
        'write a page for each inventory to this folder, and an index.html that searches all of them',
      offers: 'folders',
    },
    recursive: targetFlags.recursive,
    ...disabledFlag,
    ...ordinaryFlags,
    force: { kind: 'boolean', description: 'replace a file even if it is not a report' },
  },
  examples: [
    'inventory-script report -o report.html',
    'inventory-script report --recursive --index public',
  ],
  prints: [{ flag: 'output', is: '-', kind: 'verbatim' }],
  run(given, options) {
    const { index, output, force, host, tag, service } = options;
    const isOneReport = index === undefined && !options.recursive && given.files.length > 1;
    const merged = isOneReport ? mergeNamedSources(given, options) : undefined;
    const context =
      merged ??
      detectOrdinary(given, {
        ...options,
        recursive: options.recursive || (index !== undefined && given.files.length === 0),
      });
    const play = readPlayFlags(context.system, options, context.ordinary !== undefined);
    if (index === undefined) {
      if (context.ordinary === undefined && targetsOf(context, options) !== undefined)
        throw new Misuse('a report of several inventories requires --index DIR');
      const request = { ...context, ...selected(options), canRecurse: false };
      return runReport(context.system, request, { output, force, play });
    }
    if (output !== undefined || [...host, ...tag, ...service].length > 0)
      throw new Misuse('--index cannot be combined with --output, --host, --tag or --service');
    if (index === '' || index === '-') throw new Misuse('--index requires the name of a folder');
    if (context.ordinary !== undefined) {
      const page = join(index, 'index.html');
      const fault = context.system.makeFolder(resolve(context.system.cwd, index));
      return fault === undefined
        ? runReport(context.system, { ...context, ...everything }, { output: page, force, play })
        : failure(context.system, [notWritten(context.system, page, fault.detail)], context.colour);
    }
    const { files } = context;
    const targets =
      files.length === 0
        ? { operands: ['.'], isRecursive: true }
        : { operands: files, isRecursive: options.recursive };
    return writeIndex(context, targets, index, { force, play });
  },
});

interface ReportOptions {
  /** `-` is standard output. */
  readonly output: string | undefined;
  readonly force: boolean;
  readonly play: PlayOptions;
}

async function runReport(
  system: System,
  request: CommandRequest & Selection,
  { output, force, play }: ReportOptions,
): Promise<CommandResult> {
  if (output === undefined)
    throw new Misuse('report requires -o FILE; use -o - for standard output');
  if (output === '') throw new Misuse('expected a name, got an empty string');
  const write = async (validated: CheckedResolution): Promise<CommandResult> => {
    const availability = output === '-' ? 'free' : checkOutputPath(system, output, force);
    if (typeof availability !== 'string') return failure(system, [availability], request.colour);
    const resolution = await withFiles(system, validated, play);
    const { diagnostics, findings = [], inventory, resolved } = resolution;
    const unknown = diagnostics.filter(
      (diagnostic) => diagnostic.code === 'resolve/unknown-selection',
    );
    if (unknown.length > 0) return failure(system, unknown, request.colour);
    const page = renderPage(await reportedOf(system, resolution, play), digester(system));
    const stderr =
      problemsText(system, diagnostics, request.colour) +
      diagnosticsText(system, listUnmerged(inventory), request.colour);
    const exitCode = hasErrors(diagnostics) ? 1 : 0;
    if (output === '-') return { exitCode, stdout: page, stderr };
    const errors = await writeText(system, output, page, {
      force: availability === 'replaceable',
      origin: withQuotedFiles(originOf(inventory, resolved.hosts), findings),
    });
    if (errors.length > 0) return failure(system, errors, request.colour);
    return {
      exitCode,
      stdout: `wrote ${escapeControls(output)}: ${summary(resolution)}\n`,
      stderr,
    };
  };
  return await withCheckedInventory(system, request, play, write);
}

/** Writes nothing if an inventory is missing, or if a file that is not a report is in the way. */
async function writeIndex(
  { system, colour }: Context,
  targets: Targets,
  folder: string,
  { force, play }: Omit<ReportOptions, 'output'>,
): Promise<CommandResult> {
  const inventories = await chooseInventories(system, targets);
  const { paths, store, errors } = inventories;
  if (errors.length > 0) return failure(system, errors, colour);
  const root =
    pathAndParents(dirname(paths[0] ?? '')).find((parent) =>
      paths.every((path) => isWithin(parent, path)),
    ) ?? '';
  const members = [];
  for (const path of paths) {
    const validated = await validateApplied(store.system, path, everything, { store });
    const resolution = await withFiles(system, openResolution(system, validated), play);
    const reported = await reportedOf(system, resolution, play);
    members.push({
      reported,
      path: relativePath(root, path),
      origin: originOf(resolution.inventory, resolution.resolved.hosts),
      line: `${reported.name}: ${summary(resolution)}`,
    });
  }
  const origins = members.map(({ origin }) => origin);
  const indexOrigin = { files: [...new Set(origins.flatMap(({ files }) => files))] };
  const pages = renderSite(members, digester(system)).map(({ path, text }, position) => ({
    output: join(folder, path),
    text,
    origin: origins[position] ?? indexOrigin,
  }));
  const stalePages = findStalePages(system, folder, new Set(pages.map(({ output }) => output)));
  const faults = await writePages(system, pages, stalePages, force);
  if (faults.length > 0) return failure(system, faults, colour);
  const { diagnostics, lines } = combineReports(
    inventories,
    members.map(({ reported, line }) => ({
      file: reported.name,
      diagnostics: reported.diagnostics,
      lines: [line],
    })),
  );
  return {
    exitCode: hasErrors(diagnostics) ? 1 : 0,
    stdout: joinEscaped([
      ...lines,
      ...stalePages.map((page) => `removed ${page}`),
      `wrote ${join(folder, 'index.html')}`,
    ]),
    stderr: problemsText(system, diagnostics, colour),
  };
}

async function writePages(
  system: System,
  pages: readonly { readonly output: string; readonly text: string; readonly origin: FileOrigin }[],
  stalePages: readonly string[],
  force: boolean,
): Promise<readonly Diagnostic[]> {
  const obstacles = pages
    .map(({ output }) => checkOutputPath(system, output, force))
    .filter((availability) => typeof availability !== 'string');
  if (obstacles.length > 0) return obstacles;
  return await replacePages(system, pages, stalePages);
}

/** Adds the values of `group_vars` and `host_vars`, and the warnings about them. */
async function withFiles(
  system: System,
  validated: CheckedResolution,
  play: PlayOptions,
): Promise<CheckedResolution> {
  const { value: resolved, diagnostics: unread } = await viewAsPlayDecrypted(
    validated.inventory,
    validated.resolved,
    play,
  );
  const { loaded } = validated.inventory;
  // The findings of `lint` have the wrong types already.
  const { diagnostics } =
    loaded && validated.findings === undefined
      ? withFileWarnings(system, { ...validated, loaded }, play.playbookDir)
      : validated;
  // `lint` has its own finding about the files that it has no password for.
  const isSaid = validated.findings?.some(isOfEncryptedFile) === true;
  const others = isSaid ? unread.filter((one) => !lacksPassword(one)) : unread;
  const findings = validated.findings && [...validated.findings, ...others];
  return { ...validated, resolved, findings, diagnostics: [...diagnostics, ...unread] };
}

async function reportedOf(
  system: System,
  { diagnostics, findings, inventory, resolved }: CheckedResolution,
  play: PlayOptions,
): Promise<ReportInput> {
  const { loaded } = inventory;
  return {
    tool: `inventory-script ${version}`,
    name: displayName(system, inventory.path),
    resolved,
    findResult: await openResults({ inventory, shown: resolved, play: { ...play, playbooks: [] } }),
    documents: listDocuments(inventory),
    states: loaded?.workspace.upstreams?.states,
    originsAt: findOrigins(inventory),
    exports: loaded?.exports ?? [],
    ownState: loaded && (await readOwnState(system, loaded)),
    diagnostics: findings ?? diagnostics,
    isLinted: findings !== undefined,
    nameOf: (path) => displayName(system, path),
  };
}

/** Returns SHA-256 digests in base64. */
function digester(system: System): (text: string) => string {
  return (text) => Buffer.from(system.machine().sha256(text), 'hex').toString('base64');
}

/** Formats errors and warnings about missing states. Other warnings appear only on the page. */
function problemsText(
  system: System,
  diagnostics: readonly Diagnostic[],
  colour: boolean | undefined,
): string {
  const problems = diagnostics.filter(
    ({ severity, code }) => severity === 'error' || code === 'upstream/no-state',
  );
  return diagnosticsText(system, problems, colour);
}

/** Reads the inventory's own state. Only inventories with exports have one. */
async function readOwnState(
  system: System,
  { workspace, exports }: LoadedInventory,
): ReturnType<typeof readApplied> {
  return exports.length === 0 ? undefined : await readApplied(system, workspace, exports);
}

async function readApplied(
  system: System,
  { files, documents }: LoadedInventory['workspace'],
  exports: LoadedInventory['exports'],
): Promise<Parameters<typeof renderPage>[0]['ownState']> {
  const [file] = files;
  const source = documents[0]?.source;
  const declaration = file && source && stateDeclarationOf(file, startOf(source));
  if (declaration === undefined) return undefined;
  const read = await readState(system, declaration);
  const isOutdated =
    read.kind === 'present' && hasSourceChanged(system, read.state, exports) === true;
  return { read, isOutdated };
}

function summary({ resolved, diagnostics: own, findings }: CheckedResolution): string {
  const diagnostics = findings?.filter(({ severity }) => severity !== 'hint') ?? own;
  const { tags, services } = resolved.inventory;
  const members = resolved.ordinaryGroups
    ? counted(tags.size, 'group')
    : `${counted(tags.size, 'tag')}, ${counted(services.size, 'service')}`;
  const errors = diagnostics.filter((diagnostic) => diagnostic.severity === 'error').length;
  const counts = `${counted(errors, 'error')}, ${counted(diagnostics.length - errors, 'warning')}`;
  return `${counted(resolved.hosts.length, 'host')}, ${members} (${counts})`;
}

/** Whether the output file exists, and if so, whether it can be replaced. */
function checkOutputPath(
  system: System,
  output: string,
  force: boolean,
): 'free' | 'replaceable' | Diagnostic {
  const target = resolve(system.cwd, output);
  switch (system.kindOf(target)) {
    case undefined:
      return 'free';
    case 'folder':
      return notWritten(system, output, 'it is a folder', 'choose a file in it');
    case 'other':
      return notWritten(
        system,
        output,
        'it is not a regular file',
        'write to standard output with `-o -`',
      );
    case 'file':
      if (force || isReplaceable(system, target)) return 'replaceable';
      return notWritten(
        system,
        output,
        'it already exists and is not an inventory report',
        'choose another name, or replace it with `--force`',
      );
  }
}

/** True for an earlier report and for an empty file. */
function isReplaceable(system: System, path: string): boolean {
  const read = system.readFile(path);
  return (
    'bytes' in read &&
    (read.bytes.length === 0 || isReport(decodeLeniently(read.bytes.subarray(0, 600))))
  );
}

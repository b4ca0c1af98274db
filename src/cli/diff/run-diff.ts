/**
 * `diff [OLD] [NEW]`: compares what Ansible receives from two inventories, or two revisions of one.
 * The exit code is 0 if there are no changes, 1 if there are, and 2 if the comparison failed, e.g.
 * because one side has errors.
 * Loads late: only `diff` needs it.
 */
import type { PlaybookOptions } from '../../ansible/playbooks/named-plays.js';
import { dirname, join, resolve } from 'node:path';
import { pushAll } from '../../base/data/arrays.js';
import { isWithin } from '../../base/source/relative-path.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { renderDiffJson } from '../../tools/diff/render-json.js';
import { renderDiffMarkdown } from '../../tools/diff/render-markdown.js';
import {
  exitCodeOf,
  renderSeveralJson,
  renderSeveralMarkdown,
  renderSeveralText,
  type InventoryDiff,
} from '../../tools/diff/render-several.js';
import { renderDiffText } from '../../tools/diff/render-text.js';
import {
  findRepository,
  openRepository,
  type Commit,
  type GitFailure,
  type Repository,
} from '../../base/git/repository.js';
import { openRevision } from '../../base/git/revision-tree.js';
import type { System } from '../../base/platform/system.js';
import { commandFor } from '../../base/text/own-command.js';
import { fileWord, shellWord } from '../../base/text/shell-word.js';
import { escapeControls } from '../../base/text/terminal.js';
import {
  compareOrigins,
  sideMessages,
  type CompareSettings,
  type Origins,
  type SideOutcome,
} from './compare-origins.js';
import { comparisonOf, type Comparison, type DiffOperand } from '../../tools/diff/operands.js';
import {
  pairInventories,
  type InventoryPair,
  type PairOptions,
  pathOrigin,
} from '../../tools/diff/pair-inventories.js';
import { listChangedYaml, noteUncompared } from '../../tools/diff/plays/uncompared-files.js';
import { commitsOf, failureText } from '../../tools/diff/revision-range.js';
import { type SideOrigin } from '../../tools/diff/side.js';
import { fileVariable } from '../../tools/discover/find-inventory.js';
import type { CommandRequest } from '../arguments/context.js';
import { locateInventory } from '../inventory/locate.js';
import type { CommandResult } from '../terminal/output.js';
import { painter } from '../terminal/painter.js';
import { diagnosticsText } from '../terminal/report-failure.js';
import type { UnconvertedSides } from './unconverted-sides.js';
import { fail, ok, type Result } from '../../base/data/result.js';
import { displayName } from '../../base/source/display-name.js';
import { openFiles } from '../../ansible/files/files.js';

export interface DiffOptions extends PairOptions {
  readonly format: 'text' | 'json' | 'markdown';
  /** Folders of inventories that may use the exports of this one; undefined if not requested. */
  readonly consumers: readonly string[] | undefined;
  readonly play: PlaybookOptions;
  /** Set for an inventory in Ansible's own formats. */
  readonly unconverted?: UnconvertedSides | undefined;
}

export async function runDiff(
  system: System,
  request: CommandRequest,
  options: DiffOptions,
): Promise<CommandResult> {
  const { unconverted } = options;
  const machine = openFiles(system);
  const settings = {
    machine,
    consumers: options.consumers,
    play: options.play,
    colour: request.colour,
    load: unconverted?.load,
    workTrees: new Map(),
  };
  const pairs = unconverted
    ? undefined
    : await pairInventories(machine, { ...options, playbooks: options.play.playbooks });
  if (pairs !== undefined)
    return pairs.ok
      ? await diffSeveral(system, pairs.value, options, settings)
      : failureResult(pairs.error);
  const comparison = comparisonOf(system, (unconverted ?? options).operands, options.git);
  const pathErrors = unconverted ? [] : missingPathErrors(system, request, comparison);
  if (pathErrors.length > 0)
    return { exitCode: 2, stdout: '', stderr: diagnosticsText(system, pathErrors, request.colour) };
  const origins = await originsOf(
    system,
    { ...request, file: (unconverted ?? request).file },
    comparison,
  );
  if (!origins.ok) return failureResult(origins.error);
  const [changed, compared] = await Promise.all([
    options.play.playbooks.length > 0 ? [] : listChangedYaml(system, origins.value),
    compareOrigins(system, origins.value, settings),
  ]);
  if (compared === undefined) return notFoundResult(system, request, comparison, origins.value);
  if (!compared.ok) return failureResult(compared.error);
  const { result, sides, files } = compared.value;
  const stderr = sideMessages(system, sides, request.colour);
  if (result === 'errors') return { exitCode: 2, stdout: '', stderr };
  const { diff, names } = result;
  const render = {
    text: () => renderDiffText(diff, names, painter(system, request.colour)),
    json: () => renderDiffJson(diff, names),
    markdown: () => renderDiffMarkdown(diff, names, { command: textCommandLine(options) }),
  };
  const exitCode = diff.changes.length === 0 ? 0 : 1;
  return {
    exitCode,
    exitCodeOnWriteError: 2,
    stdout: render[options.format](),
    stderr: stderr + noteUncompared(machine, origins.value.new.target, changed, files),
  };
}

/** An inventory with errors does not prevent the comparison of the others. */
async function diffSeveral(
  system: System,
  pairs: readonly InventoryPair[],
  options: DiffOptions,
  settings: CompareSettings & Pick<CommandRequest, 'colour'>,
): Promise<CommandResult> {
  const inventories: InventoryDiff[] = [];
  const sides: SideOutcome[] = [];
  for (const pair of pairs) {
    const compared = pair.causes && (await compareOrigins(system, pair, settings));
    if (compared?.ok === false) return failureResult(compared.error);
    inventories.push({
      file: pair.file,
      causes: pair.causes ?? [],
      result: compared?.value.result,
    });
    pushAll(sides, compared?.value.sides ?? []);
  }
  const render = {
    text: () => renderSeveralText(inventories, painter(system, settings.colour)),
    json: () => renderSeveralJson(inventories),
    markdown: () => renderSeveralMarkdown(inventories, textCommandLine(options)),
  };
  const stderr =
    sideMessages(system, sides, settings.colour) +
    (options.play.playbooks.length > 0 ? '' : await noteForSeveral(system, pairs));
  return {
    exitCode: exitCodeOf(inventories),
    exitCodeOnWriteError: 2,
    stdout: render[options.format](),
    stderr,
  };
}

async function noteForSeveral(system: System, pairs: readonly InventoryPair[]): Promise<string> {
  const [first] = pairs;
  if (first === undefined) return '';
  const compared = pairs.flatMap(({ causes = [] }) =>
    causes.map(({ file }) => resolve(system.cwd, file)),
  );
  return noteUncompared(
    openFiles(system),
    first.new.target,
    await listChangedYaml(system, first),
    compared,
  );
}

/**
 * Reports missing inventories when two paths are compared. In a Git comparison, a missing side is
 * allowed: it means that the inventory was added or removed.
 */
function missingPathErrors(
  system: System,
  request: CommandRequest,
  { old, new: newOperand }: Comparison,
): readonly Diagnostic[] {
  if (old.kind !== 'path' || newOperand.kind !== 'path' || request.file !== undefined) return [];
  return [old, newOperand].flatMap(({ argument }) => {
    const located = locateInventory(system, { ...request, file: argument });
    return located.ok ? [] : [located.error];
  });
}

/** Builds the command line that prints the same comparison in text format. */
function textCommandLine(options: DiffOptions): string {
  const { operands, files, git, recursive, consumers = [], play } = options;
  const [file, ...otherFiles] = files;
  const words = [
    'diff',
    ...(git ? ['--git'] : []),
    ...(recursive ? ['--recursive'] : []),
    ...operands.map(fileWord),
    ...otherFiles.flatMap((otherFile) => ['-i', fileWord(otherFile)]),
    ...consumers.flatMap((folder) => ['--consumers', shellWord(folder)]),
    ...(options.unconverted?.runsSources === true ? ['--run-sources'] : []),
    ...play.playbooks.flatMap((playbook) => ['--playbook', shellWord(playbook)]),
    ...(play.playbookDir === undefined ? [] : ['--playbook-dir', shellWord(play.playbookDir)]),
  ];
  return commandFor(file)(words.join(' '));
}

/** The origins of both sides. */
async function originsOf(
  system: System,
  request: CommandRequest,
  { old, new: newOperand, fromMergeBase }: Comparison,
): Promise<Result<Origins, GitFailure>> {
  const paths = [old, newOperand].flatMap((side) => (side.kind === 'path' ? [side.argument] : []));
  if (paths.length > 0 && request.file !== undefined)
    return fail({
      problem: `expected one inventory, got ${request.file} and ${paths.join(' and ')}`,
    });
  if (old.kind === 'path' && newOperand.kind === 'path')
    return ok({
      old: pathOrigin(system, old.argument),
      new: pathOrigin(system, newOperand.argument),
    });
  const target = targetOf(system, request, paths[0], [old, newOperand]);
  const opened =
    target === undefined
      ? await openRepository(system, system.cwd)
      : await findRepository(system, target);
  if (!opened.ok) return fail(missingFile(system, [old, newOperand]) ?? opened.error);
  const lookup = opened.value;
  const repository = 'repository' in lookup ? lookup.repository : lookup;
  const inRepository =
    'repository' in lookup
      ? join(repository.root, lookup.path)
      : (operandPath(system, repository, old) ??
        operandPath(system, repository, newOperand) ??
        repository.root);
  const commits = await commitsOf(repository, [old, newOperand], fromMergeBase);
  if (!commits.ok) return fail(withPathHelp(system, commits.error));
  const [before, after] = [
    await openOrigin(system, { repository, inRepository }, old, commits.value[0]),
    await openOrigin(system, { repository, inRepository }, newOperand, commits.value[1]),
  ];
  if (!before.ok) return before;
  return after.ok ? ok({ old: before.value, new: after.value }) : after;
}

async function openOrigin(
  system: System,
  { repository, inRepository }: { readonly repository: Repository; readonly inRepository: string },
  operand: DiffOperand,
  commit: Commit | undefined,
): Promise<Result<SideOrigin, GitFailure>> {
  if (operand.kind !== 'revision' || commit === undefined)
    return ok({
      kind: 'working tree',
      name: '',
      commit: undefined,
      target: inRepository,
      tree: undefined,
    });
  const path = operandPath(system, repository, operand) ?? inRepository;
  if (!isWithin(repository.root, path))
    return fail({ problem: `\`${path}\` is outside the repository \`${repository.root}\`` });
  const tree = await openRevision(system, repository, commit);
  if (!tree.ok) return tree;
  return ok({
    kind: 'revision',
    name: commit.revision,
    commit: commit.id,
    target: path,
    tree: tree.value,
  });
}

/**
 * Outside a repository, reports a nonexistent operand as a missing file, unless it looks like a
 * revision.
 */
function missingFile(system: System, operands: readonly DiffOperand[]): GitFailure | undefined {
  const areRevisions = operands.every((operand) => operand.kind === 'revision');
  const missing = operands.find(
    (operand) =>
      operand.kind === 'revision' &&
      operand.path === undefined &&
      (areRevisions
        ? /\.ya?ml$/.test(operand.revision)
        : operand.revision !== 'HEAD' && !/[~^@{}]/.test(operand.revision)),
  );
  return missing?.kind === 'revision'
    ? {
        problem: `\`${missing.revision}\` does not exist, and \`${system.cwd}\` is not in a Git repository`,
      }
    : undefined;
}

/** Returns the absolute path of the inventory in a `REVISION:PATH` operand. */
function operandPath(
  system: System,
  { root }: Repository,
  operand: DiffOperand,
): string | undefined {
  if (operand.kind !== 'revision' || operand.path === undefined) return undefined;
  return /^\.\.?(?:\/|$)/.test(operand.path)
    ? resolve(system.realPath(system.cwd), operand.path)
    : join(root, operand.path);
}

/**
 * Returns the path at which to look for the inventory in each revision. Prefers the path that the
 * user specified, then the folder of the inventory found on disk, then the working directory.
 * Returns undefined if a `REVISION:PATH` operand supplies the path.
 */
function targetOf(
  system: System,
  request: CommandRequest,
  path: string | undefined,
  operands: readonly DiffOperand[],
): string | undefined {
  if (path !== undefined) return resolve(system.cwd, path);
  const operandsWithPath = operands.filter(
    (operand) => operand.kind === 'revision' && operand.path !== undefined,
  );
  if (operandsWithPath.length === operands.length) return undefined;
  const named = request.file ?? system.env[fileVariable] ?? '';
  if (named !== '') return resolve(system.cwd, named);
  const located = locateInventory(system, request);
  if (located.ok) return dirname(located.value);
  return operandsWithPath.length === 0 ? system.cwd : undefined;
}

/**
 * Adds help to an "unknown revision" failure. The user may have meant a path that does not exist,
 * or a path that `--git` treats as a revision.
 */
function withPathHelp(system: System, failure: GitFailure): GitFailure {
  const { unknown, help } = failure;
  if (unknown === undefined || help !== undefined) return failure;
  if (system.kindOf(resolve(system.cwd, unknown)) !== undefined)
    return {
      ...failure,
      help: 'a file or folder with that name exists; omit `--git` to compare it',
    };
  return {
    ...failure,
    help: `there is no such file in \`${system.cwd}\` either; for a deleted file, use -i`,
  };
}

function notFoundResult(
  system: System,
  request: CommandRequest,
  comparison: Comparison,
  { old, new: newOrigin }: Origins,
): CommandResult {
  const path = [comparison.old, comparison.new].find((side) => side.kind === 'path')?.argument;
  const located = locateInventory(system, { ...request, file: request.file ?? path });
  if (
    newOrigin.kind === 'working tree' &&
    (located.ok || system.kindOf(newOrigin.target) === 'file')
  )
    return failureResult({
      problem: `Git ignores the inventory \`${displayName(system.cwd, located.ok ? located.value : newOrigin.target)}\`, so no revision has it`,
      help: 'commit it, or compare two files or folders: `diff OLD NEW`',
    });
  if (request.file === undefined && !located.ok && old.target === newOrigin.target)
    return {
      exitCode: 2,
      stdout: '',
      stderr: diagnosticsText(system, [located.error], request.colour),
    };
  return failureResult({
    problem: `inventory \`${newOrigin.target}\` does not exist on either side`,
  });
}

function failureResult(failure: GitFailure): CommandResult {
  return {
    exitCode: 2,
    stdout: '',
    stderr: `inventory-script: ${escapeControls(failureText(failure))}\n`,
  };
}

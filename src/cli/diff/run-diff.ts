/**
 * `diff [OLD] [NEW]`: compares what Ansible receives from two inventories, or two revisions of one.
 * The exit code is 0 if there are no changes, 1 if there are, and 2 if the comparison failed, e.g.
 * because one side has errors. With `--fail-on failure`, only a new failure gives 1.
 * Loads late: only `diff` needs it.
 */
import { openAnalysis } from '../../ansible/analysis/analysis.js';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { commandFor } from '../../base/text/own-command.js';
import { fileWord, shellWord } from '../../base/text/shell-word.js';
import { escapeControls } from '../../base/text/terminal.js';
import { renderDiffJson } from '../../tools/diff/output/render-json.js';
import { renderDiffMarkdown } from '../../tools/diff/output/render-markdown.js';
import {
  renderSeveralJson,
  renderSeveralMarkdown,
  renderSeveralText,
} from '../../tools/diff/output/render-several.js';
import { renderDiffText } from '../../tools/diff/output/render-text.js';
import { askGitForChanges } from '../../tools/diff/plays/changed-files.js';
import { publishSeveral } from '../../tools/diff/publish/publish.js';
import { compare, review, type ComparedSides } from '../../tools/diff/review-change.js';
import { failureText } from '../../tools/diff/sides/revision-range.js';
import type { Origins } from '../../tools/diff/sides/side-environments.js';
import type { Machine } from '../../tools/diff/sides/snapshots.js';
import type { CommandResult } from '../terminal/output.js';
import { painter } from '../terminal/painter.js';
import { diagnosticsText } from '../terminal/report-failure.js';
import type {
  DiffOptions,
  DiffRequest,
  OneInventory,
  Refusal,
  SeveralInventories,
} from './choice.js';
import { chooseSides } from './choose-sides.js';
import { diffSeveral } from './diff-several.js';
import { noteOtherEnvironments } from './note-other-environments.js';
import { noteIgnoredPassword, sideMessages } from './side-messages.js';
import { withGates } from '../../tools/diff/gate.js';
import { exitCodeOf } from '../../tools/diff/verdict.js';

export async function runDiff(system: System, request: DiffRequest): Promise<CommandResult> {
  const machine = { system, analysis: openAnalysis(system) };
  const choice = await chooseSides(machine, request);
  switch (choice.kind) {
    case 'one':
      return await runSingle(machine, request, choice);
    case 'several':
      return await runSeveral(machine, request, choice);
    case 'again':
      return await runDiff(choice.system, choice.request);
    case 'refusal':
      return refuse(system, request, choice.cause);
  }
}

async function runSingle(
  machine: Machine,
  request: DiffRequest,
  { origins, onDisk }: OneInventory,
): Promise<CommandResult> {
  const { system } = machine;
  const { options, command } = request;
  const changed = askGitForChanges(system, origins);
  const [compared, inGit] = await Promise.all([
    compare(machine, origins, options, changed),
    changed,
  ]);
  if (compared === undefined) throw new Error('neither side has the chosen inventory');
  if (!compared.ok) return refuse(system, request, compared.error);
  const stderr = sideMessages(system, compared.value.sides, command.colour);
  if (compared.value.compared === undefined) return { exitCode: 2, stdout: '', stderr };
  const printed = printReview(system, compared.value.compared, options, command.colour);
  const ofPassword = noteIgnoredPassword(system, [compared.value.compared.comparison], options);
  const ofOthers =
    onDisk && inGit.ok ? await noteOtherEnvironments(machine, onDisk, inGit.value) : '';
  return {
    ...printed,
    exitCodeOnWriteError: 2,
    stderr: stderr + ofPassword + noteMissing(system, origins) + ofOthers,
  };
}

type Printed = Pick<CommandResult, 'exitCode' | 'stdout'>;

function printReview(
  system: System,
  compared: NonNullable<ComparedSides['compared']>,
  options: DiffOptions,
  colour: boolean | undefined,
): Printed {
  const { format, isUnfolded, play } = options;
  if (format === 'json') {
    const data = review(system, compared, play, 'programs');
    return { exitCode: exitCodeOf(data.verdict), stdout: renderDiffJson(data) };
  }
  const shown = review(system, compared, play, 'people');
  const stdout =
    format === 'text'
      ? renderDiffText(shown, painter(system, colour), isUnfolded)
      : renderDiffMarkdown(shown, { command: textCommandLine(options), isUnfolded });
  return { exitCode: exitCodeOf(shown.verdict), stdout };
}

function noteMissing(system: System, { missing }: Origins): string {
  return missing
    .map((path) => `\`${displayName(system, path)}\` exists on neither side, and is not compared`)
    .map((note) => `inventory-script: ${escapeControls(note)}\n`)
    .join('');
}

async function runSeveral(
  machine: Machine,
  request: DiffRequest,
  { pairs, mainSources, isImplied }: SeveralInventories,
): Promise<CommandResult> {
  const { system } = machine;
  const { options } = request;
  const { colour } = request.command;
  const settings = { ...options, colour, mainSources, isImplied };
  const compared = await diffSeveral(machine, pairs, settings);
  if (!compared.ok) return refuse(system, request, compared.error);
  const { inventories, rest, stderr } = compared.value;
  const { format, isUnfolded } = options;
  const judge: typeof withGates = (reviews) => (options.play.isGate ? withGates(reviews) : reviews);
  if (format === 'json') {
    const data = judge(publishSeveral(inventories, rest, 'programs'));
    return {
      exitCode: exitCodeOf(data),
      exitCodeOnWriteError: 2,
      stdout: renderSeveralJson(data),
      stderr,
    };
  }
  const shown = judge(publishSeveral(inventories, rest, 'people'));
  const layout = { isUnfolded, sharesEntries: isImplied };
  const stdout =
    format === 'text'
      ? renderSeveralText(shown, painter(system, colour), layout)
      : renderSeveralMarkdown(shown, textCommandLine(options), layout);
  return { exitCode: exitCodeOf(shown), exitCodeOnWriteError: 2, stdout, stderr };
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
    ...(options.open.runsSources ? ['--run-sources'] : []),
    ...(options.standIns === 'accepted' ? ['--without-hosts'] : []),
    ...(play.takesAll ? ['--all-playbooks'] : []),
    ...(play.depth === 'values' ? [] : [`--${play.depth}`]),
    ...(play.isGate ? ['--fail-on', 'failure'] : []),
    ...play.playbooks.flatMap((playbook) => ['--playbook', shellWord(playbook)]),
    ...(play.playbookDir === undefined ? [] : ['--playbook-dir', shellWord(play.playbookDir)]),
  ];
  return commandFor(file)(words.join(' '));
}

function refuse(system: System, { command }: DiffRequest, cause: Refusal['cause']): CommandResult {
  const stderr =
    'problem' in cause
      ? `inventory-script: ${escapeControls(failureText(cause))}\n`
      : diagnosticsText(system, cause, command.colour);
  return { exitCode: 2, stdout: '', stderr };
}

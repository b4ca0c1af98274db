/**
 * `validate --fix`: writes the fixes or prints them as a diff, lists the skipped fixes with their
 * reasons, and then validates the fixed inventories.
 * Loads late: only `validate --fix` needs it.
 */
import {
  applySuggestions,
  type FixOutcome,
  type SkippedFix,
} from '../../inventory/fix/apply-suggestions.js';
import { changeOf, hasSecret, unifiedDiff } from '../../inventory/fix/changed-lines.js';
import { lintOptionsFor, cutShortNote } from '../../lint/neighbours.js';
import { resolvePath } from '../../inventory/pipeline.js';
import type { System } from '../../base/platform/system.js';
import { counted } from '../../base/text/counted.js';
import { formatLocation, positionAt } from '../../base/source/position.js';
import { textAt } from '../../base/source/source.js';
import { escapeControls, escapeLines } from '../../base/text/terminal.js';
import type { CommandRequest } from '../arguments/context.js';
import { byteOrderMarkOf, writeFixed } from '../files/write-fixed.js';
import { locateInventory } from '../inventory/locate.js';
import { chooseInventories } from '../several/choose-inventories.js';
import type { Targets } from '../../analysis/discover/targets.js';
import { checkResult, type CheckFormat, type CheckReport } from '../terminal/check-result.js';
import { decideColour } from '../terminal/colour.js';
import { isTerminal, type CommandResult } from '../terminal/output.js';
import { painter } from '../terminal/painter.js';

interface FixRequest extends CommandRequest, CheckFormat {
  /** Undefined for a single inventory. */
  readonly targets: Targets | undefined;
  readonly isDryRun: boolean;
}

/** The maximum number of fixes to list. Applied and skipped fixes are counted separately. */
const maxListed = 50;

/**
 * `validate` must read files through the `System` passed to it. The exit code reflects the fixed
 * files, even in a dry run.
 */
export async function runFix(
  system: System,
  request: FixRequest,
  validate: (system: System) => Promise<CheckReport>,
): Promise<CommandResult> {
  const { isDryRun, format } = request;
  const { paths, neighbours, isCutShort } = await inventoriesOf(system, request);
  const outcome = applySuggestions(
    system,
    paths,
    neighbours,
    isCutShort ? system.realPath(paths[0] ?? '') : undefined,
  );
  const failure = isDryRun ? undefined : await writeFixed(system, outcome.files);
  if (failure !== undefined)
    return checkResult(system, request, {
      diagnostics: [failure],
      lines: ['no fixes applied'],
      fields: { fixed: 0 },
    });
  const report = await validate(isDryRun ? outcome.system : system);
  const showsDiff = isDryRun && format === 'text';
  const result = checkResult(system, request, {
    diagnostics: report.diagnostics,
    lines: [
      ...(showsDiff ? [] : limited(appliedLines(outcome, isDryRun))),
      ...limited(
        outcome.skipped.map(
          (fix) => `${formatLocation(fix.diagnostic.span)}: not fixed: ${reasonOf(fix)}`,
        ),
      ),
      ...(isCutShort ? [cutShortNote] : []),
      summary(outcome, isDryRun),
      ...report.lines,
    ],
    fields: { ...report.fields, fixed: outcome.applied.length },
  });
  if (!showsDiff || typeof result.stdout !== 'string') return result;
  return { ...result, stdout: withDiff(system, request.colour, outcome, result.stdout) };
}

/**
 * Prepends the diff to `report`. The diff is escaped for display, but written unchanged to a pipe
 * or file.
 */
function withDiff(
  system: System,
  colour: boolean | undefined,
  outcome: FixOutcome,
  report: string,
): CommandResult['stdout'] {
  const lines = outcome.files.flatMap((file) => [
    ...unifiedDiff(changeOf(file, outcome), byteOrderMarkOf(system.readFile(file.path))),
  ]);
  const isForPeople =
    isTerminal('stdout') || decideColour({ flag: colour, env: system.env, isTerminal: false });
  // Return a list of pieces, because `safeResult` would escape a single string.
  if (!isForPeople) return [...lines.map(([, text]) => `${text}\n`), escapeLines(report)];
  const paint = painter(system, colour);
  const diff = lines.map(
    ([style, text]) => `${paint(style, escapeControls(text.replace(/[\r\t]$/, '')))}\n`,
  );
  return diff.join('') + report;
}

/** The inventories to fix, and the others that may read the same files. */
async function inventoriesOf(
  system: System,
  request: FixRequest,
): Promise<Record<'paths' | 'neighbours', readonly string[]> & { readonly isCutShort: boolean }> {
  const { paths, allPaths } = await chosenPaths(system, request);
  if (request.targets?.isRecursive === true)
    return { paths, neighbours: allPaths, isCutShort: false };
  const searches = paths.map(
    (path) => lintOptionsFor(system, resolvePath(system, path), []).neighbours,
  );
  const nearby = searches.flatMap(({ resolutions, broken }) => [
    ...resolutions.map(({ loaded }) => loaded.workspace.path),
    ...broken,
  ]);
  return {
    paths,
    neighbours: [...new Set([...allPaths, ...nearby])],
    isCutShort: searches.some(({ isCutShort }) => isCutShort === true),
  };
}

async function chosenPaths(
  system: System,
  request: FixRequest,
): Promise<Record<'paths' | 'allPaths', readonly string[]>> {
  if (request.targets !== undefined)
    return await chooseInventories(system, request.targets, { takesOrdinary: true });
  const located = locateInventory(system, request);
  const paths = located.ok ? [located.value] : [];
  return { paths, allPaths: paths };
}

function appliedLines(outcome: FixOutcome, isDryRun: boolean): string[] {
  const changes = new Map(outcome.files.map((file) => [file.path, changeOf(file, outcome)]));
  return outcome.applied.map(({ originalSpan, path, suggestion: { span, replacement } }) => {
    const change = changes.get(path);
    const isSecret =
      change === undefined ||
      hasSecret(change, positionAt(originalSpan.source, originalSpan.start).line);
    const edit = isSecret
      ? 'text in a line with a secret'
      : `\`${textAt(span)}\` with \`${replacement}\``;
    return `${formatLocation(originalSpan)}: ${isDryRun ? 'would replace' : 'replaced'} ${edit}`;
  });
}

function reasonOf(fix: SkippedFix): string {
  const replacements = (fix.diagnostic.suggestions ?? [])
    .map(({ replacement }) => `\`${replacement}\``)
    .join(' or ');
  switch (fix.reason) {
    case 'ambiguous':
      return `it could be ${replacements}`;
    case 'uncertain':
      return `${replacements} is only a guess`;
    case 'foreign-file':
      return 'the file belongs to another inventory';
    case 'outside-repository':
      return 'the file is outside the repository';
    case 'new-error':
      return `with ${replacements}, ${fix.inventory} would have a new error at ${formatLocation(fix.error.span)}: ${fix.error.message}`;
    case 'limit':
      return 'too many fixes had to be checked one by one; fix the other errors and run again';
  }
}

function limited(lines: readonly string[]): readonly string[] {
  return lines.length <= maxListed
    ? lines
    : [...lines.slice(0, maxListed), `and ${lines.length - maxListed} more`];
}

function summary({ applied, files }: FixOutcome, isDryRun: boolean): string {
  if (applied.length === 0) return 'no fixes to apply';
  const count = `${counted(applied.length, 'fix', 'fixes')} to ${counted(files.length, 'file')}`;
  return isDryRun ? `would apply ${count}, with this result:` : `applied ${count}`;
}

/**
 * Runs `refresh`, and prints the differences and the state of each source.
 * Loads late: only `refresh` needs it.
 */
import { hasErrors, type Diagnostic, type Outcome } from '../../base/diagnostics/diagnostic.js';
import { renderJson } from '../../base/diagnostics/render-json.js';
import { composePage } from '../../diff/output/compose-page.js';
import { renderReviewJson } from '../../diff/output/render-json.js';
import { renderText } from '../../diff/output/render-text.js';
import { publishDiff } from '../../diff/publish/publish.js';
import { resolvePath } from '../../inventory/pipeline.js';
import { isolateFetch } from '../../ansible/fetch/isolate-fetch.js';
import { refreshSources, type Refreshed } from '../../tools/refresh/refresh.js';
import { chooseSources, type RefreshedSource } from '../../ansible/fetch/update-snapshots.js';
import { joinSuggestions, suggestSource } from '../../tools/refresh/suggest-source.js';
import { everything } from '../../inventory/resolve/select.js';
import { displayName } from '../../base/source/display-name.js';
import { counted } from '../../base/text/counted.js';
import type { Context } from '../arguments/context.js';
import { isMisplaced, MisplacedInventory } from '../arguments/misuse.js';
import { collectNotices } from '../../base/platform/notices.js';
import { withInventoryPath } from '../inventory/with-inventory.js';
import type { CommandResult } from '../terminal/output.js';
import { painter } from '../terminal/painter.js';
import { diagnosticsText } from '../terminal/report-failure.js';
import { trackFetch } from './fetch-progress.js';

interface RefreshRequest {
  readonly names: readonly string[];
  readonly isDryRun: boolean;
  readonly acceptsLoss: boolean;
  readonly check: boolean;
  readonly suggest: boolean;
  readonly format: 'text' | 'json';
}

export async function runRefresh(
  context: Context,
  request: RefreshRequest,
): Promise<CommandResult> {
  // The age of a snapshot that is about to be replaced is no news.
  const system = collectNotices(context.system, new Set());
  const misplaced = request.names.find((name) => isMisplaced(system, context, name));
  if (misplaced !== undefined) throw new MisplacedInventory(misplaced);
  const result = await withInventoryPath(context.system, context, async (path) => {
    if (request.suggest) return await suggest({ ...context, system }, request, path);
    const outcome = await refreshSources(system, path, { ...request, track: trackFetch });
    return {
      ...print(context, request, path, outcome),
      exitCode: chooseExitCode(outcome, request),
    };
  });
  // With `--check`, 1 means drift, so a missing inventory must not give it.
  return request.check && result.exitCode === 1 && result.stdout === ''
    ? { ...result, exitCode: 2 }
    : result;
}

function chooseExitCode(
  { value, diagnostics }: Outcome<Refreshed>,
  { check }: RefreshRequest,
): CommandResult['exitCode'] {
  if (!check) return hasErrors(diagnostics) ? 1 : 0;
  if (value.diff === undefined) return 2;
  // A live source has no snapshot to commit, so it cannot drift.
  const committed = value.sources.filter(
    ({ hostSource }) => hostSource.maxAgeMilliseconds === undefined,
  );
  return committed.some(({ status }) => status === 'changed' || status === 'created') ? 1 : 0;
}

function print(
  { system, colour }: Context,
  { format }: RefreshRequest,
  path: string,
  { value: { sources, diff, isWritten }, diagnostics }: Outcome<Refreshed>,
): Pick<CommandResult, 'stdout' | 'stderr'> {
  const inventory = displayName(system, path);
  const side = { kind: 'path', name: inventory, commit: undefined, exists: true } as const;
  if (format === 'json') {
    const names = {
      old: { ...side, path: inventory },
      new: { ...side, path: inventory },
    };
    const data = sources.map(({ hostSource: { name, type }, status, path: snapshot, records }) => ({
      name,
      type,
      status,
      snapshot: snapshot === undefined ? null : displayName(system, snapshot),
      records: records ?? null,
    }));
    const document = renderJson(diagnostics, { written: isWritten, sources: data, diff: null });
    // The diff is inserted as text, so that its numbers keep all their digits.
    const inserted = diff
      ? renderReviewJson(publishDiff(diff, names, 'programs'), false)
          .trimEnd()
          .replaceAll('\n', '\n  ')
      : 'null';
    return { stdout: document.replace(/null\n\}\n$/, () => `${inserted}\n}\n`), stderr: '' };
  }
  const names = {
    old: { ...side, path: `${inventory} (snapshots)` },
    new: { ...side, path: `${inventory} (sources)` },
  };
  const changes = diff?.changes.length
    ? `${renderText(composePage(publishDiff(diff, names, 'people')), { paint: painter(system, colour) })}\n`
    : '';
  const lines = sources.map(
    (source) => `${source.hostSource.name}: ${describeSource(source, isWritten, system.cwd)}\n`,
  );
  return { stdout: changes + lines.join(''), stderr: diagnosticsText(system, diagnostics, colour) };
}

function describeSource(
  { hostSource, status, path = '', records }: RefreshedSource,
  isWritten: boolean,
  cwd: string,
): string {
  const count = records === undefined ? '' : `${counted(records, 'record')}, `;
  const file =
    hostSource.maxAgeMilliseconds === undefined ? displayName({ cwd }, path) : 'the cache';
  switch (status) {
    case 'direct':
      return `${count}read directly from its file`;
    case 'unchanged':
      return `${count}unchanged`;
    case 'failed':
      return 'failed, nothing written';
    case 'created':
    case 'changed':
      return isWritten ? `${count}written to ${file}` : `${count}not written to ${file}`;
  }
}

async function suggest(
  { system, colour }: Context,
  { names, format }: RefreshRequest,
  path: string,
): Promise<CommandResult> {
  const finish = (diagnostics: readonly Diagnostic[], text?: string): CommandResult => ({
    exitCode: text === undefined ? 1 : 0,
    stdout:
      format === 'json' ? renderJson(diagnostics, { suggestion: text ?? null }) : (text ?? ''),
    stderr: format === 'json' ? '' : diagnosticsText(system, diagnostics, colour),
  });
  const resolution = resolvePath(system, path, everything, { snapshots: { areOptional: true } });
  const chosen = chooseSources(resolution, names);
  if (!chosen.ok) return finish(chosen.error);
  const { inventory, declarations } = resolution.loaded;
  const defined = {
    types: new Set(declarations?.types.types.keys()),
    tags: new Set(inventory.tags.keys()),
  };
  const isolated = isolateFetch(system, path);
  const outcomes = [];
  // One after the other, so that the names of types do not depend on which source answers first.
  for (const hostSource of chosen.value)
    outcomes.push(await trackFetch(hostSource.name, suggestSource(isolated, hostSource, defined)));
  const suggestions = outcomes.flatMap(({ value }) => value ?? []);
  const diagnostics = outcomes.flatMap((outcome) => outcome.diagnostics);
  return finish(
    diagnostics,
    suggestions.length === outcomes.length ? joinSuggestions(suggestions) : undefined,
  );
}

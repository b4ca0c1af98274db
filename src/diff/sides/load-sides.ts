/** Loads both sides of one inventory, and lists what they could not read. */
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { formatLocation } from '../../base/source/position.js';
import { startOf } from '../../base/source/source.js';
import { awaitBoth, mapBoth, type Both } from '../model/both.js';
import type { Doubt } from '../model/comparison.js';
import type { SideKey } from '../model/model.js';
import { listBrokenFiles } from './broken-vars.js';
import type { Origins } from './side-environments.js';
import { loadSide, type LoadedSide, type LoadOptions, type SideOrigin } from './side.js';

export type SideOutcome = Omit<LoadedSide, 'side' | 'inventory'>;

/** What a typed inventory has replaced need not be readable. The typed one then counts as added. */
export async function loadSides(
  system: System,
  origins: Both<SideOrigin>,
  options: LoadOptions,
): Promise<Both<LoadedSide>> {
  const sides = await loadBoth(system, origins, options);
  const [old, current] = [origins.old.environment, origins.new.environment];
  const isOptional = old?.typed.length === 0 && old.origin !== 'named';
  const successor = current?.typed[0];
  const error = sides.old.diagnostics.find(({ severity }) => severity === 'error');
  if (!isOptional || successor === undefined || error === undefined) return sides;
  const absent = { ...origins.old, target: successor, environment: undefined };
  const message = `\`${sides.old.name.path}\` is not compared: ${error.message}`;
  const span = startOf({ path: old.sources[0] ?? '', name: sides.old.name.path, text: '' });
  const warnings = [diagnostic('ansible/uncertain-value', span, message)];
  const empty = await loadSide(system, absent, options);
  return { ...sides, old: { ...empty, diagnostics: warnings, unreadSources: warnings } };
}

/**
 * A file of variables that stops Ansible on the old side, and is still damaged on the new one, counts as unread. For the
 * gate, so does one that only one side cannot load, which is then a finding of the review.
 */
async function loadBoth(
  system: System,
  origins: Both<SideOrigin>,
  options: LoadOptions,
): Promise<Both<LoadedSide>> {
  const sides = await awaitBoth(origins, (origin) => loadSide(system, origin, options));
  if (sides.old.valid && (sides.new.valid || options.play.failOn === undefined)) return sides;
  const broken = mapBoth(listBrokenFiles(origins, options), (files) =>
    files
      .filter(({ isOnBothSides }) =>
        isOnBothSides ? !sides.old.valid : options.play.failOn !== undefined,
      )
      .map(({ path }) => path),
  );
  const loadAgain = async (key: SideKey): Promise<LoadedSide> => {
    if (sides[key].valid || broken[key].length === 0) return sides[key];
    const open = { ...options.open, emptiedFiles: broken[key] };
    return await loadSide(system, origins[key], { ...options, open });
  };
  return await awaitBoth<SideKey, LoadedSide>({ old: 'old', new: 'new' }, loadAgain);
}

/** The errors in the files of a side. A source that is missing, encrypted or not run is no such error, and neither is the lack of Ansible. */
export function listStoppingErrors({
  diagnostics,
  unreadSources,
}: SideOutcome): readonly Diagnostic[] {
  const unread = new Set(unreadSources.map(({ message }) => message));
  return diagnostics.filter(
    ({ severity, code, message }) =>
      severity === 'error' &&
      !unread.has(message) &&
      !['import/no-ansible', 'import/encrypted-file', 'import/needs-running'].includes(code),
  );
}

/** Gives each warning once, even if both sides are affected. */
export function distinctWarnings(sides: readonly SideOutcome[]): readonly Diagnostic[] {
  const diagnosticsByMessage = new Map(
    sides
      .flatMap(({ diagnostics }) => [...diagnostics].reverse())
      .map((diagnostic) => [`${diagnostic.code} ${diagnostic.message}`, diagnostic]),
  );
  return [...diagnosticsByMessage.values()].sort((a, b) =>
    formatLocation(a.span) < formatLocation(b.span) ? -1 : 1,
  );
}

/** The private sources that the sides have read. Their changes are in no revision. */
export function listPrivate(system: System, { privateSources }: SideOrigin): readonly Doubt[] {
  const paths = privateSources?.areRead === true ? privateSources.paths : [];
  return paths.map((path) => ({ kind: 'private-source', name: displayName(system, path) }));
}

/** The sources without which the sides were compared. */
export function listLeftOut(
  system: System,
  { missing }: Pick<Origins, 'missing'>,
  sides: readonly SideOutcome[],
): readonly Doubt[] {
  const warnings = new Map<string, Diagnostic | undefined>([
    ...missing.map((path) => [path, undefined] as const),
    ...sides
      .flatMap(({ unreadSources }) => unreadSources)
      .map((warning) => [warning.span.source.path, warning] as const),
  ]);
  return [...warnings].map(([path, warning]) => ({
    kind: 'left-out-source',
    file: displayName(system, path),
    reason: warning ? { kind: 'message', message: warning.message } : { kind: 'absent-source' },
    help: warning?.help,
  }));
}

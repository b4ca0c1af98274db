/**
 * Loads both sides of one inventory, and lists what they could not read. The review shows those gaps as *doubts*:
 * things that it could not check.
 */
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { formatLocation } from '../../base/source/position.js';
import { startOf } from '../../base/source/source.js';
import { awaitBoth, type Both } from '../model/both.js';
import type { Doubt } from '../model/comparison.js';
import { listBrokenFiles } from './broken-vars.js';
import type { Origins } from './side-environments.js';
import { loadSide, type LoadedSide, type LoadOptions, type SideOrigin } from './side.js';
import { lastOfEach } from '../../base/data/distinct.js';

/** The name and the messages of a loaded side, without its content. */
export type SideOutcome = Omit<LoadedSide, 'side' | 'inventory'>;

/**
 * Loads the old side and then the new one. If a typed inventory replaces ordinary sources that have errors and that the
 * user has not named, the old side counts as empty, with a warning.
 */
export async function loadSides(
  system: System,
  origins: Both<SideOrigin>,
  options: LoadOptions,
): Promise<Both<LoadedSide>> {
  const sides = await loadBoth(system, origins, options);
  const old = origins.old.environment;
  const isUnnamedOrdinary = old?.typed.length === 0 && old.origin !== 'named';
  const successor = origins.new.environment?.typed[0];
  const error = sides.old.diagnostics.find(({ severity }) => severity === 'error');
  if (!isUnnamedOrdinary || successor === undefined || error === undefined) return sides;
  // The old side is loaded again as one without an inventory, at the path of the new one.
  const absent = { ...origins.old, target: successor, environment: undefined };
  const message = `\`${sides.old.name.path}\` is not compared: ${error.message}`;
  const span = startOf({ path: old.sources[0] ?? '', name: sides.old.name.path, text: '' });
  const warnings = [diagnostic('ansible/uncertain-value', span, message)];
  const empty = await loadSide(system, absent, options);
  return { ...sides, old: { ...empty, diagnostics: warnings, unreadSources: warnings } };
}

/**
 * Loads both sides. A side that fails because of broken variables files is loaded again with these emptied, in two
 * cases:
 * - The old side fails, and the file is broken on both sides.
 * - There is a gate (`--fail-on`), and the file is broken on one side only. It then becomes a finding of the review.
 */
async function loadBoth(
  system: System,
  origins: Both<SideOrigin>,
  options: LoadOptions,
): Promise<Both<LoadedSide>> {
  const sides = await awaitBoth(origins, (origin) => loadSide(system, origin, options));
  const hasGate = options.play.failOn !== undefined;
  if (sides.old.valid && (sides.new.valid || !hasGate)) return sides;
  const broken = listBrokenFiles(origins, options);
  return await awaitBoth(sides, async (side, key) => {
    const emptiedFiles = broken[key]
      .filter(({ isOnBothSides }) => (isOnBothSides ? !sides.old.valid : hasGate))
      .map(({ path }) => path);
    if (side.valid || emptiedFiles.length === 0) return side;
    return await loadSide(system, origins[key], {
      ...options,
      open: { ...options.open, emptiedFiles },
    });
  });
}

/**
 * The errors that are mistakes in the files of a side. A source that is missing, encrypted or not run is no mistake,
 * and neither is the lack of Ansible.
 */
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

/**
 * The diagnostics of all sides, sorted by position. If several have the same code and message, one is kept: the first
 * one of the last side that has any.
 */
export function distinctWarnings(sides: readonly SideOutcome[]): readonly Diagnostic[] {
  // `lastOfEach` keeps the last warning of each key, so the list of each side is reversed.
  const all = sides.flatMap(({ diagnostics }) => diagnostics.toReversed());
  return lastOfEach(all, ({ code, message }) => `${code} ${message}`).sort((a, b) =>
    formatLocation(a.span) < formatLocation(b.span) ? -1 : 1,
  );
}

/** One doubt for each source that was read although it is kept out of Git, since no revision shows its changes. */
export function listPrivate(system: System, { privateSources }: SideOrigin): readonly Doubt[] {
  const paths = privateSources?.areRead === true ? privateSources.paths : [];
  return paths.map((path) => ({ kind: 'private-source', name: displayName(system, path) }));
}

/** One doubt for each source that was left out of the comparison, because it is missing or could not be read. */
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

/**
 * `validate --fix`: applies the suggestions that are certain, and validates the result in memory. A fix is kept only if no
 * inventory has an error afterwards that it did not have before. An error that a fix uncovers counts as new, unless it can be
 * fixed too. Only the inventories' own files are edited, never those of their upstreams. Does not write files.
 */
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Suggestion } from '../../base/diagnostics/suggestion.js';
import { createFileStore } from '../load/file-store.js';
import { validatePath, type Resolution } from '../pipeline.js';
import { everything } from '../resolve/select.js';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { byCodePoint } from '../../base/data/order.js';
import { textAt, type Span } from '../../base/source/source.js';
import { editableFiles } from './editable-files.js';
import { editedFiles, type EditedFiles, type FixedFile } from './edited-files.js';
import { safeSubset } from './safe-subset.js';

/** A suggestion that was applied. */
interface AppliedFix {
  readonly suggestion: Suggestion;
  /** The start of the edit in the original text. */
  readonly originalSpan: Span;
  /** Its file, with links resolved. */
  readonly path: string;
}

/** An error that a fix would lead to. */
interface NewError {
  readonly error: Diagnostic;
  /** The display name of the inventory that would have the error. */
  readonly inventory: string;
}

/** Why a fix is not tried. */
type Obstacle = 'ambiguous' | 'uncertain' | 'foreign-file' | 'outside-repository' | 'limit';

/** A remaining diagnostic whose suggestions were not applied. */
export type SkippedFix = { readonly diagnostic: Diagnostic } & (
  | { readonly reason: Obstacle }
  | ({ readonly reason: 'new-error' } & NewError)
);

export interface FixOutcome {
  readonly files: readonly FixedFile[];
  /** Sorted by path and position. */
  readonly applied: readonly AppliedFix[];
  readonly skipped: readonly SkippedFix[];
  /** A system that reads the fixed files. */
  readonly system: System;
  /** The inventories before and after the fixes. */
  readonly before: readonly Resolution[];
  readonly after: readonly Resolution[];
}

/**
 * The maximum number of validation runs, which keeps the time linear in the size of the
 * inventories.
 */
const maxTrials = 100;

/** The files after some fixes, and the results of validating them. */
interface EditedVersion {
  readonly files: EditedFiles;
  readonly resolutions: readonly Resolution[];
  /** The errors of each inventory and each neighbour, by its name. */
  readonly errors: ReadonlyMap<string, readonly Diagnostic[]>;
  readonly applied: readonly FixCandidate[];
}

interface FixCandidate extends AppliedFix {
  /** Identifies its diagnostic in all versions. */
  readonly key: string;
}

interface FixSearch {
  readonly paths: readonly string[];
  readonly neighbours: readonly string[];
  readonly onlyFile: string | undefined;
  /** Maps the key of a diagnostic to the error that its fix would cause. */
  readonly rejected: Map<string, NewError>;
  trials: number;
}

/**
 * Fixes the inventories at the absolute `paths` together: an edit to a shared file must work for
 * all of them. `neighbours` are inventories that are not fixed, but must not get a new error
 * either. If `onlyFile` (a path with links resolved) is set, no other file is edited.
 */
export function applySuggestions(
  system: System,
  paths: readonly string[],
  neighbours: readonly string[] = [],
  onlyFile?: string,
): FixOutcome {
  const search: FixSearch = {
    paths,
    neighbours: neighbours.filter((path) => !paths.includes(path)),
    onlyFile,
    rejected: new Map(),
    trials: 0,
  };
  const original = validateVersion(search, editedFiles(system), []);
  let version = original;
  for (let previous; previous !== version; version = applySafeFixes(search, version))
    previous = version;
  return {
    files: version.files.changed(),
    applied: version.applied.toSorted(
      (a, b) => byCodePoint(a.path, b.path) || a.originalSpan.start - b.originalSpan.start,
    ),
    skipped: skippedIn(search, version),
    system: version.files.system,
    before: original.resolutions,
    after: version.resolutions,
  };
}

function validateVersion(
  search: FixSearch,
  files: EditedFiles,
  applied: EditedVersion['applied'],
): EditedVersion {
  search.trials++;
  const store = createFileStore(files.system);
  const validate = (path: string): Resolution =>
    validatePath(files.system, path, everything, { store });
  const resolutions = search.paths.map(validate);
  const errors = new Map(
    [...resolutions, ...search.neighbours.map(validate)].map(({ loaded, diagnostics }) => [
      displayName(files.system, loaded.workspace.path),
      diagnostics.filter(({ severity }) => severity === 'error'),
    ]),
  );
  return { files, resolutions, errors, applied };
}

/**
 * Applies the safe fixes to `base`, and returns `base` itself if there are none. Identical
 * corrections are tried together, so that a typo that was copied to every host does not use up the
 * trials.
 */
function applySafeFixes(search: FixSearch, base: EditedVersion): EditedVersion {
  const corrections = groupedBy(
    candidatesIn(search, base, diagnosticsOf(base)),
    ({ suggestion }) => `${textAt(suggestion.span)}\n${suggestion.replacement}`,
  );
  let best = base;
  let acceptedCount = 0;
  safeSubset([...corrections.values()], (groups) => {
    if (search.trials >= maxTrials) return false;
    const result = attempt(search, base, groups.flat());
    if ('files' in result) [best, acceptedCount] = [result, groups.length];
    else if (groups.length === acceptedCount + 1)
      for (const { key } of groups.at(-1) ?? []) search.rejected.set(key, result);
    return 'files' in result;
  });
  return best;
}

/**
 * Applies `fixes`, then fixes the errors that they uncover. Returns the first new error if one
 * remains.
 */
function attempt(
  search: FixSearch,
  base: EditedVersion,
  fixes: readonly FixCandidate[],
): EditedVersion | NewError {
  let version = withFixes(search, base, fixes);
  for (;;) {
    const errors = newErrors(base, version);
    const [firstError] = errors;
    if (firstError === undefined) return version;
    const followUps = candidatesIn(
      search,
      version,
      errors.map(({ error }) => error),
    );
    if (followUps.length === 0 || search.trials >= maxTrials) return firstError;
    version = withFixes(search, version, followUps);
  }
}

/** Applies `fixes` and validates the result. If fixes overlap, only the first is applied. */
function withFixes(
  search: FixSearch,
  { files, applied }: EditedVersion,
  fixes: readonly FixCandidate[],
): EditedVersion {
  const disjointFixes: FixCandidate[] = [];
  const ends = new Map<string, number>();
  for (const fix of fixes.toSorted((a, b) => a.suggestion.span.start - b.suggestion.span.start)) {
    const { start, end } = fix.suggestion.span;
    if (start < (ends.get(fix.path) ?? 0)) continue;
    ends.set(fix.path, end);
    disjointFixes.push(fix);
  }
  const edits = disjointFixes.map(({ suggestion }) => ({
    ...suggestion.span,
    text: suggestion.replacement,
  }));
  return validateVersion(search, files.withEdits(edits), [...applied, ...disjointFixes]);
}

/** Returns the errors that are new since `base`, and those that remain despite a fix. */
function newErrors(base: EditedVersion, version: EditedVersion): NewError[] {
  const fixed = new Set(version.applied.map(({ key }) => key));
  return [...version.errors].flatMap(([inventory, errors]) => {
    const oldKeys = new Set(base.errors.get(inventory)?.map((error) => keyOf(base, error)));
    return errors.flatMap((error) => {
      const key = keyOf(version, error);
      return fixed.has(key) || !oldKeys.has(key) ? [{ error, inventory }] : [];
    });
  });
}

/**
 * Returns the certain fixes for `diagnostics`. No diagnostic is fixed twice, so fixes cannot loop.
 */
function candidatesIn(
  { onlyFile }: FixSearch,
  version: EditedVersion,
  diagnostics: readonly Diagnostic[],
): FixCandidate[] {
  const { files, applied } = version;
  const ownPaths = ownPathsOf(version, onlyFile);
  const fixed = new Set(applied.map(({ key }) => key));
  return diagnostics.flatMap((diagnostic) => {
    const [suggestion] = diagnostic.suggestions ?? [];
    if (suggestion === undefined || obstacleTo(diagnostic, ownPaths) !== undefined) return [];
    const key = keyOf(version, diagnostic);
    const path = files.system.realPath(suggestion.span.source.path);
    return fixed.has(key) || path !== (onlyFile ?? path)
      ? []
      : [{ key, path, suggestion, originalSpan: files.originalSpan(suggestion.span) }];
  });
}

function obstacleTo(
  { suggestions = [] }: Diagnostic,
  ownPaths: ReadonlyMap<string, boolean>,
): Obstacle | undefined {
  const [suggestion] = suggestions;
  if (suggestions.length > 1) return 'ambiguous';
  if (suggestion?.isCertain !== true) return 'uncertain';
  const isEditable = ownPaths.get(suggestion.span.source.path);
  if (isEditable === undefined) return 'foreign-file';
  return isEditable ? undefined : 'outside-repository';
}

function skippedIn({ rejected, onlyFile }: FixSearch, version: EditedVersion): SkippedFix[] {
  const ownPaths = ownPathsOf(version, onlyFile);
  const fixable = diagnosticsOf(version).filter(({ suggestions = [] }) => suggestions.length > 0);
  const byKey = new Map(fixable.map((diagnostic) => [keyOf(version, diagnostic), diagnostic]));
  return [...byKey].map(([key, diagnostic]) => {
    const newError = rejected.get(key);
    return newError === undefined
      ? { diagnostic, reason: obstacleTo(diagnostic, ownPaths) ?? 'limit' }
      : { diagnostic, reason: 'new-error', ...newError };
  });
}

/** The message is not a part of the key, because it can contain a name that was fixed. */
function keyOf({ files }: EditedVersion, { code, span }: Diagnostic): string {
  return `${code} ${files.originalSpan(span).start} ${files.system.realPath(span.source.path)}`;
}

/**
 * Returns, for each inventory file, whether it may be edited. If the user chose a file
 * (`onlyFile`), its location is not restricted.
 */
function ownPathsOf(
  { resolutions, files }: EditedVersion,
  onlyFile: string | undefined,
): ReadonlyMap<string, boolean> {
  const ownPaths = new Map<string, boolean>();
  for (const { loaded } of resolutions) {
    const isEditable = editableFiles(files.system, loaded.workspace.path);
    for (const { source } of loaded.workspace.documents)
      if (ownPaths.get(source.path) !== true)
        ownPaths.set(source.path, onlyFile !== undefined || isEditable(source.path));
  }
  return ownPaths;
}

function diagnosticsOf({ resolutions }: EditedVersion): Diagnostic[] {
  return resolutions.flatMap(({ diagnostics }) => diagnostics);
}

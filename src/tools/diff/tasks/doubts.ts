/**
 * Why a call that looks the same on both sides may differ: a part of it was not read, and a change can reach that. For
 * example, an encrypted template may read a changed `port`, or include a changed file in `templates/`.
 */
import type { Catalog } from '../../../ansible/analysis/catalog/catalog.js';
import { mayReadAnyVariable } from '../../../ansible/analysis/catalog/compared-calls.js';
import type { Call } from '../../../ansible/analysis/catalog/model.js';
import { mayReadFile } from '../../../ansible/analysis/catalog/open-sources.js';
import { listUnrendered } from '../../../ansible/analysis/catalog/unknown.js';
import type { Digests } from '../../../ansible/analysis/host-files/digests.js';
import { oncePerObject } from '../../../base/data/memo.js';
import { mapBoth, type Both } from '../both.js';
import type { Causes, Origin, Origins, Spread } from './causes.js';
import { findChangedNames } from '../plays/changed-names.js';
import { listLayersAt, traceName } from '../../../ansible/analysis/catalog/stops.js';
import type { EditedFile } from './edits.js';

export interface Surroundings {
  readonly catalogs: Both<Catalog>;
  readonly origins: Origins;
  readonly spread: Spread;
  readonly digests: Digests;
  readonly files: readonly EditedFile[];
}

/** The most variables that are evaluated in the search for one that differs. The next one counts as changed. */
const maxEvaluated = 300;
/** So many edited variables are evaluated even if one is known to differ, in order to name them. */
const maxNamed = 4;

/** The changed variables and files that the call may read. `causes` are those that reach it on this host. */
export function listSuspects(
  around: Surroundings,
  calls: Both<Call>,
  host: string,
  causes: Causes,
): readonly string[] {
  const { origins } = around;
  const files = origins
    .list(causes)
    .filter((origin) => isSuspectFile(around, calls, host, origin))
    .map(({ name }) => name.replace(/^\.\//, ''));
  if (!mayReadAnyVariable(calls.new)) return [...new Set(files)];
  const ofOthers = origins
    .list(calls.new.gap ? 0n : causes & origins.fromOthers())
    .filter(({ kind }) => kind === 'variable' || kind === 'group')
    .map(({ kind, name }) => (kind === 'group' ? `groups.${name}` : name));
  return [
    ...new Set([...listSuspectVariables(around, calls, host, causes), ...files, ...ofOthers]),
  ];
}

function isCodeUnread(call: Call): boolean {
  return call.gap !== undefined || listUnrendered(call).length > 0;
}

const indexFiles = oncePerObject(
  (files: readonly EditedFile[]) => new Map(files.map((file) => [file.name, file])),
);

function isSuspectFile(
  { files }: Surroundings,
  calls: Both<Call>,
  host: string,
  { kind, role, name }: Origin,
): boolean {
  if (kind !== 'file' && kind !== 'near file') return false;
  const file = indexFiles(files).get(name.replace(/^\.\//, ''));
  if (file === undefined) return false;
  if (calls.new.gap)
    return (
      kind === 'file' &&
      role === undefined &&
      file.kind !== 'playbook' &&
      file.listHosts().includes(host)
    );
  if (kind === 'near file' && !isCodeUnread(calls.new)) return false;
  return (
    mayReadFile(calls.new, host, file.paths.new) || mayReadFile(calls.old, host, file.paths.old)
  );
}

function listSuspectVariables(
  { catalogs, origins, spread, digests }: Surroundings,
  calls: Both<Call>,
  host: string,
  causes: Causes,
): readonly string[] {
  const all = origins.list(causes);
  const layers =
    isCodeUnread(calls.new) && all.some(({ kind }) => kind === 'task')
      ? mapBoth(calls, ({ step }) => listLayersAt(step, host))
      : undefined;
  const named = causes & ~origins.select(({ kind }) => kind === 'near file');
  const isReached = (name: string): boolean => (spread.causesOf([name]) & named) !== 0n;
  const edited = [
    ...all.flatMap(({ kind, name }) => (kind === 'variable' && isReached(name) ? name : [])),
    ...(layers ? findChangedNames(layers.old, layers.new) : []),
  ];
  const differs = (name: string): boolean => {
    const values = mapBoth(calls, ({ step }, key) =>
      digests.ofInputs(traceName(catalogs[key], step, host, name)),
    );
    return values.old !== values.new;
  };
  return findDiffering(edited, () => [...spread.variables].filter(isReached), differs);
}

/** Evaluating a variable is slow. The edited ones come first, and those that read them only if none of these differs. */
function findDiffering(
  edited: readonly string[],
  listReaders: () => readonly string[],
  differs: (name: string) => boolean,
): readonly string[] {
  const listValid = (names: readonly string[]): readonly string[] =>
    [...new Set(names)].filter((name) => /^[A-Za-z_]\w*$/.test(name));
  const first = listValid(edited).slice(0, maxNamed);
  const differing = first.filter(differs);
  if (differing.length > 0) return differing;
  const next = listValid([...edited, ...listReaders()])
    .slice(first.length)
    .find((name, index) => index >= maxEvaluated || differs(name));
  return next === undefined ? [] : [next];
}

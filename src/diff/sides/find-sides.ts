/**
 * Finds the old and the new side of a single inventory: the one that the command line of `diff` names, or else the
 * *default* one, which a command reads without `-i`.
 *
 *     diff old.ini new.ini            two paths on the disk
 *     diff main -i hosts.ini          one path, in a revision and in the working tree
 *     diff main:old.ini HEAD:new.ini  a path of its own in each revision
 *     diff main                       the default inventory of each side
 *
 * `find-places.ts` opens the revisions and decides at which path each side looks. This file then finds the
 * *environment* that each side has there: the list of sources that Ansible merges for a run.
 */
import { resolve } from 'node:path';
import type { Environment } from '../../ansible/environments/environment.js';
import { findFormat } from '../../ansible/environments/source-format.js';
import { fail, ok, type Result } from '../../base/data/result.js';
import type { GitFailure } from '../../base/git/repository.js';
import type { System } from '../../base/platform/system.js';
import { isWithin } from '../../base/source/relative-path.js';
import { mapBoth, otherOf, type Both } from '../model/both.js';
import { type Comparison, listPathOperands } from './operands.js';
import {
  borrowEnvironment,
  dropMissingSources,
  findOnSide,
  followFolders,
  type Origins,
  type SideRequest,
  mapSources,
} from './side-environments.js';
import { snapshotOfDisk, type Machine } from './snapshots.js';
import { findPlaces, type SidePlace, type SingleRequest } from './find-places.js';

export async function findSides(
  machine: Machine,
  comparison: Comparison,
  request: SingleRequest,
): Promise<Result<Origins, GitFailure>> {
  const { system } = machine;
  const { old, new: current } = comparison;
  const paths = listPathOperands(comparison);
  const [file] = request.files;
  if (paths.length > 0 && file !== undefined)
    return fail({ problem: `expected one inventory, got ${file} and ${paths.join(' and ')}` });
  if (old.kind === 'path' && current.kind === 'path') {
    const onDisk = mapBoth({ old, new: current }, ({ argument }) => {
      const target = resolve(system.cwd, argument);
      return { snapshot: snapshotOfDisk(machine, 'path', argument), target, sources: [target] };
    });
    return openPlaces(system, onDisk, request);
  }
  const places = await findPlaces(machine, comparison, {
    ...request,
    files: [...paths, ...request.files],
  });
  return places.ok ? openPlaces(system, places.value, request) : places;
}

/** Finds the environment of each side at its place. */
function openPlaces(
  system: System,
  places: Both<SidePlace>,
  request: SideRequest,
): Result<Origins, GitFailure> {
  const located = mapBoth(places, (place) => findAt(system, place, request));
  if (!located.old.ok) return located.old;
  if (!located.new.ok) return located.new;
  const environments = { old: located.old.value, new: located.new.value };
  const origins = mapBoth(places, ({ snapshot, target, sources }, key) => {
    const { files } = snapshot.analysis;
    const environment = environments[key];
    const other = environments[otherOf(key)];
    // A file that says nothing about its format, such as an empty one, is read like the other side, if that is in one
    // of Ansible's own formats.
    const borrowsFormat =
      other?.typed.length === 0 &&
      findFormat(files.system, environment?.sources ?? sources) === 'unknown';
    if (!borrowsFormat) return { ...snapshot, target, environment };
    // If the user has named the sources, this side keeps its own paths, and takes only the format.
    const expected = other.origin === 'named' ? { ...other, sources } : other;
    return { ...snapshot, target, environment: borrowEnvironment(files, expected) };
  });
  return ok(dropMissingSources(origins));
}

/** The environment that one side has at its place; undefined if it has none. */
function findAt(
  system: System,
  { snapshot, target, sources, defaultWithin }: SidePlace,
  request: SideRequest,
): Result<Environment | undefined, GitFailure> {
  const { files } = snapshot.analysis;
  const findNamed = (named: readonly string[]): ReturnType<typeof findOnSide> =>
    findOnSide(files, { ...request, files: named });
  if (defaultWithin === undefined) return findNamed(sources);
  // Without any paths, this finds the default inventory of the side.
  const defaultOfSide = findNamed([]);
  if (!defaultOfSide.ok) return defaultOfSide;
  const environment =
    defaultOfSide.value && mapSources(defaultOfSide.value, (path) => followFolders(system, path));
  if (environment?.sources.some((source) => isWithin(defaultWithin, source)))
    return ok(environment);
  const atTarget = findNamed(sources);
  // A folder that nobody has named, such as the working directory, counts only if it has a typed inventory. It is not
  // read as a source in Ansible's own formats, although it may hold some.
  const isOrdinary = atTarget.ok && atTarget.value?.typed.length === 0;
  return isOrdinary && files.system.kindOf(target) === 'folder' ? ok(undefined) : atTarget;
}

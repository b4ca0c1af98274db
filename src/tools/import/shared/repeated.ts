/** Finds the definitions that every environment has, for the same group and with the same value, and why one must stay. */
import { basename, dirname } from 'node:path';
import { groupedBy } from '../../../base/data/grouped-by.js';
import { memo } from '../../../base/data/memo.js';
import { ok, type Result } from '../../../base/data/result.js';
import type { Diagnostic } from '../../../base/diagnostics/diagnostic.js';
import { findLeaks } from '../../../base/git/protection.js';
import type { System } from '../../../base/platform/system.js';
import type { Source } from '../../../base/source/source.js';
import { findEntry } from '../../../formats/yaml/node.js';
import { collectFromNodes } from '../../../formats/yaml/walk.js';
import { isSameInOrder } from '../../../inventory/resolve/key-order.js';
import {
  describeHolder,
  listUnplaced,
  type Definition,
  type FolderFile,
  type Holder,
  type Place,
} from '../variable/definitions.js';
import { readEntryLines } from '../variable/entry-lines.js';
import { findExposure, findObstacle, findOutsiders, findSharing } from '../variable/obstacles.js';
import type { Cause } from '../variable/refusal.js';
import { openScene, type Scene, type SceneRequest } from '../variable/scene.js';

export interface Repeated {
  readonly holder: Holder;
  readonly name: string;
  /** One for each environment. */
  readonly copies: readonly (Definition & { readonly scene: Scene })[];
}

/** `differing` counts the other definitions, once for each group and name. One that they read from the same file, such as that at `sharedPath`, is neither. */
export function findRepeated(
  scenes: readonly Scene[],
  sharedPath?: string,
): { readonly repeated: readonly Repeated[]; readonly differing: number } {
  const definitions = scenes.flatMap((scene) =>
    scene.places
      .filter((place) => isOwn(scene, place))
      .flatMap((place) => place.vars.entries.map((entry) => ({ entry, place, scene }))),
  );
  const sets = [
    ...groupedBy(
      definitions,
      ({ entry, place }) => `${describeHolder(place.holder)} ${entry.key}`,
    ).values(),
  ].filter(([{ entry }, ...others]) =>
    others.length === 0
      ? entry.source.path !== sharedPath
      : others.some((copy) => copy.entry.source.path !== entry.source.path),
  );
  const repeated = sets.flatMap((copies) => {
    const [{ entry, place }] = copies;
    const isInEach =
      copies.length === scenes.length &&
      copies.every(({ scene }, index) => scene === scenes[index]);
    const isRepeated =
      isInEach && copies.every((copy) => isSameInOrder(copy.entry.value, entry.value));
    return isRepeated ? { holder: place.holder, name: entry.key, copies } : [];
  });
  return { repeated, differing: sets.length - repeated.length };
}

/** The number of repeated definitions of the typed inventories at these absolute paths. Zero if one has errors. */
export async function countRepeated(
  system: System,
  paths: readonly string[],
  request: SceneRequest,
): Promise<number> {
  const scenes = await openScenes(system, paths, request);
  return scenes.ok ? findRepeated(scenes.value).repeated.length : 0;
}

export async function openScenes(
  system: System,
  paths: readonly string[],
  request: SceneRequest,
): Promise<Result<readonly Scene[], readonly Diagnostic[]>> {
  const scenes: Scene[] = [];
  for (const path of paths) {
    const scene = await openScene(system, path, request);
    if (!scene.ok) return scene;
    scenes.push(scene.value);
  }
  return ok(scenes);
}

/** True for `defaults`, and for the `group_vars` beside the inventory. */
function isOwn({ open }: Scene, place: Place): boolean {
  if (place.kind !== 'file') return place.kind === 'defaults';
  return place.file.kind === 'group_vars' && dirname(place.file.folder.path) === dirname(open.path);
}

const leave = 'leave it there';

/** Returns a function that says why a definition cannot go to `shared`. Ansible's comparison finds the other causes. */
export function hindranceFinder(shared: Source): (repeated: Repeated) => Cause | undefined {
  const leaks = new Map<string, string | undefined>();
  const findOne = (copy: Repeated['copies'][number]): Cause | undefined => {
    const { scene, entry, place } = copy;
    const { path } = entry.source;
    const leak = memo(
      leaks,
      path,
      () =>
        findLeaks(scene.open.files.machine, [{ path: shared.path, sources: [path] }])[0]?.message,
    );
    if (
      collectFromNodes([entry.value], (node) => (node.kind === 'vault' ? node : undefined)).length >
      0
    )
      return { reason: 'it is encrypted', help: leave };
    const tag =
      place.holder.kind === 'tag' ? scene.inventory.tags.get(place.holder.name) : undefined;
    const isDefinedHere = tag !== undefined && tag.source.path !== shared.path;
    if (isDefinedHere && tag.services.length > 0)
      return {
        reason: `tag \`${tag.name}\` has services, which an amendment cannot have`,
        help: `move the tag to \`${basename(shared.path)}\` by hand`,
      };
    return (
      findObstacle(scene, copy) ??
      (leak === undefined ? undefined : { reason: leak, help: leave }) ??
      (isDefinedHere ? findSharing(scene, tag.source) : undefined) ??
      findExposure(scene, copy, shared) ??
      findUnseenRival(scene, copy)
    );
  };
  return ({ copies }) => {
    const texts = new Set(
      copies.map(({ entry, place }) => readEntryLines(entry, place.vars).lines.join('\n')),
    );
    const ofText = {
      reason: 'its quotes, layout or comments differ',
      help: 'write it alike, and run the command again',
    };
    return copies.map(findOne).find(Boolean) ?? (texts.size > 1 ? ofText : undefined);
  };
}

/** A value of a file falls below all files. This finds what may then beat it, and what the comparison does not see. */
function findUnseenRival(scene: Scene, { entry, place }: Definition): Cause | undefined {
  if (place.kind !== 'file') return undefined;
  const { places, files, around } = scene;
  const source = around.findMergedMention(entry.key);
  if (source !== undefined) return { reason: `the source \`${source}\` names it too`, help: leave };
  const ofTag = place.holder.kind === 'tag';
  const isUnseen = (other: Place & { readonly file: FolderFile }): boolean =>
    other.file.isEncrypted || other.file.unread
      ? sharesHost(scene, other.holder, place.holder)
      : ofTag &&
        other.holder.kind !== 'inventory' &&
        !!(findOutsiders(scene, other.holder) ?? findOutsiders(scene, place.holder));
  const maySet = ({ unread, vars }: FolderFile): boolean =>
    unread !== undefined || findEntry(vars, entry.key) !== undefined;
  const lower = places
    .slice(0, places.indexOf(place))
    .find((other) => other.kind === 'file' && maySet(other.file) && isUnseen(other));
  const unranked = (ofTag ? listUnplaced(files, places) : []).find(
    (file) =>
      file.kind === 'group_vars' &&
      maySet(file) &&
      (file.isEncrypted || findOutsiders(scene, { kind: 'group', name: file.owner })),
  );
  const rival = lower?.kind === 'file' ? lower.file : unranked;
  if (rival === undefined) return undefined;
  const { name } = rival.vars.source;
  return rival.unread && rival.isEncrypted
    ? {
        reason: `\`${name}\` is locked, and would then win if it sets the variable too`,
        help: 'pass its password with `--vault-id`',
      }
    : { reason: `\`${name}\` may set it too, and would then win`, help: leave };
}

function sharesHost(scene: Scene, ...holders: readonly Holder[]): boolean {
  const tags = holders.filter(({ kind }) => kind === 'tag');
  return (
    new Set(tags.map(({ name }) => name)).size < 2 ||
    tags.some((tag) => findOutsiders(scene, tag)) ||
    scene.resolved.hosts.some((host) =>
      tags.every(({ name }) => host.tags.some((tag) => tag.name === name)),
    )
  );
}

/** Compares the variables of files directly, where no host's layers show them. */
import { isWithin } from '../../base/source/relative-path.js';
import { basename } from 'node:path';
import { foldValue } from '../../ansible/layers/fold.js';
import { listLayersOfAddedHost } from '../../ansible/layers/open-inventory.js';
import { viewAsPlay } from '../../ansible/layers/play-view.js';
import { mapsOf } from '../../analysis/playbooks/fields.js';
import { variablesOfHost } from '../../analysis/templates/resolved-variables.js';
import { once } from '../../base/data/memo.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { displayName } from '../../base/source/display-name.js';
import { spanOf, startOf } from '../../base/source/source.js';
import type { MapNode, Node } from '../../formats/yaml/node.js';
import { identical } from '../../inventory/resolve/unify.js';
import { nodeValue, secretValue } from '../inventory/compared-values.js';
import { actionOf, type Cause, type Change } from '../model/model.js';
import { compareValues } from '../inventory/key-order.js';
import { nameOfDifference, type Difference } from '../../inventory/resolve/node-differences.js';
import { haveSameText } from './changed-folders.js';
import { mapBoth, type Both } from '../model/both.js';
import type { PlaySide } from './play-side.js';
import type { ParsedFile } from '../../analysis/playbooks/project-files.js';
import { readVarsFile } from '../../inventory/vars-files/read-vars-file.js';
import { asSensitive } from '../../base/secrecy/secrecy.js';

/** Changed files, and how they reach a play. */
export interface ReachedFiles {
  readonly paths: Both<readonly string[]>;
  readonly hosts: readonly string[];
  readonly cause: Cause;
  /**
   * Set for `group_vars` that reach hosts which the inventory does not list in their group: the name of that group.
   * Where the files lack a value, such a host gets the one that the inventory sets on the group.
   */
  readonly joined?: string | undefined;
}

export interface FileChanges {
  readonly changes: readonly Change[];
  readonly differences: readonly Difference[];
}

/** A file whose variables cannot be read is only named. */
export function compareFiles(
  sides: Both<PlaySide>,
  { paths, hosts, cause, joined }: ReachedFiles,
): FileChanges {
  const parsed = mapBoth(sides, (side, key) =>
    paths[key].map((path) => ({ path, ...parseShown(side, path) })),
  );
  const vars = mapBoth(parsed, (files) => files.flatMap(({ root }) => mapsOf(root)));
  // In two copies of a project, a file has two paths. The new one names it.
  const unread = new Map(
    [...parsed.old, ...parsed.new]
      .filter(({ gap }) => gap)
      .map(({ path }) => [basename(path), path]),
  );
  const fileChanges = nameUnread(sides, { paths, hosts, cause }, [...unread.values()]);
  // The values of one side say nothing if they may have moved into a file that cannot be read.
  if (fileChanges.length > 0) return { changes: fileChanges, differences: [] };
  const values = mapBoth(
    vars,
    (maps) =>
      new Map(
        maps.flatMap(({ entries }) => entries.map(({ key, value }) => [key, value] as const)),
      ),
  );
  const below = mapBoth(sides, (side) =>
    joined === undefined ? undefined : openGroupValues(side, joined, hosts),
  );
  const all = [...new Set([...values.new.keys(), ...values.old.keys()])].flatMap((name) => {
    const seen = mapBoth(values, (inFiles, key) => inFiles.get(name) ?? below[key]?.(name));
    return compareValues(seen.old, seen.new, [name]);
  });
  const changes = all.map((difference): Change => {
    const { keys, old, new: current, reorders } = difference;
    const aspect = (node: Node | undefined, other: Node | undefined): Change['old'] =>
      node && { value: nodeValue(node, other, keys), span: spanOf(node) };
    const isSameLayer = old !== undefined && current !== undefined;
    return {
      subject: 'variable',
      action: reorders === undefined ? actionOf(old, current) : 'moved',
      ...(reorders && { reorders }),
      name: nameOfDifference(difference),
      keys,
      old: aspect(old, current),
      new: aspect(current, old),
      hosts,
      cause,
      isSameLayer,
    };
  });
  return { changes, differences: all.filter(({ reorders }) => reorders === undefined) };
}

/** Returns a function that gives the value of a variable on a group, unless another value overrides it for one of the joining hosts. */
function openGroupValues(
  { inventory, side: { resolved } }: PlaySide,
  group: string,
  hosts: readonly string[],
): (name: string) => Node | undefined {
  const layers = once(() =>
    listLayersOfAddedHost(inventory, [group]).filter(({ name }) => name === group),
  );
  const joining = once(() => {
    const names = new Set(hosts);
    const selected = resolved.hosts.filter(({ host }) => names.has(host.name));
    const view = viewAsPlay(
      inventory,
      { ...resolved, hosts: selected },
      { addedGroups: () => [group] },
    ).value;
    return view.hosts.map((host) => variablesOfHost(view, host));
  });
  return (name) => {
    const value = foldValue(layers(), name);
    if (value === undefined) return undefined;
    const isSeen = joining().every((variables) => {
      const seen = variables.get(name);
      return seen !== undefined && identical(seen, value);
    });
    return isSeen ? value : undefined;
  };
}

function nameUnread(
  sides: Both<PlaySide>,
  { paths, hosts, cause }: ReachedFiles,
  unread: readonly string[],
): readonly Change[] {
  return unread.flatMap((path): Change | [] => {
    const own = mapBoth(paths, (list) =>
      list.filter((other) => basename(other) === basename(path)),
    );
    const name = displayName(sides.new.inventory.files.system, path);
    const aspects = mapBoth(own, ([other]) =>
      other === undefined
        ? undefined
        : { value: secretValue, span: startOf({ path: other, name, text: '' }) },
    );
    return haveSameText(sides, own)
      ? []
      : {
          subject: 'file',
          action: actionOf(aspects.old, aspects.new),
          name,
          keys: [],
          ...aspects,
          hosts,
          cause,
        };
  });
}

/** Of the paths that links give a file, the one beside the inventory has been parsed already. */
export function readMaps(side: PlaySide, paths: readonly string[]): readonly MapNode[] {
  const { varsFiles, files } = side.inventory;
  return [...groupedBy(paths, (path) => files.system.realPath(path)).values()].flatMap((same) =>
    mapsOf(parseShown(side, same.find((path) => varsFiles.has(path)) ?? same[0]).root),
  );
}

/** The values of installed roles and collections are not shown. */
function parseShown(side: PlaySide, path: string): ParsedFile {
  const { files, inventoryFolders } = side.plays().project;
  // An inventory may lie outside the project, and installed content inside the inventory's folder.
  const isInstalled = side.isInstalled(path) || (files.admits(path) && files.isInstalled(path));
  const isOwn =
    !isInstalled &&
    inventoryFolders.some((folder) => isWithin(side.inventory.files.system.realPath(folder), path));
  const own = isOwn
    ? readVarsFile(side.inventory.files, { kind: 'group_vars', owner: '', path })
    : undefined;
  if (own !== undefined && own.unread === undefined) return { root: own.vars };
  const parsed = files.parseIf(path);
  return parsed.root && (isInstalled || files.isInstalled(path))
    ? { root: asSensitive(parsed.root) }
    : parsed;
}

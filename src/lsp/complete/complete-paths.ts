/** Completes paths of files and folders, relative to the file that contains them. */
import { dirname, isAbsolute, join, resolve } from 'node:path';
import { resolveFrom } from '../../inventory/load/paths.js';
import type { FileKind } from '../../inventory/schema/locate.js';
import { inventoryNames } from '../../base/text/inventory-names.js';
import {
  candidate,
  matches,
  stepsInService,
  stepsInTransport,
  type Candidate,
  type CompletionContext,
} from './candidate.js';
import { completeInventories } from './complete-inventories.js';
import type { CursorStep, CompletionTarget } from './completion-target.js';
import { rolesFolder } from '../../inventory/model/service-files.js';

/** Returns the kind of file that the field at `path` refers to, if it holds a file path. */
export function pathKindAt(
  kind: FileKind,
  path: readonly CursorStep[],
): 'yaml' | 'any' | 'inventory' | undefined {
  const inService = stepsInService(kind, path);
  if (/^(?:template|copy)$/.test(String(inService.at(-2))) && inService.at(-1) === 'file')
    return 'any';
  if (matches(inService, ['pre_tasks']) || matches(inService, ['post_tasks'])) return 'yaml';
  if (kind === 'service_file') return undefined;
  if (matches(path, ['upstreams', '*', 'source'])) return 'inventory';
  if (
    matches(path, ['include', 0]) ||
    matches(path, ['services', '*', 'file']) ||
    matches(path, ['secret_sources', '*', 'file'])
  )
    return 'yaml';
  return matches(stepsInTransport(path), ['identity_file']) ||
    matches(path, ['host_sources', '*', 'file']) ||
    matches(path, ['host_sources', '*', 'inventory']) ||
    matches(path, ['state', 'file'])
    ? 'any'
    : undefined;
}

/** Completes the roles beside the inventory. */
function completeRoles(
  { system, located }: CompletionContext,
  target: CompletionTarget,
): Candidate[] {
  const folder = rolesFolder(located.analysis.path);
  return (system.listFolder(folder) ?? [])
    .filter((name) => !name.startsWith('.') && system.kindOf(join(folder, name)) === 'folder')
    .filter((name) => name === target.word || !target.items.has(name))
    .map((name) => candidate(target, 'folder', name));
}

export function completePaths(context: CompletionContext, target: CompletionTarget): Candidate[] {
  const {
    system,
    located: { draft },
  } = context;
  const inService = stepsInService(draft.kind, target.path);
  if (matches(inService, ['roles', 0]) || matches(inService, ['roles', 0, 'role']))
    return completeRoles(context, target);
  const pathKind = target.slot === 'value' ? pathKindAt(draft.kind, target.path) : undefined;
  if (pathKind === undefined) return [];
  const isRelative = !isAbsolute(target.before) && draft.source.link === undefined;
  if (isRelative && (pathKind === 'inventory' || target.path[0] === 'include'))
    return completeInventories(context, target);
  const slash = target.before.lastIndexOf('/') + 1;
  const typed = target.before.slice(slash);
  const start = target.start + slash;
  const { path, link } = draft.source;
  const folders = [path, ...(link === undefined ? [] : [link.target])].map((file) =>
    resolve(dirname(file), target.before.slice(0, slash)),
  );
  const names = new Set(folders.flatMap((folder) => system.listFolder(folder) ?? []));
  return [...names].flatMap((name): Candidate[] => {
    if (name.startsWith('.') !== typed.startsWith('.')) return [];
    const resolvedPath = resolveFrom(
      system,
      draft.source,
      `${target.before.slice(0, slash)}${name}`,
    );
    const kind = system.kindOf(resolvedPath);
    if (
      resolvedPath === path ||
      resolvedPath === link?.target ||
      kind === undefined ||
      kind === 'other'
    )
      return [];
    if (
      kind === 'file' &&
      (pathKind === 'inventory' || (pathKind === 'yaml' && !/\.ya?ml$/.test(name)))
    )
      return [];
    const isInventory =
      kind === 'folder' &&
      pathKind === 'inventory' &&
      inventoryNames.some((name) => system.kindOf(join(resolvedPath, name)) === 'file');
    return [
      {
        ...candidate(target, kind === 'file' ? 'file' : 'folder', name, {
          rank: kind === 'file' || isInventory ? 0 : 1,
          insert: kind === 'folder' && pathKind !== 'inventory' ? `${name}/` : name,
        }),
        start,
      },
    ];
  });
}

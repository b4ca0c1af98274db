/**
 * Finds the *consumers* of an inventory for `--consumers`: the other typed inventories that name it as an upstream and
 * read its exports. It searches the given folders, and does not report the errors of the inventories there.
 */
import { dirname, resolve } from 'node:path';
import { searchFolders } from '../../ansible/environments/search-folders.js';
import type { ExportUse } from './exports.js';
import type { GitFailure } from '../../base/git/repository.js';
import type { RevisionTree } from '../../base/git/revision-tree.js';
import { loadWorkspace } from '../../inventory/load/load.js';
import type { ParseText } from '../../formats/yaml/read/parse.js';
import type { System } from '../../base/platform/system.js';
import { formatLocation } from '../../base/source/position.js';
import { resolveDeclared } from '../../base/source/path-from.js';
import { fail, ok, type Result } from '../../base/data/result.js';
import type { Files } from '../../ansible/files/files.js';
import { lastOfEach } from '../../base/data/distinct.js';
import { namesOf } from '../model/lists.js';

/** The folders to search for consumers, either in a revision or on disk. */
interface ConsumerScope {
  readonly folders: readonly string[];
  readonly tree: RevisionTree | undefined;
}

/** Finds the references to exports of the inventory at `path`, ordered by file and position. */
export function findUses(
  machine: Files,
  { folders, tree }: ConsumerScope,
  path: string,
): Result<readonly ExportUse[], GitFailure> {
  const { system } = machine;
  const files = tree === undefined ? machine : machine.atRevision(tree);
  const roots = folders.map((folder) => resolve(system.cwd, folder));
  const missing = roots.findIndex((root) => files.system.kindOf(root) !== 'folder');
  if (missing >= 0)
    return fail({ problem: `folder \`${folders[missing] ?? ''}\` for consumers does not exist` });
  const uses = searchFolders(files, roots, { followsLinks: true })
    .paths.filter((inventory) => inventory !== path)
    .flatMap((inventory) => usesIn(files.system, inventory, path, machine.texts.parseTyped));
  // Remove duplicates: several inventories can include the same file.
  return ok(lastOfEach(uses, (use) => formatLocation(use.span)));
}

/** The references in the inventory `consumer` to the upstream whose file is at `path`. */
function usesIn(files: System, consumer: string, path: string, parse: ParseText): ExportUse[] {
  const { files: definitions, upstreams } = loadWorkspace(files, consumer, { parse }).value;
  if (upstreams === undefined) return [];
  const folder = files.realPath(dirname(path));
  const declarations = definitions
    .flatMap((file) => file.upstreams)
    .filter(({ directory }) => directory && files.realPath(resolveDeclared(directory)) === folder);
  const names = new Set(namesOf(declarations));
  return upstreams.uses
    .filter(({ upstream }) => names.has(upstream))
    .map(({ name, exported, locate }) => ({ exported, reference: name, span: locate() }));
}

/**
 * Completes whole relative paths: nearby inventories for `source`, and includable files for
 * `include`.
 */
import { basename, dirname, relative, resolve, sep } from 'node:path';
import { isInventoryName, readForSearch, recognize } from '../../inventory/load/recognize.js';
import { workTreeOf } from '../../base/git/work-tree.js';
import { isPlainText, quoted } from '../../formats/yaml/format/scalar-style.js';
import type { System } from '../../base/platform/system.js';
import { candidate, type Candidate, type CompletionContext } from './candidate.js';
import { isWithin } from '../../base/source/relative-path.js';
import { isIncludable } from '../session/recognize.js';
import type { CompletionTarget } from './completion-target.js';
import { openFiles } from '../../ansible/files/files.js';

const maxEntries = 5000;
const maxCandidates = 100;

/** Ranks nearer paths first. Omits the inventory's own files and paths that it already uses. */
export function completeInventories(
  { system, located: { analysis, draft } }: CompletionContext,
  target: CompletionTarget,
): Candidate[] {
  const isSource = target.path[0] === 'upstreams';
  const folder = dirname(draft.source.path);
  const upstreams = [...analysis.upstreams]
    .filter(([name]) => name !== target.path[1])
    .map(([, path]) => path);
  const items = [...target.items].map((item) => resolve(folder, item));
  const parts = analysis.drafts
    .map(({ source }) => source.path)
    .filter((path) => path !== resolve(folder, target.word));
  const taken = new Set(
    [draft.source.path, ...parts, ...upstreams, ...items].map((path) => system.realPath(path)),
  );
  const isEligible = (path: string): boolean => {
    if (isSource !== isInventoryName(basename(path)) || taken.has(system.realPath(path)))
      return false;
    const text = readForSearch(system, path);
    return isSource ? recognize(path, text) === 'marked' : isIncludable(text);
  };
  const typedFolder = resolve(folder, target.before.replace(/[^/]*$/, ''));
  const candidates: Candidate[] = [];
  for (const path of yamlFilesAround(system, typedFolder, topOf(system, folder))) {
    if (!isEligible(path)) continue;
    const steps = relative(folder, isSource ? dirname(path) : path).split(sep);
    const label =
      (target.before.startsWith('./') && steps[0] !== '..' ? './' : '') + (steps.join('/') || '.');
    const isPlain =
      target.quote !== undefined ||
      (isPlainText(label.replace(/^(?:\.\.?\/)+/, '')) && /^[\w./-]+$/.test(label));
    const texts = { insert: isPlain ? label : quoted(label), rank: Math.min(steps.length, 9) };
    if (
      candidates.push(candidate(target, isSource ? 'folder' : 'file', label, texts)) ===
      maxCandidates
    )
      break;
  }
  return candidates;
}

/**
 * Returns the search root: the Git work tree, or else the workspace. It always covers the siblings
 * of `folder`.
 */
function topOf(system: System, folder: string): string {
  const root = workTreeOf(system, folder) ?? system.cwd;
  return folder !== root && isWithin(root, folder) ? root : dirname(folder);
}

/** The YAML files under `start`, then those under each parent folder up to `top`. */
function yamlFilesAround(system: System, start: string, top: string): readonly string[] {
  const roots = [start];
  for (let folder = start; folder !== top && isWithin(top, folder); roots.push(folder))
    folder = dirname(folder);
  const { files } = openFiles(system).walk(roots, { followsLinks: true, maxEntries });
  return files.filter((path) => /\.ya?ml$/.test(path));
}

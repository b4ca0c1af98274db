/**
 * Finds the playbooks and the files of tasks and variables that Ansible can parse on the old side, but not on the new
 * one. Such a file has a syntax error, or content of the wrong kind, such as a list in `group_vars`. It stops a run,
 * and so fails `diff --fail-on`.
 */
import { resolve } from 'node:path';
import { findVarsParent } from '../../ansible/files/path-kind.js';
import {
  findLoadFault,
  type Expected,
  type LoadFault,
} from '../../analysis/playbooks/refusals/load-faults.js';
import { loadPlaybook } from '../../analysis/playbooks/refusals/loaded-refusals.js';
import { relativePath } from '../../base/source/relative-path.js';
import type { Both } from '../model/both.js';
import { inHostOrder, type PlaySide, realPathOn } from '../plays/play-side.js';
import { listReachedHosts } from '../plays/side-users.js';
import type { LoadFailure } from '../model/comparison.js';
import type { EditedFile } from '../tasks/reach/edits.js';
import type { Project } from '../../analysis/playbooks/model.js';

/** A file that Ansible parses, with its real path on each side and the hosts that it may reach. */
interface FileToParse extends Pick<EditedFile, 'paths' | 'listHosts'> {
  /** What it must hold: a `map` of variables, any `data` but a plain text, or any valid `yaml`. */
  readonly expected: Expected;
}

export function listUnparsed(
  sides: Both<PlaySide>,
  edited: readonly EditedFile[],
): readonly LoadFailure[] {
  const side = sides.new;
  const project = side.project();
  // First collect the files to check, from three lists. A later entry for the same path replaces an earlier one.
  const byPath = new Map<string, FileToParse>();
  const add = (file: FileToParse): unknown => byPath.set(file.paths.new, file);
  // 1. The invalid playbooks. No play uses a playbook that cannot be read, so `edited` may lack it. `identify` gives
  // the path of a file below the root.
  for (const path of listInvalidPlaybooks(side))
    add({
      expected: 'yaml',
      paths: { old: resolve(sides.old.root, side.identify(path)), new: path },
      listHosts: () => [],
    });
  // 2. The unreadable files of `group_vars` and `host_vars`. `edited` may lack one to which a link leads.
  for (const [path, file] of side.inventory.varsFiles) {
    if (file.unread === undefined || file.isEncrypted) continue;
    const paths = {
      old: resolve(sides.old.root, relativePath(side.root, path)),
      new: realPathOn(side, path),
    };
    add({ expected: 'map', paths, listHosts: () => listReachedHosts(side, side.plays(), [file]) });
  }
  // 3. The edited files.
  for (const file of edited) {
    const path = file.paths.new;
    if (!isParsed(file) || !project.files.admits(path)) continue;
    // Only the files in `group_vars` and `host_vars` must be maps. Another file of variables may be a list that a
    // lookup reads.
    const isOfGroupOrHost = byPath.get(path)?.expected === 'map' || findVarsParent(project, path);
    const expectedOfVariables = isOfGroupOrHost ? 'map' : 'data';
    add({ ...file, expected: file.kind === 'variables' ? expectedOfVariables : 'yaml' });
  }
  // Then report each file that has a fault now, and had none before.
  return [...byPath.values()].flatMap(({ expected, paths, listHosts }) => {
    const fault = findLoadFault(side.files, paths.new, expected);
    if (fault === undefined) return [];
    const failedBefore =
      paths.old !== '' && findLoadFault(sides.old.files, paths.old, expected) !== undefined;
    if (failedBefore || (expected === 'data' && isRefusedWithPlaybook(project, fault))) return [];
    const { span, reason: message } = fault;
    return {
      name: span.source.name,
      span,
      reason: { kind: 'message', message },
      hosts: inHostOrder(side, listHosts()),
    };
  });
}

/** The real paths of the playbooks that are no valid YAML, or no list of plays. */
export function listInvalidPlaybooks(side: PlaySide): readonly string[] {
  return side
    .project()
    .gaps.flatMap(({ kind, span }) =>
      kind === 'invalid' ? realPathOn(side, span.source.path) : [],
    );
}

/** Whether Ansible parses the file as YAML on the new side. It does not parse `content`, such as a template. */
function isParsed({ kind, paths, role }: EditedFile): boolean {
  if (kind === 'content' || kind === 'settings' || paths.new === '') return false;
  // The folders of a role may also hold notes and backups.
  return role === undefined || /\.(?:ya?ml|json)$|[/\\]main$/.test(paths.new);
}

/**
 * Whether Ansible refuses a playbook because this file of variables is no map. The review has another entry for that.
 */
function isRefusedWithPlaybook(project: Project, { kind, span }: LoadFault): boolean {
  return (
    kind === 'no map' &&
    project.playbooks.some((playbook) =>
      loadPlaybook(project, playbook).refusals.some(
        (refusal) => refusal.span.source.path === span.source.path,
      ),
    )
  );
}

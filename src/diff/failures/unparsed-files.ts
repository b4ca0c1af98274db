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

/** A file that Ansible parses, and the kind of content that it must have. */
interface FileToParse extends Pick<EditedFile, 'paths' | 'listHosts'> {
  readonly expected: Expected;
}

export function listUnparsed(
  sides: Both<PlaySide>,
  edited: readonly EditedFile[],
): readonly LoadFailure[] {
  const side = sides.new;
  const project = side.project();
  // The files to check come from three lists. A later entry for the same path replaces an earlier one.
  const byPath = new Map<string, FileToParse>();
  const add = (file: FileToParse): unknown => byPath.set(file.paths.new, file);
  // No play uses a playbook that cannot be read, so it need not be among the edited files.
  for (const path of listInvalidPlaybooks(side))
    add({
      expected: 'yaml',
      paths: { old: resolve(sides.old.root, side.identify(path)), new: path },
      listHosts: () => [],
    });
  // The unreadable files of `group_vars` and `host_vars`. If a link leads to one, the edited files may lack it too.
  for (const [path, file] of side.inventory.varsFiles) {
    if (file.unread === undefined || file.isEncrypted) continue;
    const paths = {
      old: resolve(sides.old.root, relativePath(side.root, path)),
      new: realPathOn(side, path),
    };
    add({ expected: 'map', paths, listHosts: () => listReachedHosts(side, side.plays(), [file]) });
  }
  for (const file of edited) {
    const path = file.paths.new;
    if (!isParsed(file) || !project.files.admits(path)) continue;
    // The files of groups and hosts must be a `map`. Other files of variables may hold any `data` but a plain text, and
    // the remaining files any valid `yaml`.
    const isOfGroupOrHost = byPath.get(path)?.expected === 'map' || findVarsParent(project, path);
    const ofVariables = isOfGroupOrHost ? 'map' : 'data';
    add({ ...file, expected: file.kind === 'variables' ? ofVariables : 'yaml' });
  }
  return [...byPath.values()].flatMap(({ expected, paths, listHosts }) => {
    const fault = findLoadFault(side.files, paths.new, expected);
    if (fault === undefined) return [];
    const isOld =
      paths.old !== '' && findLoadFault(sides.old.files, paths.old, expected) !== undefined;
    if (isOld || (expected === 'data' && isRefusedWithPlaybook(project, fault))) return [];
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

/**
 * Finds the variables that a change leaves undefined: a play reads them, nothing visible sets them, and that is new. An
 * example is a template that now reads `db_prot`, where the project sets `db_port`.
 *
 * This is a search of the text, and needs no hosts. A vault, a missing role or the inventory may set a name unseen, so
 * a name is reported only with one of these signs of a mistake:
 *
 * - It has lost its last definition.
 * - It is a *slip*, that is, a likely misspelling of a known name.
 * - Nothing suggests an unseen source: it looks like no secret and like no variable of a missing role, and the
 *   variables of the inventory and of the play are in Git.
 *
 * A name that starts with `ansible_` may also be a fact. It must be a slip, or share its prefix with names that the
 * project sets, such as `ansible_nas_*`.
 */
import { isGiven, isModuleFact } from '../../analysis/search/given-names.js';
import { textAfter, textBefore } from '../../analysis/search/mentions.js';
import { isDoubtfulAnsibleName, isOfProjectFamily } from '../../analysis/names/ansible-names.js';
import { openMeantNames } from '../../analysis/names/meant-names.js';
import { findReads, type NameRead } from '../../analysis/names/reads.js';
import { isEvaluated } from '../../analysis/names/scope.js';
import { listSetters, listUnsetReads } from '../../analysis/names/setters.js';
import { listReaching } from '../../analysis/traces/reached-files.js';
import { classifyPath } from '../../ansible/files/path-kind.js';
import { isEncrypted } from '../../analysis/playbooks/project-files.js';
import { classifyName } from '../../base/secrecy/secret-names.js';
import type { Span } from '../../base/source/source.js';
import type { Both } from '../model/both.js';
import type { GateWarning } from '../model/gate-warning.js';
import type { ChangedFile } from '../plays/changed-files.js';
import type { PlaySide } from '../plays/play-side.js';
import { toNameScope } from '../plays/side-users.js';
import { listAffectedNames } from './affected-names.js';
import { isIntended, listUnseenOnSide, toNameWarning } from './name-warning.js';
import { namesOf } from '../model/lists.js';

interface UnsetName {
  readonly name: string;
  readonly read: Span;
  /** True if the old side had a definition for it. */
  readonly isLost: boolean;
}

export function listUndefinedNames(
  sides: Both<PlaySide>,
  edited: readonly ChangedFile[],
): readonly GateWarning[] {
  const scope = toNameScope(sides.new);
  const editedPaths = new Set(edited.map((file) => file.new));
  const unset = [...listAffectedNames(sides, edited)].flatMap(
    (name) => findNewlyUnset(sides, name, editedPaths) ?? [],
  );
  if (unset.length === 0) return [];
  const findMeant = openMeantNames(scope, namesOf(unset));
  return unset.flatMap(({ name, read, isLost }): GateWarning | [] => {
    // The sources that may set the name, but cannot be read.
    const unseenSources = listUnseenOnSide(sides.new, name, read);
    const mayBeInVault = unseenSources.some(
      ({ kind }) => kind === 'vault' || kind === 'secret store',
    );
    // `meant` is the known name of which this one may be a misspelling.
    const meant = findMeant(name);
    // A known name with one more word, such as `db_host_name` for `db_host`, is no sign of a slip if the name was
    // defined before, or may be in a vault.
    const mayBeDeliberate = meant?.difference === 'last word' && (isLost || mayBeInVault);
    const isSlip = meant !== undefined && !mayBeDeliberate;
    // `isGiven` is true for the names that Ansible may provide, which include every `ansible_*`.
    if (!isSlip && isGiven(name) && !isOfProjectFamily(scope, name)) return [];
    // An unseen source `isLikely` if something suggests that it sets this very name.
    if (!isSlip && !isLost && unseenSources.some(({ isLikely }) => isLikely)) return [];
    // The `false` says that the warning is not limited to some hosts.
    return {
      ...toNameWarning(name, read, unseenSources, false),
      suggestion: isSlip ? meant.name : undefined,
    };
  });
}

/**
 * Finds a place at which the new side reads the name without a definition, preferably in an edited file. Undefined if
 * there is none, or if the old side had such a read too.
 */
function findNewlyUnset(
  sides: Both<PlaySide>,
  name: string,
  editedPaths: ReadonlySet<string>,
): UnsetName | undefined {
  // Ansible or a module provides the name. An `ansible_*` name that is none of the well-known ones stays in doubt.
  if ((isGiven(name) && !isDoubtfulAnsibleName(name)) || isModuleFact(name)) return undefined;
  const side = sides.new;
  const scope = toNameScope(side);
  const oldScope = toNameScope(sides.old);
  // An `optional` read, as in `port | default(80)`, needs no definition.
  const reads = listUnsetReads(scope, name).filter(({ guard }) => guard.kind !== 'optional');
  // The inventory also sets names through `compose`, a host source or a service, which no search of the text finds.
  if (reads.length === 0 || side.side.resolved.names.includes(name)) return undefined;
  if (listUnsetReads(oldScope, name).length > 0) return undefined;
  const isInEdited = ({ span }: NameRead): boolean => editedPaths.has(span.source.path);
  const read = [...reads.filter(isInEdited), ...reads].find(({ span }) =>
    isReportable(side, span),
  )?.span;
  // The lack may be on purpose, as when the project checks for the name or documents that the user must set it.
  if (read === undefined || isIntended(sides, name, read)) return undefined;
  // If the old side read the name, it had a definition, since it had no read without one.
  const isLost =
    listSetters(oldScope, name).length > listSetters(scope, name).length ||
    wasRead(sides, name, read);
  return { name, read, isLost };
}

/** Whether the same file read the name on the old side, where a play reached it. */
function wasRead({ old, new: current }: Both<PlaySide>, name: string, read: Span): boolean {
  const file = current.identify(read.source.path);
  const scope = toNameScope(old);
  return findReads(scope.project, name, scope.sources).some(
    ({ through, span: { source } }) =>
      through === 'name' && old.identify(source.path) === file && isEvaluated(scope, source.path),
  );
}

/** False if the read is probably never evaluated, or if its name may be a part of a secret. */
function isReportable(side: PlaySide, read: Span): boolean {
  const project = side.project();
  const { path } = read.source;
  if (isEncrypted(project.files, path) || isInsideSecret(read)) return false;
  // A role may have templates that no task names, and files of tasks that nothing includes.
  const { role, kind } = classifyPath(project, path);
  const mayBeUnused = role !== undefined && (kind === 'templates' || kind === 'tasks');
  return !mayBeUnused || listReaching(project, path).length > 0;
}

/**
 * Whether a read is part of the value of a key such as `password`. In `password: x7{{kq}}2`, the braces are in the
 * password by chance, and `kq` must not be printed. In `password: "{{ kq }}"`, they are the whole value, and so a real
 * read.
 */
function isInsideSecret(read: Span): boolean {
  // In the example, `key` is `password`, and `lead` is `x7`.
  const [, key = '', lead = ''] =
    /(\w+)["']? *[:=] *["']?(\S*?)\{[{%].*$/.exec(textBefore(read)) ?? [];
  const isWholeValue = lead === '' && /^.*\}\}["']?(?:\s|$)/.test(textAfter(read));
  return classifyName(key) !== undefined && !isWholeValue;
}

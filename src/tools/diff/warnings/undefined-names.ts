/**
 * Finds the names that a change leaves undefined: a play reads them, nothing visible sets them, and that is new.
 * It needs no hosts. A vault, a missing role or the inventory may set a name unseen, so it takes a sign of a mistake:
 *
 * - the name has lost its last definition, or
 * - it is one slip from a known name, or
 * - nothing suggests such a source: it looks like no secret and like no variable of a missing role, and
 *   the variables of the inventory and of the play are in Git.
 */
import { isPlay } from '../../../ansible/analysis/file-users.js';
import { isGiven, isModuleFact } from '../../../ansible/analysis/given-names.js';
import { textAfter, textBefore } from '../../../ansible/analysis/guards.js';
import { indexNames } from '../../../ansible/analysis/name-index.js';
import { isMistyped, openNearNames, passesOn } from '../../../ansible/analysis/names/near-names.js';
import { isEvaluated, listUsers } from '../../../ansible/analysis/names/scope.js';
import { listSetters, listUnsetReads } from '../../../ansible/analysis/names/setters.js';
import {
  listUnseenSetters,
  type UnseenSetter,
} from '../../../ansible/analysis/names/unseen-setters.js';
import { findComputedSetting } from '../../../ansible/analysis/plays/computed-setters.js';
import { listReaching } from '../../../ansible/analysis/plays/reached-files.js';
import { findWrittenUses } from '../../../ansible/analysis/uses.js';
import { classifyPath } from '../../../ansible/files/path-kind.js';
import { isEncrypted } from '../../../ansible/playbooks/project-files.js';
import { magicVariables } from '../../../ansible/templates/magic-variables.js';
import { classifyName } from '../../../base/secrecy/secret-names.js';
import type { Span } from '../../../base/source/source.js';
import type { Both } from '../both.js';
import type { GateWarning } from '../gate-warning.js';
import type { ChangedFile } from '../plays/changed-files.js';
import type { PlaySide } from '../plays/play-side.js';
import { toNameScope } from '../plays/side-users.js';
import { listAffectedNames } from './affected-names.js';
import { mayHideNames } from './hidden-moves.js';
import { isIntended } from './intended-names.js';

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
  if (mayHideNames(sides, edited)) return [];
  const side = sides.new;
  const editedPaths = new Set(edited.map((file) => file.new));
  const unset = [...listAffectedNames(sides, edited)].flatMap(
    (name) => findNewlyUnset(sides, name, editedPaths) ?? [],
  );
  if (unset.length === 0) return [];
  const findMeant = openSlips(
    side,
    unset.map(({ name }) => name),
  );
  return unset.flatMap(({ name, read, isLost }): GateWarning | [] => {
    const suggestion = findMeant(name);
    const isInventoryRead =
      side.inventory.unknownHosts === undefined && side.inventory.unreadSources.length === 0;
    const unseen = listUnseenSetters(toNameScope(side.plays()), { name, read, isInventoryRead });
    if (!isLost && suggestion === undefined && unseen.some(({ isLikely }) => isLikely)) return [];
    const remark = describeUnseenSetters(unseen);
    return { code: 'lint/left-undefined', span: read, subject: name, suggestion, remark };
  });
}

/** The cheap questions come first. A read in an edited file is preferred. */
function findNewlyUnset(
  sides: Both<PlaySide>,
  name: string,
  editedPaths: ReadonlySet<string>,
): UnsetName | undefined {
  if (isGiven(name) || isModuleFact(name)) return undefined;
  const side = sides.new;
  const scope = toNameScope(side.plays());
  const reads = listUnsetReads(scope, name);
  if (reads.length === 0 || listUnsetReads(toNameScope(sides.old.plays()), name).length > 0)
    return undefined;
  const former = listSetters(toNameScope(sides.old.plays()), name);
  const formerHomes = new Set(former.map(({ span }) => sides.old.identify(span.source.path)));
  if (isIntended(side, name, formerHomes) || isSetByInventory(side, name)) return undefined;
  const isInEdited = ({ source }: Span): boolean => editedPaths.has(source.path);
  const read = [...reads.filter(isInEdited), ...reads].find((span) => isReportable(side, span));
  if (read === undefined) return undefined;
  const plays = listUsers(scope, read).filter(isPlay);
  if (findComputedSetting(side.plays(), plays, name) !== 'no') return undefined;
  const isLost = former.length > listSetters(scope, name).length || wasRead(sides, name, read);
  return { name, read, isLost };
}

/** Whether the same file read the name on the old side, where a play reached it. */
function wasRead({ old, new: current }: Both<PlaySide>, name: string, read: Span): boolean {
  const file = current.identify(read.source.path);
  return findWrittenUses(old.plays().project, name, old.inventory.sourceFiles).some(
    ({ how, span: { source } }) =>
      how === 'name' &&
      old.identify(source.path) === file &&
      isEvaluated(toNameScope(old.plays()), source.path),
  );
}

/** Also by `compose`, a host source or a service, which no search of the text finds. */
function isSetByInventory({ side }: PlaySide, name: string): boolean {
  return side.resolved.names.includes(name);
}

/** False if the read is probably never evaluated, or if its name may be a part of a secret. */
function isReportable(side: PlaySide, read: Span): boolean {
  const { project } = side.plays();
  const { path, text } = read.source;
  if (isEncrypted(project.files, path) || isInsideSecret(read)) return false;
  const hasOtherDelimiters = /^#jinja2:.*(?:variable|block)_start/.test(text);
  const isFallback = /\|\s*d(?:efault)?\(\s*$/.test(textBefore(read));
  if (hasOtherDelimiters || isFallback) return false;
  // A role may have templates that no task names, and files of tasks that nothing includes.
  const { role, kind } = classifyPath(project, path);
  const mayBeUnused = role !== undefined && (kind === 'templates' || kind === 'tasks');
  return !mayBeUnused || listReaching(project, path).length > 0;
}

/** A password such as `x7{{kq}}2` has its braces by chance. */
function isInsideSecret(read: Span): boolean {
  const [, key = '', lead = ''] =
    /(\w+)["']? *[:=] *["']?(\S*?)\{[{%].*$/.exec(textBefore(read)) ?? [];
  const isWholeValue = lead === '' && /^.*\}\}["']?(?:\s|$)/.test(textAfter(read));
  return classifyName(key) !== undefined && !isWholeValue;
}

const setterWords: Readonly<Record<UnseenSetter['kind'], string | undefined>> = {
  vault: 'a vault',
  'missing role': 'a missing role',
  'missing file': 'a file that was not found',
  'unknown inventory': 'the unknown inventory',
  'secret store': undefined,
};

/** Such as "A vault or `-e` may still set it." */
function describeUnseenSetters(unseen: readonly UnseenSetter[]): string {
  const setters = unseen.flatMap(({ kind }) => setterWords[kind] ?? []).join(', ');
  if (setters === '') return 'Only `-e` may still set it.';
  return `${setters.charAt(0).toUpperCase()}${setters.slice(1)} or \`-e\` may still set it.`;
}

/** Returns a function that gives the known name which differs from one of `names` by one edit, or by case. */
function openSlips(side: PlaySide, names: readonly string[]): (name: string) => string | undefined {
  const scope = toNameScope(side.plays());
  const words = new Set([...indexNames(scope.project).listWords(), ...magicVariables.keys()]);
  const listNear = openNearNames(names, words);
  return (name) => {
    const isKnown = (other: string): boolean => {
      const setters = listSetters(scope, other);
      return (
        magicVariables.has(other) ||
        (setters.length > 0 && !setters.some((setter) => passesOn(setter, name)))
      );
    };
    return listNear(name).find((near) => isMistyped(name, near) && isKnown(near.name))?.name;
  };
}

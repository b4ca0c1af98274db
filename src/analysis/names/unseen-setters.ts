/**
 * Finds what may set a variable although no definition of it is visible: an encrypted file, a missing role or file, an
 * unread inventory, or `-e`. If the role `acme.ntp` is not installed, for example, it is likely to set `ntp_servers`.
 * `lint` and `diff` ask this before they call a variable undefined, and each decides which answers keep it quiet.
 *
 * A `NameScope` is the project together with the files of one inventory.
 */
import { oncePerObject } from '../../base/data/memo.js';
import { classifySpelledName } from '../../base/secrecy/secret-names.js';
import { isVaultText } from '../../base/secrecy/vault-text.js';
import type { Span } from '../../base/source/source.js';
import type { VarsKind } from '../../inventory/resolve/layer.js';
import { listPlaybooks } from '../file-users/loaded-places.js';
import { findKind } from '../../ansible/files/file-kind.js';
import { listRoles, listLoadedVarsFiles, hasVariablesName } from '../playbooks/all-files.js';
import { listNamedFiles, type FileReference } from '../playbooks/loaded-files.js';
import type { Project } from '../playbooks/model.js';
import { isEncrypted } from '../playbooks/project-files.js';
import { isRequirements } from '../playbooks/requirements.js';
import { findExtraValue } from '../../ansible/vars-files/extra-vars.js';
import { findDefinitions } from '../search/definitions.js';
import { isPlay } from '../file-users/file-users.js';
import { listMentions, isAssigned, textBefore } from '../search/mentions.js';
import { listMissing } from '../search/project-gaps.js';
import { isEvaluated, isInUse, isTemplate, listUsers, type NameScope } from './scope.js';

export interface UnseenSetter {
  /** A `secret store` is any place outside Git, for a name that looks like a secret. */
  readonly kind: 'vault' | 'missing role' | 'missing file' | 'unknown inventory' | 'secret store';
  /** True if something points to this name, so that it is probably set there. */
  readonly isLikely: boolean;
}

interface UnseenQuestion {
  readonly name: string;
  /** The place that reads the variable. */
  readonly read: Span;
  /** False if the hosts are unknown, or a source of the inventory was not read. */
  readonly isInventoryRead: boolean;
}

/**
 * Lists what may set a name unseen, each kind at most once. `-e` is not listed, since it may set any name. `isPassed`
 * says whether the project passes a certain name with `-e`.
 */
export function listUnseenSetters(
  scope: NameScope,
  { name, read, isInventoryRead }: UnseenQuestion,
): readonly UnseenSetter[] {
  const { project } = scope;
  // A gap is a role or file that could not be read, and its kind says why.
  const gapKinds = new Set(
    findDefinitions(project, name, scope.sources)
      .gaps.filter(({ span }) => isInUse(scope, span.source.path))
      .map(({ kind }) => kind),
  );
  const isNamedLikeSecret = classifySpelledName(name) !== undefined || name.includes('vault');
  const isNamedLikeMissingRole = listWordsOfMissingRoles(project).has(prefixOf(name));
  // An absent variables file is usually kept out of Git, so no commit shows a new name in it.
  const loadsAbsentFile = isLoadedAt(scope, read, listAbsentVariables(project));
  const setters: UnseenSetter[] = [];
  const add = (kind: UnseenSetter['kind'], isLikely: boolean): number =>
    setters.push({ kind, isLikely });
  if (gapKinds.has('encrypted')) add('vault', isNamedLikeSecret);
  if (gapKinds.has('missing-role') || isNamedLikeMissingRole)
    add('missing role', isNamedLikeMissingRole);
  if (gapKinds.has('missing-file') || gapKinds.has('templated') || loadsAbsentFile)
    add('missing file', loadsAbsentFile);
  if (!isInventoryRead) add('unknown inventory', !hasVarsFiles(project));
  if (isNamedLikeSecret) add('secret store', true);
  return setters;
}

/** Whether a project has files in `group_vars` or `host_vars`. Without any, its users bring their own variables. */
const hasVarsFiles = oncePerObject((project: Project): boolean =>
  listLoadedVarsFiles(project).some(hasVariablesName),
);

/** The entries of `vars_files` and `include_vars` that lead to no file of the project, under any of their names. */
const listAbsentVariables = oncePerObject((project: Project): readonly FileReference[] => {
  const references = listNamedFiles(project);
  // The alternative names of one entry, as with `first_found`, share its span.
  const spansWithFile = new Set(
    references.flatMap(({ paths, span }) =>
      paths.some((path) => project.files.admits(path)) ? span : [],
    ),
  );
  return references.filter(({ span }) => !spansWithFile.has(span));
});

/**
 * Whether `include_vars` loads a missing or encrypted file, in a playbook that reaches a place. The values of that file
 * would beat most others.
 */
export function includesUnreadFile(scope: NameScope, place: Span): boolean {
  const { project } = scope;
  const absent = new Set(listAbsentVariables(project).map(({ span }) => span));
  const isLocked = (path: string): boolean =>
    project.files.parseIf(path, isVaultText).gap?.kind === 'encrypted';
  // The loaded values last beyond the play, so each include counts for all plays of its playbooks.
  const includes = listNamedFiles(project)
    .filter(
      ({ how, span, paths }) =>
        how === 'include_vars' && (absent.has(span) || paths.some(isLocked)),
    )
    .map(({ plays }) => ({
      plays: plays
        .flatMap((play) => listPlaybooks(project, play))
        .flatMap((playbook) => playbook.plays),
    }));
  return isLoadedAt(scope, place, includes);
}

/** Whether a play that evaluates a read loads one of the `files`. Any play may evaluate a read in the inventory. */
function isLoadedAt(
  scope: NameScope,
  read: Span,
  files: readonly Pick<FileReference, 'plays'>[],
): boolean {
  if (files.length === 0) return false;
  // What uses the file that has the read: plays, or hosts and groups of the inventory.
  const users = new Set(listUsers(scope, read));
  const isOfInventory = ![...users].every(isPlay);
  return isOfInventory || files.some(({ plays }) => plays.some((play) => users.has(play)));
}

/** The names of the roles and files that plays ask for, and that the project lacks. */
export function listAbsentParts(project: Project): ReadonlySet<string> {
  return new Set([
    ...listMissing(project).map(({ name }) => name),
    ...listAbsentVariables(project).map(({ text }) => text),
  ]);
}

const listWordsOfMissingRoles = oncePerObject(
  (project: Project): ReadonlySet<string> =>
    new Set(
      listRoles(project).missing.flatMap((role) => role.toLowerCase().match(/[a-z\d]+/g) ?? []),
    ),
);

/** A shorter word may be the start of another word by chance. */
const minRelatedLength = 4;

/**
 * Whether the first word of a variable is like a word in the name of a missing role. It is the same word in
 * `ntp_servers` and `acme.ansible-role-ntp`, and a related one in `rabbitmq_port` and `rabbitmqserver`.
 */
export function isOfMissingRole(project: Project, name: string): boolean {
  const prefix = prefixOf(name);
  const isRelated = (word: string): boolean =>
    Math.min(word.length, prefix.length) >= minRelatedLength &&
    (word.startsWith(prefix) || prefix.startsWith(word));
  return [...listWordsOfMissingRoles(project)].some((word) => word === prefix || isRelated(word));
}

/** The first word of a name, such as `ntp` for `_NTP_servers`. */
function prefixOf(name: string): string {
  return name.toLowerCase().split('_').find(Boolean) ?? '';
}

/** Matches from `-e` or `extra-vars` to the end of a text, in one line or in lines that end with a backslash. */
const afterFlag = /(?:(?<![\w-])-e|extra[-_]vars)(?:.|\\\r?\n)*$/;
/** How many characters before a name are searched for `-e`. */
const maxCommandLength = 300;

/**
 * Whether this command got the variable with `-e`, or a script or document of the project passes it that way, as in
 * `-e "stage=test release=$1"`.
 */
export function isPassed(project: Project, name: string): boolean {
  if (findExtraValue(project.files.all, name) !== undefined) return true;
  return listMentions(project, name).some(
    (span) => isAssigned(span) && afterFlag.test(textBefore(span, maxCommandLength)),
  );
}

/** Matches the path of an inventory plugin or a vars plugin. */
const inventoryCode = /[/\\](?:(?:inventory|vars)_plugins|plugins[/\\](?:inventory|vars))[/\\]/;

/**
 * Whether a change of this file or submodule may set any name unseen. That is so if its variables cannot be read, or if
 * it decides which code runs, as `requirements.yml` does.
 */
export function hidesSetters(scope: NameScope, path: string): boolean {
  const { files, root } = scope.project;
  const source = files.readIf(path);
  return (
    // Git shows a submodule as a changed folder.
    files.isFolder(path) ||
    isEncrypted(files, path) ||
    (source === undefined && files.parseIf(path).gap?.kind === 'encrypted') ||
    isBroken(scope, path) ||
    isRequirements(files, root, path) ||
    inventoryCode.test(path) ||
    (source !== undefined && findKind(source) === 'dynamic')
  );
}

/** Whether a play loads a file of YAML that cannot be parsed. */
function isBroken(scope: NameScope, path: string): boolean {
  const { project } = scope;
  if (!/\.ya?ml$/.test(path) || isTemplate(project, path) || !isEvaluated(scope, path))
    return false;
  return project.files.parseIf(path).gap?.kind === 'invalid';
}

/** A source of the inventory that was not read. */
export interface UnreadSource {
  /** The name of the source in messages, such as "`aws_ec2.yml`". */
  readonly label: string;
  /** Whether it may provide this host or group, or add hosts to the group. */
  mayProvide(kind: VarsKind, name: string): boolean;
  /** Whether it may set this variable itself. */
  mayName(variable: string): boolean;
  /** False if it puts no group into another. */
  readonly mayNest: boolean;
  /** False if it only adds hosts. */
  readonly mayChangeKnownHosts: boolean;
}

/**
 * Reports the files in `group_vars` and `host_vars` that nothing reads. There are two cases:
 *
 * - The file has no *owner*: there is no group or host of its name, as for `group_vars/wbe.yml`.
 * - Ansible skips the file of an existing owner, such as `group_vars/web.ini`.
 *
 * A file without an owner gets only a hint if the owner may yet exist: if a task creates names that cannot be read, if
 * a dynamic inventory shares the folder, or if a file of Vagrant, Packer, Terraform or Molecule, or a comparison with
 * `inventory_hostname`, mentions the name. A skipped file gets only a hint if a vars plugin may read it.
 * Loads late: only `lint`, `doctor` and `import` need it.
 */
import { basename, extname, join, dirname } from 'node:path';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { didYouMean, findMisspelled } from '../../base/text/suggest.js';
import { fileStart } from '../../ansible/ask/log-diagnostics.js';
import { lineOf } from '../playbooks/model.js';
import type { VarsFolder } from '../../inventory/vars-files/vars-folder.js';
import type { VarsUse } from './vars-use.js';
import { isNotForAnsible } from './project-text.js';
import { controllerNames } from '../../base/text/ansible-names.js';
import { isVaultText } from '../../base/secrecy/vault-text.js';

/** The groups and the hosts of the inventory. */
interface OwnerNames {
  readonly group_vars: ReadonlySet<string>;
  readonly host_vars: ReadonlySet<string>;
  /** Names a source of the inventory that was not read, and may provide this group or host. */
  readonly findUnread?: (kind: VarsFolder['kind'], name: string) => string | undefined;
  /** True for a typed inventory. A file beside it may be the only home of its values, so no advice removes it. */
  readonly isTyped?: boolean;
}

interface UnusedFile extends Diagnostic {
  /** The group or host that the file is for, if the inventory lacks it. */
  readonly owner?: string;
}

interface UnusedSearch {
  readonly owners: OwnerNames;
  readonly use: VarsUse;
  readonly folder: VarsFolder;
}

/** The ending of a file that SOPS has encrypted, as in `web.sops.yml`. */
const sopsEnding = /\.sops\.(?:ya?ml|json)$/;
/** Endings that people give to variables files, and that are not part of a host's name. */
const wrongEnding = /(?:\.(?:ya?ml|json|ini|toml|cfg|conf|vars|vault|enc|j2))+$/i;

export function findUnusedVarsFiles(
  use: VarsUse,
  folders: readonly VarsFolder[],
  owners: OwnerNames,
): readonly UnusedFile[] {
  return folders.flatMap((folder) =>
    folder.entries.flatMap((entry) => checkEntry({ owners, use, folder }, entry)),
  );
}

/** Checks one file or folder directly in `group_vars` or `host_vars`. */
function checkEntry(search: UnusedSearch, entry: string): readonly UnusedFile[] {
  const { use, folder, owners } = search;
  const { files } = use.project;
  const path = join(folder.path, entry);
  const paths = files.isFolder(path) ? files.listFiles(path) : [path];
  const withoutEndings = entry.replace(sopsEnding, '').replace(wrongEnding, '');
  // For a group, any further extension is dropped too. For a host it may be part of the name, as in `db.example.org`.
  const stem =
    folder.kind === 'group_vars' ? withoutEndings.replace(/\.[^.]*$/, '') : withoutEndings;
  // The groups or hosts that the entry may be meant for. Ansible takes it for one of the `exactNames`, since
  // `findOwner` drops an extension that Ansible reads. For `group_vars/web.prod.ini`, it drops nothing,
  // `withoutEndings` is `web.prod`, and `stem` is `web`.
  const exactNames = [entry, folder.findOwner(entry)];
  const existingOwners = [...exactNames, withoutEndings, stem].filter(
    (name) =>
      owners[folder.kind].has(name) || (folder.kind === 'host_vars' && controllerNames.has(name)),
  );
  const [owner] = existingOwners;
  if (owner === undefined) return checkOwnerless(search, entry, paths);
  const loadedFiles = new Set(existingOwners.flatMap((name) => folder.findFiles(name)));
  // Of `web/` and `web.yml`, Ansible reads only one, which `findEntry` gives.
  const readEntry = exactNames.includes(owner) ? folder.findEntry(owner) : undefined;
  const rival = readEntry === entry ? undefined : readEntry;
  return paths
    .filter((file) => !loadedFiles.has(file) && !isNotForAnsible(file))
    .flatMap((file) => checkSkipped(search, file, rival));
}

/**
 * Checks an entry whose group or host does not exist. `paths` are its files. Nothing is reported if it is certainly in
 * use: through a *reader*, which loads a file by its path, or a *provider*, which is a task that creates the owner or
 * another inventory that has it. If the entry only may be in use, the finding is a hint that ends in "unless …".
 */
function checkOwnerless(
  { use, folder, owners }: UnusedSearch,
  entry: string,
  paths: readonly string[],
): readonly UnusedFile[] {
  const name = folder.findOwner(entry.replace(sopsEnding, ''));
  const meantOwner =
    findMisspelled(name, owners[folder.kind]) ??
    findMisspelled(name, use.listCreatedNames(folder.kind));
  const isForAnsible = (path: string): boolean =>
    !isNotForAnsible(path) &&
    (hasVarsExtension(folder, basename(path)) ||
      use.project.files.readIf(path, (text) => holdsVariables(text, true)) !== undefined);
  if (paths.length === 0) return [];

  // A README, a sample or a file without variables is reported only if its name looks like a misspelled owner.
  if (meantOwner === undefined && (isNotForAnsible(entry) || !paths.some(isForAnsible))) return [];
  const readers = paths.flatMap((path) => use.findReader(path) ?? []);
  const providers = [use.findCreator(folder.kind, name), use.findInOthers(folder.path, name)];
  if ([...readers, ...providers].some((user) => user?.isCertain)) return [];
  const [reader] = readers;
  // Even an uncertain reader, such as a path with a template, excuses a name that is not misspelled.
  if (reader !== undefined && meantOwner === undefined) return [];

  // The entry is reported. What is left is to decide whether the finding is only a hint.
  // A misspelled name is a mistake even if a provider may exist. So is a name that exists as the other kind, such as a
  // host in `group_vars`. Only an unread source or a reader can then lower the finding to a hint.
  const isMistake =
    meantOwner !== undefined || owners.group_vars.has(name) || owners.host_vars.has(name);
  // Says how the entry may be in use after all, in words that follow "unless".
  const findPossibleUse = (): string | undefined => {
    const unread = owners.findUnread?.(folder.kind, name);
    if (unread !== undefined) return `${unread} provides it`;
    // `findExpectation` finds the mentions of the name that the header lists, such as one in a Vagrantfile.
    if (!isMistake) return (providers.find(Boolean) ?? use.findExpectation(name))?.reason;
    // A reader without a `span` is a link, and no line of a file.
    return reader && (reader.span ? `${lineOf(reader.span)} loads it` : 'a link leads to it');
  };
  const possibleUse = findPossibleUse();

  const span = fileStart(use.project.files.system, join(folder.path, entry));
  const kind = folder.kind === 'group_vars' ? 'group' : 'host';
  const message =
    possibleUse === undefined
      ? `\`${span.source.name}\` is unused: there is no ${kind} \`${name}\`, so no host gets its values`
      : `\`${span.source.name}\` may be unused: there is no ${kind} \`${name}\`, unless ${possibleUse}`;
  const help = adviseOwner(name, kind, meantOwner, owners);
  // `forGate` has the wording for output that must name no host.
  const forGate = {
    cause: `No host gets the values of this file, because no ${kind} has its name.`,
  };
  const finding = {
    ...diagnostic('import/unused-vars-file', span, message, { help, forGate }),
    owner: name,
  };
  return [possibleUse === undefined ? finding : { ...finding, severity: 'hint' }];
}

function adviseOwner(
  name: string,
  kind: 'group' | 'host',
  meantOwner: string | undefined,
  owners: OwnerNames,
): string {
  const otherKind = kind === 'group' ? 'host' : 'group';
  if (owners[`${otherKind}_vars`].has(name))
    return `\`${name}\` is a ${otherKind}, whose variables belong in \`${otherKind}_vars\``;
  if (meantOwner !== undefined) return didYouMean(meantOwner);
  return owners.isTyped === true
    ? `add the ${kind}, or rename the file`
    : `add the ${kind}, rename the file, or remove it`;
}

/** Checks a file of an existing group or host that Ansible does not read. `rival` is read in its place. */
function checkSkipped(
  { use, folder }: UnusedSearch,
  path: string,
  rival: string | undefined,
): readonly UnusedFile[] {
  const { files } = use.project;
  // A file of SOPS is meant for a vars plugin, and a file without variables loses nothing by being skipped.
  if (
    sopsEnding.test(path) ||
    files.readIf(path, (text) => holdsVariables(text, wrongEnding.test(path))) === undefined
  )
    return [];
  // A play may load the file by its path, or a link may lead to it.
  if (use.findReader(path) !== undefined) return [];
  const span = fileStart(files.system, path);
  const {
    reason,
    help,
    anonymousReason = reason,
  } = rival === undefined
    ? explainName(path, folder)
    : explainRival(files.system, join(folder.path, rival));
  const message = `Ansible skips \`${span.source.name}\`, so no host gets its values: ${reason}`;
  const forGate = { cause: `Ansible skips this file, because ${anonymousReason}.` };
  const finding = diagnostic('import/unused-vars-file', span, message, { help, forGate });
  if (!use.hasVarsPlugins() || rival !== undefined) return [finding];
  return [{ ...finding, severity: 'hint', message: `unless a vars plugin reads it, ${message}` }];
}

/** Whether a name ends in an extension that Ansible reads, such as `.yml`. */
function hasVarsExtension(folder: VarsFolder, name: string): boolean {
  return folder.findOwner(name) !== name;
}

/** Why Ansible skips a file. */
interface Skip {
  readonly reason: string;
  /** The reason without the name of the host or group, if `reason` has that. */
  readonly anonymousReason?: string;
  readonly help: string;
}

function explainRival(system: System, rival: string): Skip {
  const name = displayName(system, rival);
  const kind = system.kindOf(rival) === 'folder' ? 'the folder' : 'another file';
  return {
    reason: `it reads \`${name}\` in its place`,
    anonymousReason: `it reads ${kind} of the same name in its place`,
    help: `move the values to \`${name}\``,
  };
}

/** Why Ansible skips a file such as `web.prod.yml`, `web/old.d/main.yml` or `web.ini`. */
function explainName(path: string, folder: VarsFolder): Skip {
  const name = basename(path);
  const [owner = ''] = name.split('.');
  if (dirname(path) === folder.path && hasVarsExtension(folder, name))
    return {
      reason: `there is no group or host \`${folder.findOwner(name)}\``,
      anonymousReason: 'no group or host has its whole name',
      help: `move all files of \`${owner}\` into a folder \`${basename(folder.path)}/${owner}/\``,
    };
  return extname(name) === '' || hasVarsExtension(folder, name)
    ? { reason: 'the name of a folder above it has a dot', help: 'rename that folder' }
    : {
        reason: `it does not read \`${extname(name)}\` files`,
        help: 'write it as YAML, with the extension `.yml`',
      };
}

/**
 * Whether the first line with content looks like variables, and not like the keys, certificates and templates that are
 * kept in these folders too. `port: 80` and the start of a JSON object always count. A vault, `port=80` and
 * `[web:vars]` count only with `isNamedLikeVariables`.
 */
function holdsVariables(text: string, isNamedLikeVariables: boolean): boolean {
  const first = /^(?!---|#)\S.*/m.exec(text)?.[0] ?? '';
  return (
    /^\{\s*(?:"|$)|^\w+:(?:\s|$)/.test(first) ||
    (isNamedLikeVariables && (isVaultText(first) || /^\w+\s*=|^\[[\w-]+:vars\]/.test(first)))
  );
}

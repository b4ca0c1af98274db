/**
 * Finds and reads the files that a task needs while its templates are evaluated: those of `{% include %}`, and of
 * lookups such as `lookup('file', 'keys/a.pub')` and `fileglob`. It reads nothing outside the project, nothing of Git's
 * own, and nothing that Git ignores, where a vault password often lies.
 *
 * Each read also reports its *inputs*: what the result depends on, such as the name and text of a file. Where a result
 * is not known, `diff` compares its inputs in two revisions instead.
 *
 * A *step* is a task at one place of a run.
 */
import { basename, dirname, join, relative, sep } from 'node:path';
import { memo, oncePerObject } from '../../base/data/memo.js';
import { byCodePoint } from '../../base/data/order.js';
import { readBytes } from '../../base/platform/read-bytes.js';
import { isVaultText } from '../../base/secrecy/vault-text.js';
import { byteOrderMark } from '../../base/source/decode.js';
import { relativePath } from '../../base/source/relative-path.js';
import { pathAndParents } from '../../base/source/path-and-parents.js';
import { nowhere } from '../../base/source/source.js';
import { dictOf, stopAt, type Raw, type Unknown } from '../../formats/jinja/expressions.js';
import {
  anything,
  decisive,
  type Finder,
  type Inputs,
} from '../../formats/jinja/template-files.js';
import { createIgnoreTest } from '../../ansible/files/ignored-paths.js';
import { matchHosts } from '../../ansible/output/host-pattern.js';
import { splitPattern } from '../../inventory/patterns/split-pattern.js';
import { unknownFor } from '../templates/convert-value.js';
import type { HostVariables } from '../templates/template-inventory.js';
import { countWrites } from './state.js';
import type { Interpreter, Step } from './trace.js';
import type { Hosts } from './hosts.js';
import { placeOf } from './find-files.js';
import { wildcard } from '../jinja/name-pattern.js';
import { expandPattern, locate, listBases } from '../playbooks/locate-files.js';
import { maxLength, type ProjectFiles } from '../playbooks/project-files.js';
import type { SecretOptions } from '../templates/read-secret.js';
import { listInFolder } from '../playbooks/collections.js';

/** What may be read for one project, and whether secrets are decrypted. */
export interface Access extends SecretOptions {
  readonly files: ProjectFiles;
  /** The folder to which the names in inputs are relative, so that two copies of a project have equal inputs. */
  readonly root: string;
  /** The hosts for the lookup `inventory_hostnames`. */
  readonly hosts: Hosts;
  readonly isIgnored: (path: string) => boolean;
}

/** Where a task or a config looks for files. */
interface SourceSearch {
  /** The first file or folder with that name. */
  readonly locate: (subfolder: 'templates' | 'files', name: string) => string | undefined;
  /** The folders that are searched for a pattern without a folder, until one has a match. */
  readonly listFolders?: () => readonly string[];
  /** The folder of its role. An installed role may read its own files, although Git ignores them. */
  readonly home: string | undefined;
  /** True if an earlier `group_by` or `add_host` may have changed the groups. */
  readonly mayHaveJoins?: boolean;
}

export function accessOf({ project, hosts }: Interpreter, secrets: SecretOptions = {}): Access {
  const { files, root, inventoryFolders } = project;
  const isIgnored = files.all.keep(project, 'ignored', () =>
    createIgnoreTest(files.all, [root, ...inventoryFolders]),
  );
  return { ...secrets, files, root, hosts, isIgnored };
}

/** Ansible's search path for the files of a step. */
export function searchAt(step: Step): SourceSearch {
  const place = placeOf(step);
  return {
    home: place.role?.path,
    listFolders: () => listBases(place, 'files'),
    locate: (subfolder, name) => locate(place, subfolder, name).paths[0],
    mayHaveJoins: countWrites(step.run.state.joins, step.until) > 0,
  };
}

/**
 * The step as if it stood directly in its play. A template in `hostvars` needs that, since it finds no files of roles.
 */
export function outsideRoles(step: Step): Step {
  return { ...step, use: undefined, parents: [], node: step.play.node };
}

const withoutSecrets = oncePerObject((interpreter: Interpreter) => accessOf(interpreter));

/**
 * Returns a function that opens the files for the lookups in the variables of a step. By default, no secret is
 * decrypted.
 */
export function finderAt(step: Step, access?: Access): NonNullable<HostVariables['openFinder']> {
  return (note) =>
    openSources(access ?? withoutSecrets(step.run.interpreter), searchAt(step), note);
}

/** The text of a file, or why it is not known. `inputs` say what a result that has read it depends on. */
type FileContent = { readonly inputs: Inputs } & (
  | { readonly text: string; readonly unknown?: undefined }
  | { readonly unknown: Unknown }
);

/** Reads files for the templates of one task, and for lookups such as `file`, `template` and `fileglob` in them. */
export interface Sources extends Finder {
  /** The real paths of the files that were read so far. */
  readonly used: ReadonlySet<string>;
  readonly mayRead: (path: string) => boolean;
  readonly read: (path: string) => FileContent;
  /** The files below a folder. */
  readonly listBelow: (folder: string) => readonly string[];
  /** Says which template is being rendered. An `{% include %}` searches its folder last. */
  readonly enter: (path: string) => void;
}

export const notReadable = 'it is missing, outside the project or ignored by Git';
const unsupportedPattern = 'this pattern is not supported';

/** `note` is called with the inputs of each file on which a result depends. */
export function openSources(
  access: Access,
  search: SourceSearch,
  note: (inputs: Inputs) => void,
): Sources {
  const { system } = access.files;
  const used = new Set<string>();
  // The folders of the template that is being rendered, which `enter` sets.
  let templateFolders: readonly string[] = [];
  const mayRead = (path: string): boolean => isReadable(access, search, path);
  const read = (path: string): FileContent => {
    const content = memo(cachedContents(access), path, () => readContent(access, path));
    // Only a file that could not be read at all has no inputs.
    if (content.inputs.length > 0) used.add(system.realPath(path));
    return content;
  };
  return {
    used,
    mayRead,
    read,
    enter(path) {
      templateFolders = [join(dirname(path), 'templates'), dirname(path)];
    },
    // Gives the text of a file. `use` is `include`, or the name of the lookup: `file` or `template`.
    load(use, name) {
      const isInclude = use === 'include';
      const path = isInclude
        ? findFile(access, listIncludePaths(search, templateFolders, name))
        : findFile(access, [search.locate(use === 'file' ? 'files' : 'templates', name)]);
      // An `{% include %}` reports a missing file itself.
      if (path === undefined && isInclude) return undefined;
      if (path === undefined || !mayRead(path)) {
        // An input without a name or text says that the lookup has named this one file, and so reads no other.
        if (use === 'file') note([{ kind: 'file', name: '', text: '' }]);
        return stopAsUnsupported(notReadable);
      }
      const content = read(path);
      // A lookup always reports its file as an input. An `{% include %}` does so only if its text is not known.
      if (!isInclude || content.unknown) note(content.inputs);
      // A template that cannot be read may itself read any variable or file.
      if (use !== 'file' && content.unknown) note([anything]);
      return content.unknown ? stopAt(content.unknown) : { name: path, text: content.text };
    },
    list(plugin, term) {
      if (plugin === 'inventory_hostnames') return listHosts(access, search, term);
      return plugin === 'fileglob'
        ? listGlob(access, search, term)
        : listTree(access, search, term);
    },
    listBelow: (folder) =>
      listBelow(access, search, folder).filter((path) => system.kindOf(path) === 'file'),
  };
}

/** The paths that an `{% include %}` tries. It cannot leave its folders: `..` is refused, and a leading `/` ignored. */
function listIncludePaths(
  search: SourceSearch,
  templateFolders: readonly string[],
  written: string,
): readonly (string | undefined)[] {
  if (written.split('/').includes('..')) return [];
  const name = written.replace(/^\/+/, '');
  return [search.locate('templates', name), ...templateFolders.map((folder) => join(folder, name))];
}

function findFile({ files }: Access, paths: readonly (string | undefined)[]): string | undefined {
  return paths.find((path) => path !== undefined && files.system.kindOf(path) === 'file');
}

/** Ends the evaluation of the template with an unknown result. */
function stopAsUnsupported(reason: string): never {
  return stopAt(unknownFor('unsupported', reason));
}

/** The files for `fileglob`. Only stars in the last part of the pattern are supported. */
function listGlob(access: Access, search: SourceSearch, pattern: string): readonly string[] {
  const mayRead = (path: string): boolean => isReadable(access, search, path);
  if (/[?[]/.test(pattern) || dirname(pattern).includes('*'))
    return stopAsUnsupported(unsupportedPattern);
  // A folder that is not found gives no files, unless it is absolute, and so may exist on the controller.
  const folder = search.locate('files', dirname(pattern));
  const isOutOfReach = folder === undefined ? /^[/~]/.test(pattern) : !mayRead(folder);
  if (isOutOfReach) return stopAsUnsupported(notReadable);
  const name = basename(pattern);
  // For a pattern without a folder, such as `*.pub`, the first folder of the search path with a match counts.
  const folders =
    (name === pattern ? search.listFolders?.() : undefined) ?? (folder ? [folder] : []);
  const matches = folders.map((candidate) =>
    expandPattern(access.files, candidate, name.replaceAll('*', wildcard))
      .paths.filter((path) => name.startsWith('.') || !basename(path).startsWith('.'))
      .filter((path) => access.files.isFile(path) && mayRead(path)),
  );
  return matches.find(({ length }) => length > 0)?.toSorted(byCodePoint) ?? [];
}

/** The files and folders that may be read, also hidden ones. Links to folders are not followed. */
function listBelow(access: Access, search: SourceSearch, folder: string): readonly string[] {
  const { system } = access.files;
  const paths = listInFolder(system, folder).filter((path) => isReadable(access, search, path));
  const isFolder = (path: string): boolean =>
    system.kindOf(path) === 'folder' && !isLink(access, path);
  const folders = paths.filter(isFolder);
  const files = paths.filter((path) => !isFolder(path));
  return [...folders, ...files, ...folders.flatMap((path) => listBelow(access, search, path))];
}

function isLink({ files: { system } }: Access, path: string): boolean {
  return system.realPath(path) !== join(system.realPath(dirname(path)), basename(path));
}

/** The items of `filetree`. Git keeps neither owners nor times, so these are not known. */
function listTree(access: Access, search: SourceSearch, term: string): readonly Raw[] {
  const root = search.locate('files', term);
  if (root === undefined || !isReadable(access, search, root))
    return stopAsUnsupported(notReadable);
  const ofDisk = unknownFor('run-time', 'it depends on the disk of the controller');
  return listBelow(access, search, root).map((path) => {
    const isFile = access.files.isFile(path);
    const unlessLink = isFile ? { state: 'file', src: path } : { state: 'directory' };
    const fields = {
      root: root + (term.endsWith('/') ? '/' : ''),
      path: relative(root, path),
      ...(isLink(access, path) ? { state: 'link', src: ofDisk } : unlessLink),
    };
    const unknownFields = 'uid gid owner group mode size mtime ctime'
      .split(' ')
      .map((key) => [key, ofDisk] as const);
    return dictOf([...Object.entries<Raw>(fields), ...unknownFields]);
  });
}

/** The hosts for the lookup `inventory_hostnames`. */
function listHosts(
  { hosts }: Access,
  { mayHaveJoins }: SourceSearch,
  pattern: string,
): readonly string[] {
  if (mayHaveJoins === true || !hosts.isComplete)
    return stopAt(unknownFor('run-time', 'only a run knows the hosts of the groups'));
  const { value, diagnostics } = matchHosts(
    hosts.read(),
    splitPattern({ value: pattern, span: nowhere }),
  );
  return diagnostics.some(({ severity }) => severity === 'error') || pattern === ''
    ? stopAsUnsupported(unsupportedPattern)
    : value;
}

const cachedContents = oncePerObject((_access: Access) => new Map<string, FileContent>());

/**
 * Whether a path lies in the project, outside `.git`, and is not ignored by Git. It does not matter if Git ignores the
 * folder of the role that reads (`home`) or a folder above it, as it does for an installed role.
 */
function isReadable({ files, isIgnored }: Access, { home }: SourceSearch, path: string): boolean {
  if (!files.admits(path)) return false;
  const aboveRole = new Set(
    home === undefined ? [] : [home, files.realPath(home)].flatMap(pathAndParents),
  );
  return [path, files.realPath(path)].every(
    (candidate) =>
      !candidate.split(sep).includes('.git') &&
      !pathAndParents(candidate).some((parent) => !aboveRole.has(parent) && isIgnored(parent)),
  );
}

/**
 * Reads a file as a lookup gets it. An encrypted one has a text only if secrets are revealed. `decisive(name, text)` is
 * an input which says that an unknown result stays the same as long as that text does.
 */
function readContent({ files, root, decrypt, reveals }: Access, path: string): FileContent {
  const name = relativePath(root, path);
  const asText = files.all.read(path, maxLength);
  const asBytes = readBytes(files.system, path);
  const bytes = Buffer.from(asBytes.ok ? asBytes.value : []);
  if (!asText.ok && !asBytes.ok)
    return { unknown: unknownFor('unsupported', 'it cannot be read'), inputs: [] };
  if (!asText.ok) {
    const text = bytes.toString('latin1');
    const inputs = [decisive(name, text), { kind: 'file', name, text } as const];
    return { unknown: unknownFor('unsupported', 'it is binary or too large'), inputs };
  }
  // Ansible keeps a byte-order mark.
  const text =
    (bytes.toString('utf8', 0, 3) === byteOrderMark ? byteOrderMark : '') + asText.value.text;
  const file = { kind: 'file', name, text } as const;
  // An unlocked file is an encrypted one that was decrypted already, so `text` is its plain text.
  const isUnlocked = files.all.isUnlocked(path);
  if (!isVaultText(text) && !isUnlocked) return { text, inputs: [file] };
  const toPlainText = isUnlocked ? (): string => text : decrypt;
  const plain = reveals === true ? toPlainText?.(text) : undefined;
  const inputs = [file, decisive(name, text), { kind: 'secret', name, text: '' } as const];
  return typeof plain === 'string'
    ? { text: plain, inputs }
    : { unknown: unknownFor('encrypted', 'it is encrypted'), inputs };
}

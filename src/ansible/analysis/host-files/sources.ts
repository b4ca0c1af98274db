/**
 * Finds and reads the templates and files of a task. It reads nothing outside the project, nothing of
 * Git's own, and nothing that Git ignores, where a vault password often lies.
 */
import { basename, dirname, isAbsolute, join, sep } from 'node:path';
import { memo, oncePerObject } from '../../../base/data/memo.js';
import { byCodePoint } from '../../../base/data/order.js';
import { readBytes } from '../../../base/platform/read-bytes.js';
import { isVaultText } from '../../../base/secrecy/vault-text.js';
import { byteOrderMark } from '../../../base/source/decode.js';
import { relativePath } from '../../../base/source/relative-path.js';
import { pathAndParents } from '../../../base/source/path-and-parents.js';
import { stopAt, type Unknown } from '../../../inventory/expr/expressions.js';
import { wildcard } from '../../playbooks/name-pattern.js';
import { expandPattern } from '../../playbooks/locate-files.js';
import { maxLength, type ProjectFiles } from '../../playbooks/project-files.js';
import type { SecretOptions } from '../../templates/read-secret.js';
import type { Engine, Finder } from './engine.js';
import { decisive, unknownFor, type Inputs } from './model.js';

export interface Access extends SecretOptions {
  readonly files: ProjectFiles;
  /** Inputs name files from here, so that two copies of a project have the same. */
  readonly root: string;
  /** The files and folders that Git ignores. */
  readonly ignored: ReadonlySet<string>;
}

/** Where a task or a config looks for files. */
export interface Search {
  /** The first file or folder with that name. */
  readonly locate: (subfolder: 'templates' | 'files', name: string) => string | undefined;
  /** The folder of its role. An installed role may read its own files, although Git ignores them. */
  readonly home: string | undefined;
}

export type FileContent = { readonly inputs: Inputs } & (
  | { readonly text: string; readonly unknown?: undefined }
  | { readonly unknown: Unknown }
);

export interface Sources extends Finder {
  readonly used: ReadonlySet<string>;
  readonly mayRead: (path: string) => boolean;
  readonly read: (path: string) => FileContent;
  /** Names the template whose folder is searched last. */
  readonly enter: (path: string) => void;
}

export const notReadable = 'it is missing, outside the project or ignored by Git';

export function openSources(access: Access, { locate, home }: Search, { note }: Engine): Sources {
  const { system } = access.files;
  const used = new Set<string>();
  let folders: readonly string[] = [];
  const mayRead = (path: string): boolean => isReadable(access, path, home);
  const read = (path: string): FileContent => {
    const content = memo(contents(access), path, () => readContent(access, path));
    if (content.inputs.length > 0) used.add(system.realPath(path));
    return content;
  };
  const stop = (reason: string, inputs: Inputs = []): never => {
    note(inputs);
    return stopAt(unknownFor('unsupported', reason));
  };
  return {
    used,
    mayRead,
    read,
    enter(path) {
      folders = [join(dirname(path), 'templates'), dirname(path)];
    },
    load(use, name) {
      if (use === 'include' && name.split('/').includes('..')) return undefined;
      const relative = use === 'include' ? name.replace(/^\/+/, '') : name;
      const beside = use === 'include' ? folders.map((folder) => join(folder, relative)) : [];
      const path = [locate(use === 'file' ? 'files' : 'templates', relative) ?? [], beside]
        .flat()
        .find((one) => system.kindOf(one) === 'file');
      if (path === undefined && use === 'include') return undefined;
      if (path === undefined || !mayRead(path)) return stop(notReadable);
      const content = read(path);
      if (use !== 'include' || content.unknown) note(content.inputs);
      return content.unknown ? stopAt(content.unknown) : { name: path, text: content.text };
    },
    glob(pattern) {
      if (/[?[]/.test(pattern) || dirname(pattern).includes('*'))
        return stop('this pattern is not supported');
      const folder = locate('files', dirname(pattern));
      if (folder === undefined ? isAbsolute(pattern) : !mayRead(folder)) return stop(notReadable);
      const name = basename(pattern);
      return (folder ? expandPattern(access.files, folder, name.replaceAll('*', wildcard)) : [])
        .filter((path) => name.startsWith('.') || !basename(path).startsWith('.'))
        .filter((path) => system.kindOf(path) === 'file' && mayRead(path))
        .toSorted(byCodePoint);
    },
  };
}

const contents = oncePerObject((_access: Access) => new Map<string, FileContent>());

function isReadable({ files, ignored }: Access, path: string, home: string | undefined): boolean {
  if (!files.admits(path)) return false;
  const own = new Set(
    home === undefined
      ? []
      : [home, files.system.realPath(home)].flatMap((one) => pathAndParents(one)),
  );
  return [path, files.system.realPath(path)].every(
    (one) =>
      !one.split(sep).includes('.git') &&
      !pathAndParents(one).some((parent) => ignored.has(parent) && !own.has(parent)),
  );
}

function readContent({ files, root, decrypt, reveals }: Access, path: string): FileContent {
  const name = relativePath(root, path);
  const read = files.all.read(path, maxLength);
  const raw = readBytes(files.system, path);
  const bytes = Buffer.from(raw.ok ? raw.value : []);
  if (!read.ok && !raw.ok)
    return { unknown: unknownFor('unsupported', 'it cannot be read'), inputs: [] };
  if (!read.ok) {
    const text = bytes.toString('latin1');
    const inputs = [decisive(name, text), { kind: 'file', name, text } as const];
    return { unknown: unknownFor('unsupported', 'it is binary or too large'), inputs };
  }
  // Ansible keeps a byte-order mark.
  const text =
    (bytes.toString('utf8', 0, 3) === byteOrderMark ? byteOrderMark : '') + read.value.text;
  const file = { kind: 'file', name, text } as const;
  if (!isVaultText(text)) return { text, inputs: [file] };
  const plain = reveals === true ? decrypt?.(text) : undefined;
  const inputs = [file, decisive(name, text), { kind: 'secret', name, text: '' } as const];
  return typeof plain === 'string'
    ? { text: plain, inputs }
    : { unknown: unknownFor('encrypted', 'it is encrypted'), inputs };
}

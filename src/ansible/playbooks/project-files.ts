/**
 * The files of playbooks and roles, each read and parsed at most once, and a record of what could not
 * be read. Gives out nothing from outside the project and the folders of installed content. No
 * message quotes a file, which may hold secrets.
 */
import { join, sep } from 'node:path';
import { memo } from '../../base/data/memo.js';
import { openScanner, type FolderEntry } from '../../base/platform/scan-files.js';
import type { System } from '../../base/platform/system.js';
import { asSensitive } from '../../base/secrecy/secrecy.js';
import { decodeText } from '../../base/source/decode.js';
import { displayName } from '../../base/source/display-name.js';
import { positionAt } from '../../base/source/position.js';
import { startOf, type Source, type Span } from '../../base/source/source.js';
import type { Node } from '../../formats/yaml/node.js';
import { parseAnsibleYaml } from '../../formats/yaml/read/ansible-yaml.js';
import type { Decrypter } from '../vars-files/read-vars-file.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { shorten } from '../../base/text/shorten.js';

/** Something that a play needs, and that could not be read. */
export interface Gap {
  readonly kind:
    | 'missing-role'
    | 'missing-playbook'
    | 'missing-file'
    | 'encrypted'
    | 'invalid'
    | 'outside'
    | 'templated'
    | 'cycle'
    | 'limit';
  /** The role or file. */
  readonly name: string;
  /** Where it is first named, or the start of the file. */
  readonly span: Span;
  /** Such as "the role `mail` is not installed". */
  readonly message: string;
}

/** `root` is undefined if there is a gap, or if the file was not worth parsing. */
export interface ParsedFile {
  readonly root?: Node | undefined;
  readonly gap?: Gap | undefined;
}

/** Decides from its text whether a file can matter. */
export type TextTest = (text: string) => boolean;

/** Ansible refuses a file whose content is of the wrong kind. `expected` is such as "a list of plays". */
export function noteWrongKind(files: ProjectFiles, { source }: Node, expected: string): Gap {
  const { name } = source;
  return files.note(
    'invalid',
    name,
    startOf({ ...source, text: '' }),
    `\`${name}\` is not ${expected}`,
  );
}

export interface ProjectFiles {
  readonly system: System;
  /** The file, if its text passes the test and it may be read. */
  readIf(path: string, test: TextTest): Source | undefined;
  /** Parses the file if its text passes the test. Every value of an encrypted file is sensitive. */
  parseIf(path: string, test?: TextTest): ParsedFile;
  /** All files below a folder, except hidden ones. */
  listFiles(folder: string): readonly string[];
  listNames(folder: string): readonly string[];
  /** Whether the path, with its links resolved, is in the project or in installed content. */
  admits(path: string): boolean;
  /** Allows reading a folder of roles or collections outside the project. */
  addInstalled(folder: string): void;
  isInstalled(path: string): boolean;
  /** Records a gap, and returns the first with the same kind and name. */
  note(kind: Gap['kind'], name: string, span: Span, message: string): Gap;
  /** The gaps that were met so far. */
  gaps(): readonly Gap[];
  /** Decrypts the files that `parseIf` has met so far. True if that opened any. */
  decrypt(openKeyring: () => Decrypter): Promise<boolean>;
}

/** No playbook or template is that large, and parsing it would take seconds. */
const maxLength = 4 * 1024 * 1024;
export const maxEntries = 100_000;
const vaultHeader = '$ANSIBLE_VAULT;';

type Content = string | { readonly kind: Gap['kind']; readonly reason: string };

/** `roots` are the real paths of the project's folders. */
export function openProjectFiles(system: System, roots: readonly string[]): ProjectFiles {
  const places = trackPlaces(system, roots);
  const folders = openFolders(system, places.admits);
  const gaps = new Map<string, Gap>();
  const contents = new Map<string, Content>();
  const sources = new Map<string, Source>();
  const parsed = new Map<string, ParsedFile>();
  /** The encrypted files that were asked for, and whether decrypting them has been tried. */
  const encrypted = new Map<string, boolean>();
  const contentOf = (path: string): Content => memo(contents, path, folders.readText);
  const note: ProjectFiles['note'] = (kind, name, span, message) =>
    memo(gaps, `${kind} ${name}`, () => withShortName({ kind, name, span, message }));
  const unread = (kind: Gap['kind'], path: string, reason: string): ParsedFile => {
    const name = displayName(system.cwd, path);
    return { gap: note(kind, name, startOf({ path, name, text: '' }), `\`${name}\` ${reason}`) };
  };
  const sourceOf = (path: string, text: string): Source =>
    memo(sources, path, () => ({ path, name: displayName(system.cwd, path), text }));
  const parse = (path: string, text: string): ParsedFile => {
    if (!places.admits(path)) return unread('outside', path, 'is outside the project');
    const result = parseAnsibleYaml(sourceOf(path, text));
    if (result.ok) return { root: encrypted.has(path) ? asSensitive(result.value) : result.value };
    return unread('invalid', path, describeError(result.error));
  };
  return {
    ...places,
    ...folders,
    system,
    note,
    gaps: () => [...gaps.values()],
    readIf(path, test) {
      const text = contentOf(path);
      if (typeof text !== 'string' || !test(text)) return undefined;
      return places.admits(path) ? sourceOf(path, text) : undefined;
    },
    parseIf(path, test) {
      const text = contentOf(path);
      if (typeof text !== 'string') return unread(text.kind, path, text.reason);
      if (text.startsWith(vaultHeader) && places.admits(path)) {
        memo(encrypted, path, () => false);
        return unread('encrypted', path, 'is encrypted');
      }
      return test?.(text) === false ? {} : memo(parsed, path, () => parse(path, text));
    },
    async decrypt(openKeyring) {
      let hasOpened = false;
      for (const [path, wasTried] of encrypted) {
        const text = contentOf(path);
        if (wasTried || typeof text !== 'string' || !openKeyring().isConfigured) continue;
        encrypted.set(path, true);
        const result = await openKeyring().decrypt(text);
        gaps.delete(`encrypted ${displayName(system.cwd, path)}`);
        sources.delete(path);
        const reason = result.ok ? '' : `cannot be decrypted (${result.error.message})`;
        contents.set(path, result.ok ? result.value.plaintext : { kind: 'encrypted', reason });
        hasOpened = true;
      }
      return hasOpened;
    },
  };
}

function describeError({ span, code }: Diagnostic): string {
  return `has an error in line ${positionAt(span.source, span.start).line} (${code})`;
}

function readText(system: System, path: string): Content {
  const read = system.readFile(path);
  if (!('bytes' in read))
    return read.failure === 'missing'
      ? { kind: 'missing-file', reason: 'does not exist' }
      : { kind: 'invalid', reason: `cannot be opened (${read.detail})` };
  if (read.bytes.length > maxLength) return { kind: 'limit', reason: 'is larger than 4 MiB' };
  const decoded = decodeText(read.bytes);
  return decoded.ok ? decoded.value.text : { kind: 'invalid', reason: 'is not UTF-8 text' };
}

function trackPlaces(
  system: System,
  roots: readonly string[],
): Pick<ProjectFiles, 'admits' | 'addInstalled' | 'isInstalled'> {
  const installed = new Set<string>();
  const targets = new Map<string, string>();
  const isBelow = (folders: Iterable<string>, path: string): boolean => {
    const target = memo(targets, path, () => system.realPath(path) + sep);
    return [...folders].some((folder) => target.startsWith(join(folder, sep)));
  };
  return {
    admits: (path) => isBelow(roots, path) || isBelow(installed, path),
    addInstalled(folder) {
      if (!isBelow(roots, folder) && !isBelow(installed, folder))
        installed.add(system.realPath(folder));
    },
    isInstalled: (path) =>
      !isBelow(roots, path) || path.includes(`${sep}ansible_collections${sep}`),
  };
}

function openFolders(
  system: System,
  admits: (path: string) => boolean,
): Pick<ProjectFiles, 'listFiles' | 'listNames'> & { readText: (path: string) => Content } {
  const scanner = openScanner(system);
  const entries = new Map<string, readonly FolderEntry[]>();
  const lists = new Map<string, readonly string[]>();
  const plainFiles = new Set<string>();
  const list = (folder: string): readonly FolderEntry[] =>
    (
      scanner?.list(folder) ??
      system.listFolder(folder)?.map((name) => ({ name, kind: undefined })) ??
      []
    )
      .filter(({ name }) => !name.startsWith('.'))
      .sort((a, b) => (a.name < b.name ? -1 : 1));
  const collect = (start: string): readonly string[] => {
    const [files, folders]: [string[], string[]] = [[], [start]];
    const entered = new Set<string>();
    for (const folder of folders)
      for (const { name, kind } of memo(entries, folder, list)) {
        const path = folder + sep + name;
        if (files.length + folders.length > maxEntries) return files;
        if (kind === 'file') plainFiles.add(path);
        if (kind === 'file' || system.kindOf(path) !== 'folder') files.push(path);
        else if (admits(path) && !entered.has(system.realPath(path))) {
          entered.add(system.realPath(path));
          folders.push(path);
        }
      }
    return files;
  };
  return {
    listNames: (folder) => memo(entries, folder, list).map(({ name }) => name),
    listFiles: (folder) => memo(lists, folder, collect),
    readText(path) {
      const isText =
        plainFiles.has(path) &&
        (path.endsWith('.yml') || path.endsWith('.yaml') || path.endsWith('.j2'));
      const text = isText ? scanner?.readText(path) : undefined;
      return text === undefined || text.length > maxLength ? readText(system, path) : text;
    },
  };
}

const maxNameLength = 300;

function withShortName(gap: Gap): Gap {
  const name = shorten(gap.name, maxNameLength);
  return { ...gap, name, message: gap.message.replace(gap.name, () => name) };
}

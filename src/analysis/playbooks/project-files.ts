/**
 * The files of playbooks and roles, and a record of what could not be read.
 * Gives out nothing from outside the project and the folders of installed content. No
 * message quotes a file, which may hold secrets.
 */
import { join, sep } from 'node:path';
import { memo } from '../../base/data/memo.js';
import type { System } from '../../base/platform/system.js';
import { asSensitive } from '../../base/secrecy/secrecy.js';
import { displayName } from '../../base/source/display-name.js';
import { positionAt } from '../../base/source/position.js';
import { startOf, type Source, type Span } from '../../base/source/source.js';
import type { Node } from '../../formats/yaml/node.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { shorten } from '../../base/text/shorten.js';
import { isGitCryptText, isVaultText } from '../../base/secrecy/vault-text.js';
import type { Decrypter, Files } from '../../ansible/files/files.js';
import { isVisible } from '../../ansible/files/hidden-entries.js';
import { classifyPath } from '../../ansible/files/path-kind.js';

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
  /** True if `name` is that of a role. */
  readonly isRole?: boolean;
  /** The submodule that lacks it because it is not checked out. */
  readonly submodule?: string;
}

/** Whether the file is valid YAML that Ansible refuses, such as a play without `hosts`. Nothing of it runs, so it reads nothing. */
export function hasWrongShape({ kind, span }: Gap): boolean {
  // The span of a syntax error is no node.
  return kind === 'invalid' && 'kind' in span;
}

const lockedByGitCrypt = 'is encrypted with git-crypt';

/** Whether it is a file that no vault password opens. */
export function isOfGitCrypt({ kind, message }: Gap): boolean {
  return kind === 'encrypted' && message.endsWith(lockedByGitCrypt);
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

/** Whether a file is encrypted as a whole. Unlike its text from `readIf`, this does not change once it is decrypted. */
export function isEncrypted({ all }: ProjectFiles, path: string): boolean {
  const source = all.read(path, maxLength);
  return source.ok && isVaultText(source.value.text);
}

export interface ProjectFiles {
  /** All files, also those outside the project. */
  readonly all: Files;
  readonly system: System;
  /** The file, if its text passes the test and it may be read. */
  readIf(path: string, test: TextTest): Source | undefined;
  /** Parses the file if its text passes the test. Every value of an encrypted file is sensitive. */
  parseIf(path: string, test?: TextTest): ParsedFile;
  /** All files below a folder, except hidden ones that are no templates. */
  listFiles(folder: string): readonly string[];
  listNames(folder: string): readonly string[];
  /** Whether the path, with its links resolved, is in the project or in installed content. */
  admits(path: string): boolean;
  /** Whether it is in the project, even as part of a collection. */
  isOwn(path: string): boolean;
  isInstalled(path: string): boolean;
  /** Records a gap. Equal calls return the same object. */
  note(kind: Gap['kind'], name: string, span: Span, message: string): Gap;
  noteRole: ProjectFiles['note'];
  keepGap(gap: Gap): Gap;
  /** The gaps that were met so far. */
  gaps(): readonly Gap[];
  /** Decrypts the files that `parseIf` has met so far. True if that opened any. */
  decrypt(openKeyring: () => Decrypter): Promise<boolean>;
}

/** No playbook or template is that large, and parsing it would take seconds. */
export const maxLength = 4 * 1024 * 1024;
export const maxEntries = 100_000;

type Content = Source | { readonly kind: Gap['kind']; readonly reason: string };

/**
 * `roots` are the real paths of the project's folders. `isInInstalled` decides about the other real
 * paths.
 */
export function openProjectFiles(
  all: Files,
  roots: readonly string[],
  isInInstalled: (path: string) => boolean = () => false,
): ProjectFiles {
  const { system } = all;
  const places = openPlaces(system, roots, isInInstalled);
  const gaps = new Map<string, Gap>();
  const contents = new Map<string, Content>();
  const parsed = new Map<string, ParsedFile>();
  /** The encrypted files that were asked for, and whether decrypting them has been tried. */
  const encrypted = new Map<string, boolean>();
  const contentOf = (path: string): Content => memo(contents, path, () => readContent(all, path));
  const { note, ...others } = gapKeeper(gaps);
  const unread = (kind: Gap['kind'], path: string, reason: string): ParsedFile => {
    const name = displayName(system, path);
    return { gap: note(kind, name, startOf({ path, name, text: '' }), `\`${name}\` ${reason}`) };
  };
  const parse = (path: string, source: Source): ParsedFile => {
    if (!places.admits(path)) return unread('outside', path, 'is outside the project');
    const result = all.parse(source);
    const isSecret = encrypted.has(path) || all.isUnlocked(path);
    if (!result.ok) return unread('invalid', path, describeError(result.error));
    return { root: isSecret ? asSensitive(result.value) : result.value };
  };
  return {
    ...places,
    ...openFolders(system, places.admits),
    all,
    system,
    note,
    ...others,
    readIf(path, test) {
      const source = contentOf(path);
      return 'text' in source && test(source.text) && places.admits(path) ? source : undefined;
    },
    parseIf(path, test) {
      const source = contentOf(path);
      if (!('text' in source)) return unread(source.kind, path, source.reason);
      if (isVaultText(source.text) && places.admits(path)) {
        if (!isGitCryptText(source.text)) memo(encrypted, path, () => false);
        return unread('encrypted', path, encrypted.has(path) ? 'is encrypted' : lockedByGitCrypt);
      }
      return test?.(source.text) === false ? {} : memo(parsed, path, () => parse(path, source));
    },
    async decrypt(openKeyring) {
      let hasOpened = false;
      for (const [path, wasTried] of encrypted) {
        const source = contentOf(path);
        if (wasTried || !('text' in source) || !openKeyring().isConfigured) continue;
        encrypted.set(path, true);
        const result = await all.decrypt(source, openKeyring());
        gaps.delete(keyOf('encrypted', source.name, path));
        const reason = result.ok ? '' : `cannot be decrypted (${result.error.message})`;
        contents.set(path, result.ok ? result.value : { kind: 'encrypted', reason });
        hasOpened = true;
      }
      return hasOpened;
    },
  };
}

function gapKeeper(
  gaps: Map<string, Gap>,
): Pick<ProjectFiles, 'note' | 'noteRole' | 'keepGap' | 'gaps'> {
  const keep = (gap: Gap): Gap =>
    memo(gaps, keyOf(gap.kind, gap.name, gap.span.source.path, gap.span.start), () =>
      withShortName(gap),
    );
  return {
    note: (kind, name, span, message) => keep({ kind, name, span, message }),
    noteRole: (kind, name, span, message) => keep({ kind, name, span, message, isRole: true }),
    keepGap: keep,
    gaps: () => distinctGaps(gaps.values()),
  };
}

function keyOf(kind: Gap['kind'], name: string, path: string, start = 0): string {
  return `${kind} ${name}\n${path}:${start}`;
}

/** The first gap of each kind and name. */
export function distinctGaps(gaps: Iterable<Gap>): readonly Gap[] {
  const distinct = new Map<string, Gap>();
  for (const gap of gaps) memo(distinct, `${gap.kind} ${gap.name}`, () => gap);
  return [...distinct.values()];
}

function describeError({ span, code }: Diagnostic): string {
  return `has an error in line ${positionAt(span.source, span.start).line} (${code})`;
}

function readContent(all: Files, path: string): Content {
  const read = all.read(path, maxLength);
  if (read.ok) return read.value;
  switch (read.error.failure) {
    case 'missing':
      return { kind: 'missing-file', reason: 'does not exist' };
    case 'too-large':
      return { kind: 'limit', reason: 'is larger than 4 MiB' };
    case 'not-text':
      return { kind: 'invalid', reason: 'is not UTF-8 text' };
    default:
      return { kind: 'invalid', reason: `cannot be opened (${read.error.detail})` };
  }
}

function openPlaces(
  system: System,
  roots: readonly string[],
  isInInstalled: (path: string) => boolean,
): Pick<ProjectFiles, 'admits' | 'isOwn' | 'isInstalled'> {
  const own = roots.map((folder) => join(folder, sep));
  const isOwn = (path: string): boolean => {
    const target = system.realPath(path);
    return own.some((folder) => target.startsWith(folder) || target + sep === folder);
  };
  return {
    isOwn,
    admits: (path) => isOwn(path) || isInInstalled(system.realPath(path)),
    isInstalled: (path) =>
      !isOwn(path) || classifyPath({ files: { system }, root: roots[0] }, path).isInCollections,
  };
}

function openFolders(
  system: System,
  admits: (path: string) => boolean,
): Pick<ProjectFiles, 'listFiles' | 'listNames'> {
  const [names, lists] = [
    new Map<string, readonly string[]>(),
    new Map<string, readonly string[]>(),
  ];
  const list = (folder: string): readonly string[] =>
    system.listFolder(folder)?.filter((name) => !name.startsWith('.')) ?? [];
  const listNames = (folder: string): readonly string[] => memo(names, folder, list);
  const collect = (start: string): readonly string[] => {
    const [files, folders]: [string[], string[]] = [[], [start]];
    const entered = new Set<string>();
    for (const folder of folders)
      for (const name of system.listFolder(folder) ?? []) {
        if (!isVisible(start, folder, name)) continue;
        const path = folder + sep + name;
        if (files.length + folders.length > maxEntries) return files;
        if (system.kindOf(path) !== 'folder') files.push(path);
        else if (admits(path) && !entered.has(system.realPath(path))) {
          entered.add(system.realPath(path));
          folders.push(path);
        }
      }
    return files;
  };
  return { listNames, listFiles: (folder) => memo(lists, folder, collect) };
}

const maxNameLength = 300;

function withShortName(gap: Gap): Gap {
  const name = shorten(gap.name, maxNameLength);
  return { ...gap, name, message: gap.message.replace(gap.name, () => name) };
}

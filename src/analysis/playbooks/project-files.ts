/**
 * `ProjectFiles` reads and parses the files of playbooks and roles, each once. What cannot be read is not an error. It
 * is recorded as a `Gap`, so that an answer can say what it has missed:
 *
 *     files.parseIf('/repo/site.yml')     gives { root }, the parsed YAML
 *     files.parseIf('/repo/vault.yml')    gives { gap }, with the message "`vault.yml` is encrypted"
 *
 * It gives out nothing from outside the project and the folders of installed roles and collections. No message quotes a
 * file, since that may hold secrets.
 */
import { memo, oncePerObject } from '../../base/data/memo.js';
import type { System } from '../../base/platform/system.js';
import { asSensitive } from '../../base/secrecy/secrecy.js';
import { displayName } from '../../base/source/display-name.js';
import { startOf, type Source, type Span } from '../../base/source/source.js';
import type { Node } from '../../formats/yaml/node.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { shorten } from '../../base/text/shorten.js';
import { isGitCryptText, isVaultText } from '../../base/secrecy/vault-text.js';
import type { Decrypter, Files } from '../../ansible/files/files.js';
import { firstOfEach } from '../../base/data/distinct.js';
import { positionAt } from '../../base/source/position.js';
import { openProjectPaths, type ProjectPaths } from './project-paths.js';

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
  /** Set if the role or playbook is missing because this Git submodule is not checked out. */
  readonly submodule?: string;
}

/** `root` is undefined if there is a gap, or if the file was not worth parsing. */
export interface ParsedFile {
  readonly root?: Node | undefined;
  readonly gap?: Gap | undefined;
}

/** Decides from its text alone whether a file can matter. */
export type TextTest = (text: string) => boolean;

export interface ProjectFiles extends ProjectPaths {
  /** All files, also those outside the project. */
  readonly all: Files;
  /** The file, if its text passes the test and it may be read. */
  readIf(path: string, test?: TextTest): Source | undefined;
  /** Parses the file if its text passes the test. Every value of an encrypted file is sensitive. */
  parseIf(path: string, test?: TextTest): ParsedFile;
  /** Records a gap. Equal calls return the same object. */
  readonly note: (kind: Gap['kind'], name: string, span: Span, message: string) => Gap;
  /** Like `note`, for a gap with further fields. */
  keepGap(gap: Gap): Gap;
  /** The gaps that were met so far. */
  gaps(): readonly Gap[];
  /**
   * Decrypts the files that `parseIf` has met so far. True if it has tried any, which changes their content or their
   * gap.
   */
  decrypt(openKeyring: () => Decrypter): Promise<boolean>;
  /**
   * Keeps a result that depends on the content of files, until `decrypt` changes any. `owner` is the whole key, so each
   * owner must be used for only one result, of one type.
   */
  keep<T>(owner: object, compute: () => T): T;
}

/** No playbook or template is that large, and parsing it would take seconds. */
export const maxLength = 4 * 1024 * 1024;
/** A listing of folders stops after this many files and folders. */
export const maxEntries = 100_000;

/** A file that was read, which has a `text`, or else the kind and the reason of its gap. */
type Content = Source | { readonly kind: Gap['kind']; readonly reason: string };

/**
 * `roots` are the real paths of the project's folders. `isInInstalled` says whether a real path outside them may be
 * read too.
 */
export function openProjectFiles(
  all: Files,
  roots: readonly string[],
  isInInstalled: (path: string) => boolean = () => false,
): ProjectFiles {
  // `paths.admits` says whether a path may be read.
  const paths = openProjectPaths(all.system, roots, isInInstalled, maxEntries);
  const gaps = new Map<string, Gap>();
  /** The content of each file that was read. `decrypt` replaces that of a vault file. */
  const contents = new Map<string, Content>();
  const parsed = new Map<string, ParsedFile>();
  /** The vault files that `parseIf` has met, and those of them that `decrypt` has tried. */
  const vaultFiles = new Set<string>();
  const triedVaultFiles = new Set<string>();
  const contentOf = (path: string): Content => memo(contents, path, () => readContent(all, path));
  const keptResults = new Map<object, unknown>();
  const gapRecorder = createGapRecorder(gaps);
  const withGap = (kind: Gap['kind'], path: string, reason: string): ParsedFile => ({
    gap: gapRecorder.keepGap(gapOfFile(all.system, kind, path, reason)),
  });
  const parse = (path: string, source: Source): ParsedFile => {
    if (!paths.admits(path)) return withGap('outside', path, 'is outside the project');
    const result = all.parse(source);
    if (!result.ok) return withGap('invalid', path, describeError(result.error));
    const isSecret = vaultFiles.has(path) || all.isUnlocked(path);
    return { root: isSecret ? asSensitive(result.value) : result.value };
  };
  return {
    ...paths,
    all,
    // `note`, `keepGap` and `gaps`.
    ...gapRecorder,
    keep: <T>(owner: object, compute: () => T) => memo(keptResults, owner, compute) as T,
    readIf(path, test) {
      const source = contentOf(path);
      return 'text' in source && passes(source, test) && paths.admits(path) ? source : undefined;
    },
    parseIf(path, test) {
      const source = contentOf(path);
      if (!('text' in source)) return withGap(source.kind, path, source.reason);
      if (isVaultText(source.text) && paths.admits(path)) {
        // `isVaultText` holds for a file of git-crypt too. No password opens such a file, so it stays out of
        // `vaultFiles`, which `decrypt` goes through.
        if (!isGitCryptText(source.text)) vaultFiles.add(path);
        return withGap('encrypted', path, vaultFiles.has(path) ? 'is encrypted' : lockedByGitCrypt);
      }
      return passes(source, test) ? memo(parsed, path, () => parse(path, source)) : {};
    },
    async decrypt(openKeyring) {
      let hasTriedAny = false;
      for (const path of vaultFiles) {
        const source = contentOf(path);
        if (triedVaultFiles.has(path) || !('text' in source) || !openKeyring().isConfigured)
          continue;
        triedVaultFiles.add(path);
        const result = await all.decrypt(source, openKeyring());
        // The gap "is encrypted" no longer holds: the file is now readable, or has another reason.
        gaps.delete(keyOfGap('encrypted', source.name, path));
        const reason = result.ok ? '' : `cannot be decrypted (${result.error.message})`;
        contents.set(path, result.ok ? result.value : { kind: 'encrypted', reason });
        hasTriedAny = true;
      }
      if (hasTriedAny) keptResults.clear();
      return hasTriedAny;
    },
  };
}

/** The methods that record gaps in the map `gaps`, each once. */
function createGapRecorder(
  gaps: Map<string, Gap>,
): Pick<ProjectFiles, 'note' | 'keepGap' | 'gaps'> {
  const keep = (gap: Gap): Gap =>
    memo(gaps, keyOfGap(gap.kind, gap.name, gap.span.source.path, gap.span.start), () =>
      withShortName(gap),
    );
  return {
    note: (kind, name, span, message) => keep({ kind, name, span, message }),
    keepGap: keep,
    gaps: () => distinctGaps(gaps.values()),
  };
}

function keyOfGap(kind: Gap['kind'], name: string, path: string, start = 0): string {
  return `${kind} ${name}\n${path}:${start}`;
}

/** The first gap of each kind and name. */
export function distinctGaps<T extends Pick<Gap, 'kind' | 'name'>>(
  gaps: Iterable<T>,
): readonly T[] {
  return firstOfEach(gaps, ({ kind, name }) => `${kind} ${name}`);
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

const maxNameLength = 300;

function withShortName(gap: Gap): Gap {
  const name = shorten(gap.name, maxNameLength);
  return { ...gap, name, message: gap.message.replace(gap.name, () => name) };
}

/** Tells a gap from the role, use or file that was looked for, which has no `message`. */
export function isGap(outcome: object): outcome is Gap {
  return 'message' in outcome;
}

/**
 * Whether the gap is for valid YAML that Ansible refuses, such as a play without `hosts`. Nothing in such a file runs.
 */
export function hasWrongShape({ kind, span }: Gap): boolean {
  // The span of such a gap is a YAML node, while that of a syntax error is a plain span.
  return kind === 'invalid' && 'kind' in span;
}

const lockedByGitCrypt = 'is encrypted with git-crypt';

/** Whether the gap is for a file of git-crypt, which no vault password opens. */
export function isOfGitCrypt({ kind, message }: Gap): boolean {
  return kind === 'encrypted' && message.endsWith(lockedByGitCrypt);
}

const resultsOf = oncePerObject((test: TextTest) =>
  oncePerObject(({ text }: Source) => test(text)),
);

/** Whether the text of a file passes a test. The answer is cached for each pair of test and file. */
export function passes(source: Source, test: TextTest | undefined): boolean {
  return test === undefined || resultsOf(test)(source);
}

/** A gap at the start of a file. `reason` follows the name of the file in the message, such as "is encrypted". */
export function gapOfFile(system: System, kind: Gap['kind'], path: string, reason: string): Gap {
  const name = displayName(system, path);
  return { kind, name, span: startOf({ path, name, text: '' }), message: `\`${name}\` ${reason}` };
}

/** Ansible refuses a file whose content is of the wrong kind. `expected` is such as "a list of plays". */
export function noteWrongKind(files: ProjectFiles, { source }: Node, expected: string): Gap {
  const { name, path } = source;
  return files.note(
    'invalid',
    name,
    startOf({ path, name, text: '' }),
    `\`${name}\` is not ${expected}`,
  );
}

/** Records that a name leads to nothing that can be read, as in "the task file `a.yml` does not exist". */
export function noteUnfound(
  files: ProjectFiles,
  kind: 'templated' | 'outside' | 'missing-file' | 'missing-role',
  { name, span, noun }: { name: string; span: Span; noun?: 'role' | 'playbook' | 'task file' },
): Gap {
  const reasons = {
    templated: `${noun ? 'has' : 'is'} a name that only a run decides`,
    outside: 'is outside the project',
    'missing-file': 'does not exist',
    'missing-role': 'is not installed',
  };
  const message = `${noun ? `the ${noun} ` : ''}\`${name}\` ${reasons[kind]}`;
  return files.keepGap({ kind, name, span, message, isRole: noun === 'role' });
}

/** The text of any file, also outside the project. Undefined if it is missing, too large or not text. */
export function readSource(all: Files, path: string): Source | undefined {
  const read = all.read(path, maxLength);
  return read.ok ? read.value : undefined;
}

/** JSON counts too, since Ansible reads it as YAML. */
export function hasYamlName(path: string): boolean {
  return /\.(?:ya?ml|json)$/.test(path);
}

/** For `readIf`: passes all files that are not encrypted as a whole. */
export const isPlainText: TextTest = (text) => !isVaultText(text);

/** Whether a file is encrypted as a whole. Unlike its text from `readIf`, this does not change once it is decrypted. */
export function isEncrypted({ all }: ProjectFiles, path: string): boolean {
  return isVaultText(readSource(all, path)?.text ?? '');
}

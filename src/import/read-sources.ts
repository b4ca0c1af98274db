/**
 * Reads the sources of an import. Their meaning comes from Ansible, and their outline comes from
 * scanning their text. A source that Ansible rejects or only partly reads is an error.
 */
import { join, resolve } from 'node:path';
import { diagnostic, type Diagnostic, type Outcome } from '../diagnostics/diagnostic.js';
import { readSource } from '../load/read-source.js';
import { parseDocument } from '../syntax/read/parse.js';
import type { System } from '../platform/system.js';
import type { Span } from '../source/source.js';
import {
  joinDocuments,
  ownersOf,
  parseAnsibleDocument,
  type AnsibleInventory,
} from './ansible-document.js';
import type { AnsibleSession, LogEntry } from './ansible/session.js';
import { findEncodingFault } from './encoding-fault.js';
import { originOfImport, type ImportOrigin } from './import-origin.js';
import { fileStart, findComplaints, hasUnreadSource, logDiagnostics } from './log-diagnostics.js';
import type { Omission } from './omission.js';
import { Outline } from './outline/outline.js';
import { readOutline, type EncryptedFile, type InputFile } from './outline/read-outline.js';
import { serveJson } from './serve-json.js';
import { agreeing, someNames } from './some-names.js';
import { emptyFolders, skippedFiles, unusedVarsFiles } from './unused-files.js';
import {
  allVarsFiles,
  findSourceFiles,
  findVarsFiles,
  vaultedFiles,
  type VarsFiles,
} from './vars-files.js';
import { findSourceFolders } from '../vars-files/play-settings.js';
import { openVarsFolders } from '../vars-files/vars-folder.js';
import { addPlayGroups, findMisspeltGroups } from './play-groups.js';

export interface SourcesRequest {
  /** The arguments of `-i`. */
  readonly sources: readonly string[];
  /** A file with the output of an inventory script. */
  readonly json: string | undefined;
  readonly playbookDir: string | undefined;
  /** Ansible's options for vault passwords. */
  readonly vault: readonly string[];
  /** Continue if Ansible skips files, and return a result even if it differs from the sources. */
  readonly force: boolean;
  readonly renameVariables: boolean;
  /** Selects the groups to add among those that have `group_vars`, but are not in the sources. */
  readonly keepsGroup?: (name: string) => boolean;
}

export interface Sources {
  readonly inventory: AnsibleInventory;
  readonly outline: Outline;
  readonly encrypted: readonly EncryptedFile[];
  readonly origin: ImportOrigin;
  /** The groups that were added because of their `group_vars`. */
  readonly playGroups: readonly string[];
  /** The absolute paths of the inventory files. */
  readonly files: readonly string[];
  /** The folders that Ansible has searched for `group_vars` and `host_vars`. */
  readonly varsParents: readonly string[];
  /** An error for each source whose plugin complained, and may have returned only some hosts. */
  readonly complaints: readonly Diagnostic[];
  readonly omissions: readonly Omission[];
  /** The fallback location for diagnostics: the start of the first source. */
  readonly span: Span;
}

/** The value is undefined if Ansible fails. Otherwise, it is usable even if there are errors. */
export async function readSources(
  system: System,
  session: AnsibleSession,
  request: SourcesRequest,
): Promise<Outcome<Sources | undefined>> {
  const { sources, json, playbookDir } = request;
  const script = join(session.folder, 'script');
  const served = json === undefined ? undefined : serveJson(system, json, script);
  if (served !== undefined && served.value === undefined) return { ...served, value: undefined };
  const { result, log: rawLog } = await session.readSources([
    ...[...sources, ...(served ? [script] : [])].map((source) => `--inventory=${source}`),
    ...(playbookDir === undefined ? [] : [`--playbook-dir=${playbookDir}`]),
    ...request.vault,
  ]);
  const log = rawLog.map((entry): LogEntry =>
    entry.source === script
      ? { ...entry, source: resolve(system.cwd, json ?? ''), isServed: true }
      : entry,
  );
  const [listed, exported] = [result?.listed, result?.exported].map(parseAnsibleDocument);
  if (
    result === undefined ||
    listed === undefined ||
    exported === undefined ||
    hasUnreadSource(system, log)
  )
    return { value: undefined, diagnostics: failureDiagnostics(system, session, request, log) };
  const inventory = joinDocuments(listed, exported, result);
  const { value, diagnostics } = await readFiles(system, session, request, { inventory, log });
  return { value, diagnostics: [...(served?.diagnostics ?? []), ...diagnostics] };
}

async function readFiles(
  system: System,
  session: AnsibleSession,
  request: SourcesRequest,
  {
    inventory: original,
    log,
  }: { readonly inventory: AnsibleInventory; readonly log: readonly LogEntry[] },
): Promise<Outcome<Sources>> {
  const { settings } = session;
  const folders = foldersOf(system, session, request);
  const varsFolders = openVarsFolders(system, folders, settings.varsExtensions);
  const inventory = await addPlayGroups(
    session,
    original,
    varsFolders,
    request.keepsGroup ?? (() => false),
  );
  const vars = findVarsFiles(varsFolders, inventory);
  const { read, skipped } = findSourceFiles(system, request.sources, settings);
  const plugins = new Map(log.map(({ source, plugin }) => [source, plugin]));
  const varsInputs = inputsOf(vars);
  const { files, encrypted, omissions } = await readOutline(system, session, [
    ...[...new Set(read)].map((path) => ({ path, content: plugins.get(path) ?? 'unknown' })),
    ...varsInputs,
  ]);
  const outline = new Outline(files, new Set(inventory.groups.keys()), request.renameVariables);
  const span = startOfSources(system, request);
  const unused = [
    ...skippedFiles(system, skipped, request.force),
    ...unusedVarsFiles(system, vars, inventory),
  ];
  const origin = originOfImport(system, request, {
    read,
    varsFiles: varsInputs.map(({ path }) => path),
    varsFolders: folders,
  });
  for (const file of unused)
    omissions.push({ kind: 'file', count: 1, span: file.span, text: file.message });
  return {
    value: {
      inventory,
      outline,
      encrypted,
      origin,
      omissions,
      span,
      playGroups: [...inventory.groups.keys()].filter((name) => !original.groups.has(name)),
      files: read,
      varsParents: folders,
      complaints: findComplaints(system, log),
    },
    diagnostics: [
      ...logDiagnostics(system, log, span, (message) => locateName(message, inventory, outline)),
      ...emptyFolders(system, request.sources, settings),
      ...unused,
      ...findMisspeltGroups(system, original, vars.byGroup),
    ],
  };
}

function startOfSources(system: System, { sources, json }: SourcesRequest): Span {
  return fileStart(system, sources[0] ?? json ?? '');
}

function foldersOf(
  system: System,
  { settings }: AnsibleSession,
  { sources, playbookDir }: SourcesRequest,
): readonly string[] {
  const playbookFolder = resolve(system.cwd, playbookDir ?? settings.playbookDir ?? '.');
  return [...new Set([...findSourceFolders(system, sources), playbookFolder])];
}

function inputsOf({ byGroup, byHost }: VarsFiles): InputFile[] {
  return (['group', 'host'] as const).flatMap((kind) =>
    [...(kind === 'group' ? byGroup : byHost)].flatMap(([name, paths]) =>
      paths.map((path) => ({ path, content: { kind, name } })),
    ),
  );
}

/** Locates the group, key or variable named in one of Ansible's common warnings. */
function locateName(
  message: string,
  inventory: AnsibleInventory,
  outline: Outline,
): Span | undefined {
  const variable = /reserved name:? '?(\w+)/.exec(message)?.[1];
  if (variable !== undefined)
    return ownersOf(inventory).flatMap((owner) => outline.variableOf(owner, variable) ?? [])[0];
  const name = message.startsWith('Invalid characters were found in group names')
    ? [...inventory.groups.keys()].find((group) => /^\d|\W/.test(group))
    : /(?:same name: |in group \(|^Skipping ')([^')]+)/.exec(message)?.[1];
  const items = outline.of({ kind: 'group', name: name ?? '' }).mentions.map(({ item }) => item);
  const key = /key \((.+?)\)/.exec(message)?.[1];
  return items.flatMap(({ children }) => children).find((child) => child.key === key) ?? items[0];
}

/** Ansible does not always report which file it failed on, so the files are searched for the cause. */
export function failureDiagnostics(
  system: System,
  session: AnsibleSession,
  request: SourcesRequest,
  log: readonly LogEntry[],
): Diagnostic[] {
  const span = startOfSources(system, request);
  const varsFiles = allVarsFiles(
    openVarsFolders(system, foldersOf(system, session, request), session.settings.varsExtensions),
  );
  const files = [...findSourceFiles(system, request.sources, session.settings).read, ...varsFiles];
  const errors = logDiagnostics(system, log, span).filter(({ severity }) => severity === 'error');
  if (errors.length === 0)
    return [diagnostic('import/ansible-failed', span, 'Ansible failed without a message')];
  const failedFiles = log.flatMap(({ failedFile }) => failedFile ?? []);
  return errors.map((error) => {
    const isLocated = error.span.source !== span.source;
    if (!/no vault secrets|Decryption failed/i.test(error.message)) {
      const [encrypted] = vaultedFiles(system, isLocated ? [error.span.source.path] : failedFiles);
      if (encrypted !== undefined) return contentFault(fileStart(system, encrypted));
      const suspects = failedFiles.length > 0 ? failedFiles : varsFiles;
      const [misencoded] = (isLocated ? [error.span.source.path] : suspects)
        .filter((path) => varsFiles.includes(path))
        .flatMap((path) => findEncodingFault(system, fileStart(system, path), false) ?? []);
      if (misencoded !== undefined) return misencoded;
      return isLocated
        ? error
        : {
            ...error,
            span:
              firstFault(system, suspects, error.message) ??
              fileStart(system, failedFiles[0] ?? span.source.path),
          };
    }
    const vaulted = vaultedFiles(system, isLocated ? [error.span.source.path] : files);
    return vaulted.length === 0 ? error : passwordFault(system, vaulted, error);
  });
}

/** Replaces Ansible's own message, which can quote the decrypted text. */
function contentFault(span: Span): Diagnostic {
  return diagnostic(
    'import/ansible-failed',
    span,
    `Ansible cannot read the encrypted file \`${span.source.name}\``,
    {
      help: 'run `ansible-inventory --list` on the same sources to see the error; its output may contain secrets',
    },
  );
}

function passwordFault(
  system: System,
  paths: readonly string[],
  { message }: Diagnostic,
): Diagnostic {
  const spans = paths.map((path) => fileStart(system, path));
  const names = spans.map(({ source }) => source.name);
  const culprit = spans.find(({ source }) => message.includes(source.name));
  const files = culprit ? [culprit.source.name] : names;
  const reason = /Decryption failed/i.test(message)
    ? 'a vault password is wrong or missing'
    : 'there is no vault password';
  return diagnostic(
    'import/encrypted-file',
    culprit ?? fileStart(system, paths[0] ?? ''),
    `${someNames(files)} ${agreeing(files, 'is', 'are')} encrypted, but ${reason}`,
    { help: 'pass the password with `--vault-password-file`, `--vault-id` or `--ask-vault-pass`' },
  );
}

/** Codes of syntax errors that Ansible tolerates. It also accepts most non-string keys. */
const tolerated = /empty|vault|duplicate-key|not-finite/;

function firstFault(system: System, paths: readonly string[], message: string): Span | undefined {
  const isAboutKeys = /\bkeys?\b/i.test(message);
  return paths
    .filter((path) => /\.ya?ml$/.test(path))
    .flatMap((path) => readSource(system, path).value ?? [])
    .flatMap((source) => parseDocument(source).diagnostics)
    .filter(({ severity, code }) => severity === 'error' && !tolerated.test(code))
    .find(({ code }) => isAboutKeys || code !== 'syntax/key-not-string')?.span;
}

/**
 * Reads the sources of an import. Their meaning comes from Ansible, and their outline comes from
 * scanning their text. A source that Ansible rejects or only partly reads is an error.
 */
import { join, resolve } from 'node:path';
import type { Diagnostic, Outcome } from '../../base/diagnostics/diagnostic.js';
import type { System } from '../../base/platform/system.js';
import type { Span } from '../../base/source/source.js';
import {
  ownersOf,
  parseReading,
  type AnsibleInventory,
} from '../../ansible/ask/ansible-document.js';
import type { AnsibleSession, LogEntry } from '../../ansible/ask/session.js';
import {
  failureDiagnostics,
  foldersOf,
  playbookFolderOf,
  startOfSources,
  type NamedSources,
} from '../../ansible/ask/failure-diagnostics.js';
import { originOfImport, type ImportOrigin } from './import-origin.js';
import {
  findComplaints,
  hasUnreadSource,
  logDiagnostics,
} from '../../ansible/ask/log-diagnostics.js';
import type { Omission } from '../../ansible/ask/omission.js';
import { Outline, type Owner } from '../../ansible/ask/outline/outline.js';
import {
  readOutline,
  type EncryptedFile,
  type InputFile,
} from '../../ansible/ask/outline/read-outline.js';
import { serveJson } from './serve-json.js';
import { emptyFolders, skippedFiles } from '../../ansible/ask/unused-files.js';
import {
  allVarsFiles,
  findSourceFiles,
  findVarsFiles,
  vaultedFiles,
  type SourceFiles,
  type VarsFiles,
} from '../../ansible/ask/source-files.js';
import { findSourceFolders } from '../../ansible/vars-files/play-settings.js';
import { openVarsFolders, type VarsFolder } from '../../inventory/vars-files/vars-folder.js';
import { addPlayGroups, findMisspeltGroups } from './play-groups.js';
import { checkLimits } from '../../ansible/ask/check-limits.js';
import type { KeptFiles } from './kept/kept-files.js';
import { reportUnimportedFiles } from './unimported-files.js';

export interface SourcesRequest extends NamedSources {
  /** Ansible's options for vault passwords. */
  readonly vault: readonly string[];
  /** Continue if Ansible skips files, and return a result even if it differs from the sources. */
  readonly force: boolean;
  readonly renameVariables: boolean;
  /** Leave encrypted variables files in place, and import none of their values. */
  readonly keepEncrypted?: boolean;
  /** Leave all variables files in place, and read only what the sources set inline. */
  readonly keepFiles?: boolean;
  /** The real paths of our own output, which a folder of sources may contain. */
  readonly ownFiles?: readonly string[];
  /** Selects the groups to add among those that have `group_vars`, but are not in the sources. */
  readonly keepsGroup?: (name: string) => boolean;
}

/** A variables file whose values are imported. */
export interface ImportedFile extends InputFile {
  readonly content: Owner;
}

export interface Sources {
  readonly inventory: AnsibleInventory;
  readonly outline: Outline;
  readonly encrypted: readonly EncryptedFile[];
  readonly varsFiles: readonly ImportedFile[];
  /** The absolute paths of the variables files that stay in place. The other fields ignore them. */
  readonly kept: readonly string[];
  /** Set if all variables files stay in place. */
  readonly keptFiles?: KeptFiles;
  readonly origin: ImportOrigin;
  /** The groups that were added because of their `group_vars`. */
  readonly playGroups: readonly string[];
  /** The absolute paths of the inventory files. */
  readonly files: readonly string[];
  /** The folders that Ansible has searched for `group_vars` and `host_vars`. */
  readonly varsParents: readonly string[];
  /** Those among them that hold a source. */
  readonly sourceFolders: readonly string[];
  /** The one among them that stands for the folder of the playbooks. */
  readonly playbookFolder: string;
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
  // The result is in memory beside the sources.
  const excess = checkLimits(system, session, request, 2);
  if (excess.length > 0) return { value: undefined, diagnostics: excess };
  const script = join(session.folder, 'script');
  const served = json === undefined ? undefined : serveJson(system, json, script);
  if (served !== undefined && served.value === undefined) return { ...served, value: undefined };
  const folders = foldersOf(system, session, request);
  const importedFolders = request.keepFiles ? [] : folders;
  const varsFolders = openVarsFolders(system, importedFolders, session.settings.varsExtensions);
  const kept = new Set(
    request.keepEncrypted ? vaultedFiles(system, allVarsFiles(varsFolders)) : [],
  );
  const args = [
    ...[...sources, ...(served ? [script] : [])].map((source) => `--inventory=${source}`),
    ...(playbookDir === undefined ? [] : [`--playbook-dir=${playbookDir}`]),
    ...request.vault,
  ];
  const { result, log: rawLog } = await session.readSources(args, {
    hidden: [...kept].map((path) => system.realPath(path)),
    skipped: request.ownFiles ?? [],
    is_inline_only: request.keepFiles === true,
    is_password_optional: request.keepFiles === true && request.vault.length === 0,
  });
  const log = rawLog.map((entry): LogEntry =>
    entry.source === script
      ? { ...entry, source: resolve(system.cwd, json ?? ''), isServed: true }
      : entry,
  );
  const inventory = parseReading(result);
  if (inventory === undefined || hasUnreadSource(system, log))
    return { value: undefined, diagnostics: failureDiagnostics(system, session, request, log) };
  const reading = { inventory, log, folders, varsFolders, kept };
  const { value, diagnostics } = await readFiles(system, session, request, reading);
  return { value, diagnostics: [...(served?.diagnostics ?? []), ...diagnostics] };
}

/** The files of the sources, without our own output. */
export function findImportedSources(
  system: System,
  { settings }: AnsibleSession,
  { sources, ownFiles = [] }: SourcesRequest,
): SourceFiles {
  const { read, skipped } = findSourceFiles(system, sources, settings);
  return { read: read.filter((path) => !ownFiles.includes(system.realPath(path))), skipped };
}

interface Reading {
  readonly inventory: AnsibleInventory;
  readonly log: readonly LogEntry[];
  readonly folders: readonly string[];
  readonly varsFolders: readonly VarsFolder[];
  readonly kept: ReadonlySet<string>;
}

async function readFiles(
  system: System,
  session: AnsibleSession,
  request: SourcesRequest,
  { inventory: original, log, folders, varsFolders, kept }: Reading,
): Promise<Outcome<Sources>> {
  const { settings } = session;
  const inventory = await addPlayGroups(
    session,
    original,
    varsFolders,
    request.keepsGroup ?? (() => false),
  );
  const vars = findVarsFiles(varsFolders, inventory);
  const { read, skipped } = findImportedSources(system, session, request);
  const plugins = new Map(log.map(({ source, plugin }) => [source, plugin]));
  const varsInputs = inputsOf(vars).filter(({ path }) => !kept.has(path));
  const { files, encrypted, omissions } = await readOutline(system, session, [
    ...[...new Set(read)].map((path) => ({ path, content: plugins.get(path) ?? 'unknown' })),
    ...varsInputs,
  ]);
  const outline = new Outline(files, new Set(inventory.groups.keys()), request.renameVariables);
  const span = startOfSources(system, request);
  const unused = [
    ...skippedFiles(system, skipped, request.force),
    ...reportUnimportedFiles(system, { sources: read, folders: varsFolders }, vars, inventory),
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
      varsFiles: varsInputs,
      kept: [...kept],
      origin,
      omissions,
      span,
      playGroups: [...inventory.groups.keys()].filter((name) => !original.groups.has(name)),
      files: read,
      varsParents: folders,
      sourceFolders: findSourceFolders(system, request.sources),
      playbookFolder: playbookFolderOf(system, session, request),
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

function inputsOf({ byGroup, byHost }: VarsFiles): ImportedFile[] {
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

/**
 * Writes files that are derived from other files, and keeps the protection of those. Only users who can read all sources
 * may read such a file, and Git commits no text in it that it ignores or encrypts in a source.
 */
import type { OpenInventory } from '../../ansible/layers/open-inventory.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { findLeaks } from '../../base/git/protection.js';
import type { System } from '../../base/platform/system.js';
import { writeFiles, type FailedWrite, type FileWrite } from '../../base/platform/write-files.js';
import { nowhere } from '../../base/source/source.js';
import { listAllFiles } from '../../inventory/resolve/host-files.js';
import type { ResolvedHost } from '../../inventory/resolve/resolve.js';

/** The sources of a derived file. */
export interface FileOrigin {
  readonly files: readonly string[];
  /** Folders whose permissions also restrict access to those files. */
  readonly folders?: readonly string[];
  /** True if the file contains decrypted data. Only its owner may then read it. */
  readonly isDecrypted?: boolean;
}

export interface DerivedFile extends FileWrite {
  readonly origin: FileOrigin;
  /** The files whose text it has; by default all those of its origin. */
  readonly sources?: readonly string[];
  /** True if it shows no value of an encrypted file. */
  readonly hidesSecrets?: boolean;
}

interface DerivedWrite<File> {
  /** The code of the error for text that would lose its protection. */
  readonly leakCode: Diagnostic['code'];
  readonly describeFailure: (failed: FailedWrite<File>) => Diagnostic;
  /** As for `writeFiles`. */
  readonly confirm?: () => boolean;
}

/** Writes all files or none, and returns the errors. */
export async function writeDerived<File extends DerivedFile>(
  system: System,
  files: readonly File[],
  { leakCode, describeFailure, confirm }: DerivedWrite<File>,
): Promise<readonly Diagnostic[]> {
  const leaks = findLeaks(
    system,
    files.map((file) => ({ sources: file.origin.files, ...file })),
  );
  if (leaks.length > 0)
    return leaks.map(({ message, help }) => diagnostic(leakCode, nowhere, message, { help }));
  const restricted = files.map((file) => ({
    ...file,
    ...permissionsFrom(system, file.mode ?? 0o644, file.origin),
    ...(file.replaces && { allowedMode: allowedModeFor(system, file.path, file.origin) }),
  }));
  const failed = await writeFiles(system, restricted, confirm);
  return failed === undefined ? [] : [describeFailure(failed)];
}

interface Permissions {
  readonly mode: number;
  /** The only group that may read it; undefined if any group may. */
  readonly group: number | undefined;
}

/**
 * Lists an inventory's files, the upstream files and states with any exports that it uses, the files
 * and snapshots of its host sources, and the `group_vars` and `host_vars` of `hosts`.
 */
export function originOf(
  { loaded, sourceFiles }: OpenInventory,
  hosts: readonly ResolvedHost[] = [],
): FileOrigin {
  const upstreams = loaded?.workspace.upstreams;
  const ownPaths = sourceFiles.map(({ path }) => path);
  const upstreamPaths = (upstreams?.uses ?? []).flatMap(({ result }) =>
    result.kind === 'failed' || result.exported === undefined ? [] : result.exported.source.path,
  );
  const usedUpstreams = new Set(upstreams?.uses.map(({ upstream }) => upstream));
  const statePaths = [...(upstreams?.states ?? [])].flatMap(([name, read]) =>
    read.kind === 'present' && usedUpstreams.has(name) ? [read.state.source.path] : [],
  );
  const varsPaths = listAllFiles(hosts)
    .filter(({ unread }) => unread === undefined)
    .map(({ vars }) => vars.source.path);
  const recordPaths = (loaded?.inventory.hosts ?? [])
    .flatMap(({ definition }) => [definition, ...(definition.amended?.by ?? [])])
    .flatMap(({ record }) => record?.source.path ?? []);
  return {
    files: [...new Set([ownPaths, upstreamPaths, statePaths, recordPaths, varsPaths].flat())],
  };
}

/** Adds the files from which excerpts of `diagnostics` are taken. */
export function withQuotedFiles(
  origin: FileOrigin,
  diagnostics: readonly Diagnostic[],
): FileOrigin {
  const quoted = diagnostics.map(({ span }) => span.source.path);
  return { ...origin, files: [...new Set([...origin.files, ...quoted])] };
}

const groupBits = 0o070;
const othersBits = 0o007;

/** The permission bits that an existing file may keep if its content is replaced by derived text. */
function allowedModeFor(system: System, path: string, origin: FileOrigin): number {
  const { mode, group } = permissionsFrom(system, 0o7777, origin);
  const hasOtherGroup = group !== undefined && system.machine().metadataOf(path)?.group !== group;
  return hasOtherGroup ? mode & ~groupBits : mode;
}

/** The permissions of a new file, which are at most `mode`. */
function permissionsFrom(system: System, mode: number, origin: FileOrigin): Permissions {
  const { files, folders = [], isDecrypted = false } = origin;
  const access = [
    ...files.map(accessTo(system, 0o4)),
    ...folders.map(accessTo(system, 0o1)),
  ].flatMap((source) => source ?? []);
  const isForGroup = !isDecrypted && access.every((source) => source.allowsGroup);
  const isForOthers = !isDecrypted && access.every((source) => source.allowsOthers);
  const groups = new Set(
    access.filter((source) => !source.allowsOthers).map((source) => source.group),
  );
  const [group] = groups;
  const deniedBits =
    (isForGroup && groups.size <= 1 ? 0 : groupBits) | (isForOthers ? 0 : othersBits);
  return { mode: mode & ~deniedBits, group: (deniedBits & groupBits) === 0 ? group : undefined };
}

/**
 * Returns a function that tests a permission bit in a path's "group" and "other" permissions. The
 * function returns undefined for special files such as pipes.
 */
function accessTo(
  system: System,
  bit: number,
): (
  path: string,
) =>
  | { readonly allowsGroup: boolean; readonly allowsOthers: boolean; readonly group: number }
  | undefined {
  return (path) => {
    const isOther = system.kindOf(path) === 'other';
    const metadata = isOther ? undefined : system.machine().metadataOf(path);
    return (
      metadata && {
        allowsGroup: (metadata.mode & (bit << 3)) !== 0,
        allowsOthers: (metadata.mode & bit) !== 0,
        group: metadata.group,
      }
    );
  };
}

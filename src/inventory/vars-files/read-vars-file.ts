/**
 * Reads one file of `group_vars` or `host_vars` as Ansible does. No message quotes the file, which may
 * hold secrets.
 */
import { fail, ok, type Result } from '../../base/data/result.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { VarsFile } from '../resolve/host-files.js';
import { withValue } from '../resolve/overlay.js';
import { maxFileBytes, type System } from '../../base/platform/system.js';
import { asSensitive } from '../../base/secrecy/secrecy.js';
import { displayName } from '../../base/source/display-name.js';
import { positionAt } from '../../base/source/position.js';
import { startOf, type Source } from '../../base/source/source.js';
import type { MapNode, Node } from '../../formats/yaml/node.js';
import { unlockHelp } from '../../base/source/git-crypt.js';
import { isGitCryptText, isVaultText } from '../../base/secrecy/vault-text.js';
import type { NotRead } from './file-text.js';

/** A file, and the group or host that it is for. */
export interface VarsPath extends Pick<VarsFile, 'kind' | 'owner'> {
  readonly path: string;
  /** True if the later of two vars plugins reads it. */
  readonly isOfLaterPlugin?: boolean;
}

/** What a file is read through. */
export interface VarsReader {
  readonly system: System;
  read(path: string): Result<Source, NotRead>;
  parse(source: Source): Result<Node, Diagnostic>;
  /** Whether git-crypt protects a file whose plain text `read` gives. */
  isUnlocked(path: string): boolean;
}

const reasons: Partial<Record<NotRead['failure'], string>> = {
  'not-text': 'is not UTF-8 text',
  'too-large': `is larger than the limit of ${maxFileBytes / 2 ** 20} MiB`,
};

/** An encrypted file is returned as unread: pass it to `decryptVarsFile`. */
export function readVarsFile(files: VarsReader, { kind, owner, path }: VarsPath): VarsFile {
  const read = files.read(path);
  const file = { kind, owner, isEncrypted: read.ok && isVaultText(read.value.text) };
  if (!read.ok) {
    const empty = { path, name: displayName(files.system, path), text: '' };
    return asUnread(file, empty, reasons[read.error.failure] ?? 'cannot be opened');
  }
  if (file.isEncrypted) return asUnread(file, read.value, 'is encrypted', adviseToOpen(read.value));
  const root = files.parse(read.value);
  if (!root.ok && root.error.code === 'syntax/too-large')
    return { ...file, vars: emptyMap(read.value), unread: root.error };
  const vars = parseVars(files, read.value);
  if (!vars.ok) return asUnread(file, read.value, vars.error);
  return files.isUnlocked(path)
    ? asDecrypted(file, vars.value)
    : { ...file, vars: vars.value, unread: undefined };
}

export const passwordHelp = 'pass its password with `--vault-password-file FILE` or `--vault-id`';

/** How to read a file that is encrypted as a whole. */
export function adviseToOpen({ text }: Source): string {
  return isGitCryptText(text) ? unlockHelp : passwordHelp;
}

/** Whether a warning has such advice. */
export function asksToOpen({ help }: Diagnostic): boolean {
  return help === passwordHelp || help === unlockHelp;
}

export function asDecrypted(file: Omit<VarsFile, 'vars' | 'unread'>, vars: MapNode): VarsFile {
  const entries = vars.entries.map((entry) => withValue(entry, asSensitive(entry.value)));
  return { ...file, isEncrypted: true, vars: { ...vars, entries }, unread: undefined };
}

export function asUnread(
  file: Omit<VarsFile, 'vars' | 'unread'>,
  source: Source,
  reason: string,
  help?: string,
): VarsFile {
  const owner = `of the ${file.kind === 'group_vars' ? 'group' : 'host'} \`${file.owner}\``;
  const message = `\`${source.name}\` ${reason}, and may override ${file.owner === '' ? 'any value' : `values ${owner}`}`;
  const span = startOf({ ...source, text: '' });
  const unread = diagnostic('ansible/unread-vars-file', span, message, { help });
  return { ...file, vars: emptyMap(source), unread };
}

function emptyMap(source: Source): MapNode {
  return { kind: 'map', entries: [], ...startOf(source) };
}

export function parseVars(files: VarsReader, source: Source): Result<MapNode> {
  const root = files.parse(source);
  if (!root.ok) {
    const { span, code } = root.error;
    return fail(`has an error in line ${positionAt(source, span.start).line} (${code})`);
  }
  if (isEmpty(root.value)) return ok(emptyMap(source));
  return root.value.kind === 'map' ? ok(root.value) : fail('is not a map of variables');
}

/** Whether Ansible refuses this as a file of `group_vars` or `host_vars`, or as the `vars` or `defaults` of a role. */
export function isNoMapOfVariables(root: Node): boolean {
  return root.kind !== 'map' && !isEmpty(root);
}

/** Ansible skips a file whose value is false to Python. */
function isEmpty(root: Node): boolean {
  if (root.kind === 'list') return root.items.length === 0;
  return root.kind === 'null' || ('value' in root && !root.value);
}

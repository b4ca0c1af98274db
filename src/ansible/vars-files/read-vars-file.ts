/**
 * Reads one file of `group_vars` or `host_vars` as Ansible does. No message quotes the file, which may
 * hold secrets.
 */
import { fail, ok, type Result } from '../../base/data/result.js';
import { diagnostic } from '../../base/diagnostics/diagnostic.js';
import { readSource } from '../../inventory/load/read-source.js';
import type { System } from '../../base/platform/system.js';
import type { VarsFile } from '../../inventory/resolve/host-files.js';
import { withValue } from '../../inventory/resolve/overlay.js';
import { asSensitive } from '../../base/secrecy/secrecy.js';
import { displayName } from '../../base/source/display-name.js';
import { positionAt } from '../../base/source/position.js';
import { startOf, type Source } from '../../base/source/source.js';
import type { MapNode, Node } from '../../formats/yaml/node.js';
import { parseDocument, type ParseText } from '../../formats/yaml/read/parse.js';
import type { VaultFault } from '../../formats/vault/identities.js';
import { parseAnsibleYaml } from '../../formats/yaml/read/ansible-yaml.js';

/** A file, and the group or host that it is for. */
export interface VarsPath extends Pick<VarsFile, 'kind' | 'owner'> {
  readonly path: string;
}

/** An encrypted file is returned as unread: pass it to `decryptVarsFile`. */
export function readVarsFile(
  system: System,
  { kind, owner, path }: VarsPath,
  parse: ParseText = parseDocument,
): VarsFile {
  const { value: source, diagnostics } = readSource(system, path);
  const file = { kind, owner, isEncrypted: source?.text.startsWith('$ANSIBLE_VAULT;') === true };
  if (source === undefined) {
    const isText = diagnostics[0]?.code !== 'load/not-text';
    const empty = { path, name: displayName(system.cwd, path), text: '' };
    return asUnread(file, empty, isText ? 'cannot be opened' : 'is not UTF-8 text');
  }
  if (file.isEncrypted) return asUnread(file, source, 'is encrypted', passwordHelp);
  const vars = parseVars(source, parse);
  return vars.ok
    ? { ...file, vars: vars.value, unread: undefined }
    : asUnread(file, source, vars.error);
}

/** The part of a `Keyring` that opens a file. */
export interface Decrypter {
  readonly isConfigured: boolean;
  decrypt(text: string): Promise<Result<{ readonly plaintext: string }, VaultFault>>;
}

export const passwordHelp = 'pass its password with `--vault-password-file FILE` or `--vault-id`';

/** Positions in the result count the lines of the decrypted text, as `ansible-vault view` shows it. */
export async function decryptVarsFile(file: VarsFile, keyring: Decrypter): Promise<VarsFile> {
  if (!file.isEncrypted || !keyring.isConfigured) return file;
  const { source } = file.vars;
  const decrypted = await keyring.decrypt(source.text);
  if (!decrypted.ok)
    return asUnread(
      file,
      source,
      `cannot be decrypted (${decrypted.error.message})`,
      decrypted.error.help,
    );
  const vars = parseVars({ ...source, text: decrypted.value.plaintext }, parseDocument);
  if (!vars.ok) return asUnread(file, source, vars.error);
  const entries = vars.value.entries.map((entry) => withValue(entry, asSensitive(entry.value)));
  return { ...file, vars: { ...vars.value, entries }, unread: undefined };
}

function asUnread(
  file: Omit<VarsFile, 'vars' | 'unread'>,
  source: Source,
  reason: string,
  help?: string,
): VarsFile {
  const message = `\`${source.name}\` ${reason}, and may override values of the ${file.kind === 'group_vars' ? 'group' : 'host'} \`${file.owner}\``;
  const span = startOf({ ...source, text: '' });
  const unread = diagnostic('ansible/unread-vars-file', span, message, { help });
  return { ...file, vars: emptyMap(source), unread };
}

function emptyMap(source: Source): MapNode {
  return { kind: 'map', entries: [], ...startOf(source) };
}

function parseVars(source: Source, parse: ParseText): Result<MapNode> {
  const root = parseAnsibleYaml(source, parse);
  if (!root.ok) {
    const { span, code } = root.error;
    return fail(`has an error in line ${positionAt(source, span.start).line} (${code})`);
  }
  if (isEmpty(root.value)) return ok(emptyMap(source));
  return root.value.kind === 'map' ? ok(root.value) : fail('is not a map of variables');
}

/** Ansible skips a file whose value is false to Python. */
function isEmpty(root: Node): boolean {
  if (root.kind === 'list') return root.items.length === 0;
  return root.kind === 'null' || ('value' in root && !root.value);
}

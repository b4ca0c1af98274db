/**
 * Reads one file of `group_vars` or `host_vars` as Ansible does: as JSON if it is that, otherwise as
 * YAML in which the last of two equal keys wins. No message quotes the file, which may hold secrets.
 */
import { memo } from '../../base/data/memo.js';
import { fail, ok, type Result } from '../../base/data/result.js';
import type { Code } from '../../base/diagnostics/codes.js';
import { diagnostic } from '../../base/diagnostics/diagnostic.js';
import { readSource } from '../../inventory/load/read-source.js';
import type { System } from '../../base/platform/system.js';
import type { VarsFile } from '../../inventory/resolve/host-files.js';
import { withValue } from '../../inventory/resolve/overlay.js';
import { asSensitive } from '../../base/secrecy/secrecy.js';
import { displayName } from '../../base/source/display-name.js';
import { positionAt } from '../../base/source/position.js';
import { startOf, type Source } from '../../base/source/source.js';
import type { Entry, MapNode, Node } from '../../formats/yaml/node.js';
import { readJson } from '../../formats/yaml/read/json.js';
import { parseDocument, type ParseText } from '../../formats/yaml/read/parse.js';
import type { VaultFault } from '../../formats/vault/identities.js';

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

/** Errors in an inventory that Ansible accepts in a file of its own. */
const tolerated: ReadonlySet<Code> = new Set([
  'syntax/empty',
  'syntax/duplicate-key',
  'syntax/key-not-string',
]);

function parseVars(source: Source, parse: ParseText): Result<MapNode> {
  const json = /^\s*\{/.test(source.text) ? readJson(source) : undefined;
  if (json?.ok === true && json.value.kind === 'map') return ok(json.value);
  const { value: document, diagnostics } = parse(source);
  const error = diagnostics.find(
    ({ severity, code }) => severity === 'error' && !tolerated.has(code),
  );
  if (error !== undefined)
    return fail(
      `has an error in line ${positionAt(source, error.span.start).line} (${error.code})`,
    );
  if (document.usesMarkers) return fail('has a merge marker, which only an inventory may have');
  const { root, repeats } = document;
  if (root === undefined || isEmpty(root)) return ok(emptyMap(source));
  const vars = repeats === undefined || repeats.size === 0 ? root : keepLastKeys(root, repeats);
  return vars.kind === 'map' ? ok(vars) : fail('is not a map of variables');
}

/** Ansible skips a file whose value is false to Python. */
function isEmpty(root: Node): boolean {
  if (root.kind === 'list') return root.items.length === 0;
  return root.kind === 'null' || ('value' in root && !root.value);
}

function keepLastKeys(root: Node, repeats: ReadonlyMap<number, Entry>): Node {
  const results = new Map<Node, Node>();
  const rebuild = (node: Node): Node =>
    memo(results, node, () => {
      if (node.kind === 'list') return { ...node, items: node.items.map(rebuild) };
      if (node.kind !== 'map') return node;
      const entries = node.entries.map((first) => repeats.get(first.start) ?? first);
      return { ...node, entries: entries.map((entry) => withValue(entry, rebuild(entry.value))) };
    });
  return rebuild(root);
}

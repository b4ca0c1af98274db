/**
 * Turns the sensitive strings of a new state into vault text. A secret that has not changed keeps its text, so that the
 * state changes only if a value does. Only this module and `match-passwords.ts` decrypt the values of a state.
 */
import {
  diagnostic,
  hasErrors,
  type Diagnostic,
  type Outcome,
} from '../../base/diagnostics/diagnostic.js';
import { isSensitive } from '../../base/secrecy/secrecy.js';
import {
  findEntry,
  type Entry,
  type Node,
  type StringNode,
  type UnsafeNode,
  type VaultNode,
} from '../../formats/yaml/node.js';
import { pushAll } from '../../base/data/arrays.js';
import { pathText } from '../../base/text/path-text.js';
import { spanOf } from '../../base/source/source.js';
import { isCovered, pathsBelow, sensitivePaths, type PartPath } from '../types/sensitive-fields.js';
import type { VaultFault } from '../../formats/vault/identities.js';
import type { Keyring } from '../../formats/vault/keyring.js';
import { parseVaultText } from '../../formats/vault/vault-text.js';
import { isSameValue } from './changes.js';
import { locationOfState, type StateDeclaration } from './declaration.js';
import type { ExportContent } from './envelope.js';
import type { PublishableExport, Published } from './publish.js';

export interface Encryption {
  readonly keyring: Keyring;
  readonly declared: readonly PublishableExport[];
  readonly declaration: StateDeclaration;
  /** The exports of the current state. */
  readonly stored: ReadonlyMap<string, ExportContent> | undefined;
  /** The names of the exports that this run sets. */
  readonly supplied: ReadonlySet<string>;
  /** True to store secrets unencrypted if they cannot be encrypted. Applies only to file states. */
  readonly allowSensitive: boolean;
  /** True to re-encrypt values that have a different label or password. */
  readonly rekey: boolean;
}

/** The context for encrypting one export. */
interface Task extends Encryption {
  readonly target: PublishableExport;
  /** Where its value comes from in this run. */
  readonly origin: 'declared' | 'supplied' | 'kept';
  readonly diagnostics: Diagnostic[];
}

/** A part of an export's value. */
interface ExportPart {
  /** Starts with the name of the export. */
  readonly keys: readonly (string | number)[];
  readonly secretPaths: readonly PartPath[];
  /** The value at the same path in the current state. */
  readonly previous: Node | undefined;
}

/** Reports at most one error for each export. Asks for no password if there already is an error. */
export async function encryptExports(
  published: Outcome<Published>,
  encryption: Encryption,
): Promise<Outcome<Published>> {
  if (hasErrors(published.diagnostics)) return published;
  const exports = new Map(published.value.exports);
  const diagnostics = [...published.diagnostics];
  for (const target of encryption.declared) {
    const { name } = target;
    const content = exports.get(name);
    if (content === undefined) continue;
    const externalOrigin = encryption.supplied.has(name) ? 'supplied' : 'kept';
    const origin = content.origin === 'declared' ? 'declared' : externalOrigin;
    const task: Task = { ...encryption, target, origin, diagnostics: [] };
    const value = await encryptPart(task, content.value, {
      keys: [name],
      secretPaths: sensitivePaths(content),
      previous: encryption.stored?.get(name)?.value,
    });
    exports.set(name, { ...content, value });
    pushAll(diagnostics, task.diagnostics.slice(-1));
  }
  return { value: { ...published.value, exports }, diagnostics };
}

async function encryptPart(task: Task, node: Node, part: ExportPart): Promise<Node> {
  if (task.diagnostics.at(-1)?.severity === 'error') return node;
  if (node.kind === 'vault') return await checkVaultText(task, node, part);
  if (node.kind === 'map') {
    const entries: Entry[] = [];
    for (const entry of node.entries)
      entries.push({
        ...entry,
        value: await encryptPart(task, entry.value, partAt(part, entry.key)),
      });
    return { ...node, entries };
  }
  if (node.kind === 'list') {
    const items: Node[] = [];
    for (const item of node.items)
      items.push(await encryptPart(task, item, partAt(part, items.length)));
    return { ...node, items };
  }
  if (node.kind === 'null' || !isCovered([], part.secretPaths)) return node;
  const isString = node.kind === 'string' || node.kind === 'unsafe';
  if (isString && (task.keyring.isConfigured || task.rekey || part.previous?.kind === 'vault'))
    return await encryptString(task, node, part);
  const isAllowed = task.allowSensitive && task.declaration.type === 'file';
  if (!isAllowed && !wasAllowed(node, part)) task.diagnostics.push(refusal(task, part, isString));
  return node;
}

function partAt({ keys, secretPaths, previous }: ExportPart, key: string | number): ExportPart {
  const isKey = typeof key === 'string';
  const item = previous?.kind === 'list' && !isKey ? previous.items[key] : undefined;
  return {
    keys: [...keys, key],
    secretPaths: pathsBelow(secretPaths, isKey ? key : undefined),
    previous: previous?.kind === 'map' && isKey ? findEntry(previous, key)?.value : item,
  };
}

/** Whether the state already holds the same secret unencrypted. */
function wasAllowed(node: Node, { previous }: ExportPart): boolean {
  return previous !== undefined && isSensitive(previous) && isSameValue(node, previous);
}

async function encryptString(
  task: Task,
  node: StringNode | UnsafeNode,
  part: ExportPart,
): Promise<Node> {
  const { keyring, rekey } = task;
  const { previous } = part;
  if (previous?.kind === 'vault' && parseVaultText(previous.value).ok) {
    const old = await keyring.decrypt(previous.value);
    if (old.ok && old.value.plaintext === node.value && (old.value.isCurrent || !rekey))
      return vaultNode(node, previous.value);
    // Continuing with a wrong password would lock out every play that uses the secret.
    if (!old.ok && !rekey) {
      const help =
        task.origin === 'kept'
          ? old.error.help
          : `${old.error.help}; to replace the password too, add \`--rekey\``;
      return refuse(task, node, `cannot compare ${nameOf(part)} with its applied value`, {
        ...old.error,
        help,
      });
    }
  }
  const encrypted = await keyring.encrypt(node.value);
  if (encrypted.ok) return vaultNode(node, encrypted.value);
  if (task.origin === 'kept' && !rekey && wasAllowed(node, part)) return node;
  return refuse(task, node, `cannot encrypt ${nameOf(part)}`, encrypted.error);
}

/**
 * Validates existing vault text, and rekeys it on request. Vault text that comes from the inventory
 * or an upstream is returned unchanged.
 */
async function checkVaultText(task: Task, node: VaultNode, part: ExportPart): Promise<Node> {
  const { origin, target } = task;
  if (origin === 'declared') return node;
  const parsed = parseVaultText(node.value);
  if (parsed.ok) return task.rekey ? await encryptAgain(task, node, part) : node;
  task.diagnostics.push(
    diagnostic(
      origin === 'kept' && !task.rekey ? 'state/damaged-secret' : 'state/vault',
      target,
      `the vault text of ${nameOf(part)} is damaged: ${parsed.error}`,
      { help: `set the value again with \`--set ${target.name}=-\`` },
    ),
  );
  return node;
}

async function encryptAgain(task: Task, node: VaultNode, part: ExportPart): Promise<Node> {
  const action = `cannot rekey ${nameOf(part)}`;
  const old = await task.keyring.decrypt(node.value);
  if (!old.ok)
    return refuse(task, node, action, {
      ...old.error,
      help: `${old.error.help}; if it is lost, add \`--set ${task.target.name}=-\``,
    });
  if (old.value.isCurrent) return node;
  if (old.value.plaintext.includes('\ufffd'))
    return refuse(task, node, action, {
      message: 'its content is not UTF-8 text',
      help: 'run `ansible-vault rekey` on its vault text, and set the export to the result',
    });
  const encrypted = await task.keyring.encrypt(old.value.plaintext);
  return encrypted.ok
    ? { ...node, value: encrypted.value }
    : refuse(task, node, action, encrypted.error);
}

function vaultNode(plaintext: Node, text: string): VaultNode {
  return { kind: 'vault', value: text, sensitive: true, ...spanOf(plaintext) };
}

function nameOf({ keys }: ExportPart): string {
  return `\`${pathText(keys)}\``;
}

function refuse(task: Task, node: Node, action: string, { message, help }: VaultFault): Node {
  task.diagnostics.push(diagnostic('state/vault', task.target, `${action}: ${message}`, { help }));
  return node;
}

function refusal({ target, declaration }: Task, part: ExportPart, isString: boolean): Diagnostic {
  const reason = isString ? 'no vault password is available' : 'only strings can be encrypted';
  const fix = isString
    ? 'pass `--vault-id LABEL@FILE`, or set `vault_password_file` in ansible.cfg'
    : 'make it a string, or mark only the secret fields of the type as `sensitive`';
  const flag =
    declaration.type === 'file'
      ? 'stores it unencrypted in a file that only you can read'
      : 'works only for a state in a local file';
  return diagnostic(
    'state/sensitive',
    target,
    `${nameOf(part)} is sensitive, but would be stored unencrypted in \`${locationOfState(declaration)}\`: ${reason}`,
    { help: `${fix}; \`--allow-sensitive\` ${flag}` },
  );
}

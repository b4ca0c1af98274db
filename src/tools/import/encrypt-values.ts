/**
 * Re-encrypts each string from an encrypted file as inline vault text, using that file's password
 * and label. This happens before planning, so no later step sees the plaintext. A value whose
 * origin is uncertain counts as secret.
 */
import { holdsTemplate } from '@inventory-script/jinja/template-markers';
import { diagnostic, type Diagnostic, type Outcome } from '../../base/diagnostics/diagnostic.js';
import type { Node } from '../../formats/yaml/node.js';
import { pushAll } from '../../base/data/arrays.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { asSensitive } from '../../base/secrecy/secrecy.js';
import {
  ownersOf,
  variablesOf,
  withVariables,
  type AnsibleInventory,
} from '../../ansible/ask/ansible-document.js';
import type { AnsibleSession } from '../../ansible/ask/session.js';
import { mapAllLeaves, mapLeaves } from '../../ansible/ask/leaves.js';
import { hasValue } from '../../ansible/ask/outline/notation.js';
import type { Owner } from '../../ansible/ask/outline/outline.js';
import type { EncryptedFile } from '../../ansible/ask/outline/read-outline.js';
import type { Sources } from './read-sources.js';

interface EncryptedInventory {
  readonly inventory: AnsibleInventory;
  /** The number of strings that were encrypted again. */
  readonly count: number;
  /** Whether a part of an encrypted file stays unencrypted. */
  readonly isDecrypted: boolean;
}

/** A scalar from an encrypted file. */
interface Secret {
  readonly file: EncryptedFile;
  readonly path: string;
  readonly leaf: Node;
}

/**
 * Encrypts the strings from encrypted files. A value that cannot be encrypted is an error, or a
 * warning with `allowDecrypted`.
 */
export async function encryptValues(
  session: AnsibleSession,
  sources: Sources,
  allowDecrypted: boolean,
): Promise<Outcome<EncryptedInventory>> {
  const { inventory, encrypted } = sources;
  if (encrypted.length === 0)
    return { value: { inventory, count: 0, isDecrypted: false }, diagnostics: [] };
  const secrets = findSecrets(sources);
  const secretsByFile = groupedBy(secrets.values(), ({ file }) => file);
  const vaultTexts = new Map<Secret, string | undefined>();
  const diagnostics: Diagnostic[] = [];
  for (const file of encrypted) {
    const fileSecrets = secretsByFile.get(file) ?? [];
    const strings = fileSecrets.filter(({ leaf }) => canEncrypt(leaf));
    const { result } = await session.encrypt(
      file.vaultText,
      strings.map(({ path, leaf }) => [path, textOf(leaf)]),
    );
    if (result === undefined)
      diagnostics.push(
        diagnostic(
          'import/ansible-failed',
          file.span,
          'Ansible cannot encrypt the values of this file',
        ),
      );
    for (const [index, secret] of strings.entries()) vaultTexts.set(secret, result?.[index]);
    pushAll(
      diagnostics,
      reportUnencrypted(
        file,
        fileSecrets.filter(({ leaf }) => !canEncrypt(leaf)),
        allowDecrypted,
      ),
    );
  }
  const replace = (leaf: Node, path: string): Node => {
    const secret = secrets.get(keyOf(leaf, path));
    if (secret === undefined || leaf.kind === 'unset') return leaf;
    const value = vaultTexts.get(secret);
    return value === undefined ? asSensitive(leaf) : { ...leaf, kind: 'vault', value };
  };
  return {
    value: {
      inventory: withVariables(inventory, (owners) => mapAllLeaves(owners, replace)),
      count: vaultTexts.size,
      isDecrypted: diagnostics.length > 0,
    },
    diagnostics,
  };
}

/** Ansible evaluates a template in an encrypted file, but not every version does so in inline vault text. */
function canEncrypt(leaf: Node): boolean {
  return leaf.kind === 'unsafe' || (leaf.kind === 'string' && !holdsTemplate(leaf.value));
}

function textOf(leaf: Node): string {
  return 'value' in leaf ? String(leaf.value) : '';
}

/** Equal values of a variable get the same vault text, so that they stay equal. */
function keyOf(leaf: Node, path: string): string {
  return JSON.stringify([path, leaf.kind, textOf(leaf)]);
}

function findSecrets({ inventory, outline, encrypted }: Sources): ReadonlyMap<string, Secret> {
  const secrets = new Map<string, Secret>();
  const add = (
    name: string,
    value: Node,
    fileOf: (leaf: Node) => EncryptedFile | undefined,
  ): Node =>
    mapLeaves(value, name, (leaf, path) => {
      const [file, key] = [fileOf(leaf), keyOf(leaf, path)];
      if (file !== undefined && leaf.kind !== 'vault' && !secrets.has(key))
        secrets.set(key, { file, path, leaf });
      return leaf;
    });
  const idOf = (owner?: Owner): string => (owner ? `${owner.kind} ${owner.name}` : 'any');
  const filesByOwner = groupedBy(encrypted, ({ owner }) => idOf(owner));
  const computed: (readonly [string, Node])[] = [];
  for (const owner of ownersOf(inventory)) {
    const files = [idOf(), idOf(owner)].flatMap((id) => filesByOwner.get(id) ?? []);
    for (const [name, value] of variablesOf(inventory, owner)) {
      const item = outline.variableOf(owner, name);
      const file = files.findLast(({ variables }) => variables?.has(name) ?? true);
      if (file !== undefined && !(item && hasValue(item, value))) add(name, value, () => file);
      else if (item === undefined) computed.push([name, value]);
    }
  }
  // A plugin such as `constructed` can copy a secret into another variable.
  const strings = [...secrets.values()].filter(
    ({ leaf }) => canEncrypt(leaf) && textOf(leaf) !== '',
  );
  for (const [name, value] of computed)
    add(name, value, (leaf) =>
      canEncrypt(leaf)
        ? strings.find((secret) => textOf(leaf).includes(textOf(secret.leaf)))?.file
        : undefined,
    );
  return secrets;
}

const typeNames: Partial<Record<Node['kind'], string>> = {
  string: 'a template',
  int: 'a number',
  float: 'a number',
  bool: 'a boolean',
};

function reportUnencrypted(
  file: EncryptedFile,
  secrets: readonly Secret[],
  isAllowed: boolean,
): Diagnostic[] {
  const parts = new Set([
    ...(file.owner === undefined ? ['the names of its hosts and groups'] : []),
    ...secrets.map(({ path, leaf }) => `\`${path}\` (${typeNames[leaf.kind] ?? leaf.kind})`),
  ]);
  if (parts.size === 0) return [];
  const message = `parts of \`${file.span.source.name}\` ${isAllowed ? 'are' : 'would be'} written unencrypted, because \`!vault\` only holds plain strings: ${[...parts].join(', ')}`;
  if (isAllowed)
    return [{ ...diagnostic('import/encrypted-file', file.span, message), severity: 'warning' }];
  return [
    diagnostic('import/encrypted-file', file.span, message, {
      help: `${file.owner ? 'pass `--keep-encrypted` to leave the file in place; or, ' : ''}if they are not secret, pass \`--allow-decrypted\`; other strings stay encrypted`,
    }),
  ];
}

/**
 * Adds no further password to a vault ID of a state. A mistyped or retired one would make some
 * secrets unreadable for plays that have only the right one.
 */
import { pushAll } from '../../base/data/arrays.js';
import {
  diagnostic,
  hasErrors,
  type Diagnostic,
  type Outcome,
} from '../../base/diagnostics/diagnostic.js';
import type { Span } from '../../base/source/source.js';
import type { Keyring } from '../../formats/vault/keyring.js';
import { parseVaultText } from '../../formats/vault/vault-text.js';
import type { ExportContent } from './envelope.js';
import { vaultTextsIn } from './protection.js';
import type { PublishableExport } from './publish.js';
import { mapScalars } from '../../formats/yaml/walk.js';

type Exports = ReadonlyMap<string, ExportContent>;

interface PasswordCheck {
  readonly keyring: Keyring;
  readonly declared: readonly PublishableExport[];
  /** The position for an export that is not declared. */
  readonly declaration: Span;
  /** The exports of the current state. */
  readonly stored: Exports | undefined;
}

interface Secret {
  readonly name: string;
  readonly label: string;
  readonly text: string;
  readonly span: Span;
  /** True if the inventory or an upstream provides the text, so that `apply` cannot rekey it. */
  readonly isForeign: boolean;
}

/** Compares the password of each new secret with that of the other secrets of its vault ID. */
export async function checkNewSecrets(
  exports: Exports,
  check: PasswordCheck,
): Promise<readonly Diagnostic[]> {
  const stored = listSecrets(check.stored, check);
  const storedTexts = new Set(stored.map(({ text }) => text));
  const secrets = listSecrets(exports, check);
  const isNew = ({ text, isForeign }: Secret): boolean => !isForeign && !storedTexts.has(text);
  const accepted = secrets.filter((secret) => !isNew(secret));
  const diagnostics: Diagnostic[] = [];
  for (const secret of secrets.filter(isNew)) {
    const peers = accepted.filter(({ label }) => label === secret.label);
    const own = peers.filter(({ isForeign }) => !isForeign);
    const rivals = own.length > 0 ? own : peers;
    // A state can already have several passwords for a vault ID, and each secret may keep its own.
    const replaced = stored.filter(
      ({ name, label }) => name === secret.name && label === secret.label,
    );
    const problem =
      rivals.length === 0
        ? undefined
        : await compare(check.keyring, secret, [...rivals, ...replaced]);
    if (problem !== undefined) diagnostics.push(problem);
    if (problem?.severity === 'error') break;
    accepted.push(secret);
  }
  return diagnostics;
}

async function compare(
  keyring: Keyring,
  secret: Secret,
  peers: readonly Secret[],
): Promise<Diagnostic | undefined> {
  const [peer] = peers;
  if (peer === undefined) return undefined;
  const opened = await keyring.decrypt(secret.text);
  if (opened.ok && peers.some(({ text }) => opened.value.opens(text))) return undefined;
  const { name, label, span } = secret;
  if (!opened.ok && !(await keyring.decrypt(peer.text)).ok)
    return diagnostic(
      'state/mixed-passwords',
      span,
      `cannot check that \`${name}\` has the password of \`${peer.name}\`: ${opened.error.message}`,
      { help: opened.error.help },
    );
  const message = `\`${name}\` and \`${peer.name}\` have the vault ID \`${label}\`, but different passwords`;
  return peer.isForeign
    ? diagnostic('state/mixed-passwords', span, message, {
        help: 'if both passwords are right, give each a vault ID of its own',
      })
    : diagnostic('state/vault', span, message, {
        help: `use the password of \`${peer.name}\`, or another vault ID; to change the password, pass the old one with \`--vault-id\` and the new one with \`--new-vault-id\``,
      });
}

/** Gives the secrets of an earlier version the password that the current state has. */
export async function rekeyRestored(
  exports: Exports,
  check: PasswordCheck,
): Promise<Outcome<Exports>> {
  const current = listSecrets(check.stored, check).filter(({ isForeign }) => !isForeign);
  const currentTexts = new Set(current.map(({ text }) => text));
  const replacements = new Map<string, string>();
  const diagnostics: Diagnostic[] = [];
  for (const secret of listSecrets(exports, check)) {
    if (secret.isForeign || currentTexts.has(secret.text) || hasErrors(diagnostics)) continue;
    const successor =
      current.find(({ name }) => name === secret.name) ??
      current.find(({ label }) => label === secret.label);
    if (successor === undefined) continue;
    const peers = current.filter(({ label }) => label === secret.label);
    if (successor.name !== secret.name && (await sharesPassword(check.keyring, secret, peers)))
      continue;
    const rekeyed = await rekeyLike(check.keyring, secret, successor);
    replacements.set(secret.text, rekeyed.value);
    pushAll(diagnostics, rekeyed.diagnostics);
  }
  const replace = (content: ExportContent): ExportContent => ({
    ...content,
    value: mapScalars(content.value, (node) =>
      node.kind === 'vault' ? { ...node, value: replacements.get(node.value) ?? node.value } : node,
    ),
  });
  return {
    value: new Map([...exports].map(([name, content]) => [name, replace(content)])),
    diagnostics,
  };
}

async function sharesPassword(
  keyring: Keyring,
  { text }: Secret,
  peers: readonly Secret[],
): Promise<boolean> {
  const opened = await keyring.decrypt(text);
  return opened.ok && peers.some((peer) => opened.value.opens(peer.text));
}

async function rekeyLike(
  keyring: Keyring,
  { name, label, text, span }: Secret,
  successor: Secret,
): Promise<Outcome<string>> {
  const keep = (...diagnostics: Diagnostic[]): Outcome<string> => ({ value: text, diagnostics });
  const current = await keyring.decrypt(successor.text);
  if (current.ok && label === successor.label && current.value.opens(text)) return keep();
  const old = await keyring.decrypt(text);
  // Content that is not UTF-8 would be damaged by encrypting it again.
  if (current.ok && old.ok && !old.value.plaintext.includes('\ufffd'))
    return { value: current.value.encryptAlike(old.value.plaintext), diagnostics: [] };
  if (!current.ok && !old.ok && label === successor.label)
    return keep(
      diagnostic(
        'state/mixed-passwords',
        span,
        `cannot check that the restored \`${name}\` has the current password: ${current.error.message}`,
        {
          help: 'if the password has changed since that version, run `apply` with the old password as `--vault-id` and the current one as `--new-vault-id`, which rekeys it',
        },
      ),
    );
  return keep(
    diagnostic(
      'state/vault',
      span,
      `cannot restore \`${name}\`: the password of the state has changed since that version`,
      {
        help: `pass the earlier and the current password, each with \`--vault-id LABEL@FILE\`, to encrypt it again; or set it with \`apply --set ${name}=-\``,
      },
    ),
  );
}

/** The intact vault texts of some exports. */
function listSecrets(
  exports: Exports | undefined,
  { declared, declaration }: PasswordCheck,
): readonly Secret[] {
  const targets = new Map(declared.map((target) => [target.name, target]));
  return [...(exports ?? [])].flatMap(([name, { value }]) => {
    const target = targets.get(name);
    const foreign = new Set(target?.value && vaultTextsIn(target.value));
    return vaultTextsIn(value).flatMap((text) => {
      const parsed = parseVaultText(text);
      return parsed.ok
        ? [
            {
              name,
              label: parsed.value.label,
              text,
              span: target ?? declaration,
              isForeign: foreign.has(text),
            },
          ]
        : [];
    });
  });
}

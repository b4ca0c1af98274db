/**
 * Rereads the files that Ansible read, to build their outline. For encrypted files, only the keys
 * are kept.
 */
import { readSource } from '../../../inventory/load/read-source.js';
import type { System } from '../../../base/platform/system.js';
import { counted } from '../../../base/text/counted.js';
import { startOf, type Source, type Span } from '../../../base/source/source.js';
import type { AnsibleSession } from '../session.js';
import type { Omission } from '../omission.js';
import { attachComments } from './attach-comments.js';
import {
  createItem,
  subtreeOf,
  type Item,
  type ScannedFile,
} from '../../../formats/inventory-text/item.js';
import type { OutlinedFile, Owner } from './outline.js';
import { scanIni } from '../../../formats/inventory-text/scan-ini.js';
import { scanYaml } from '../../../formats/inventory-text/scan-yaml.js';
import { isVaultText } from '../../../base/secrecy/vault-text.js';

export interface InputFile {
  readonly path: string;
  /** The plugin that read an inventory, or the owner of a variables file. */
  readonly content: string | Owner;
}

/** A file that is encrypted as a whole. */
export interface EncryptedFile {
  /** A span at the start of the file. It does not carry the file's text. */
  readonly span: Span;
  readonly vaultText: string;
  /** Undefined for an inventory. */
  readonly owner: Owner | undefined;
  /** The names of its variables; undefined if they cannot be determined. */
  readonly variables: ReadonlySet<string | undefined> | undefined;
}

interface OutlineReading {
  readonly files: OutlinedFile[];
  readonly encrypted: EncryptedFile[];
  /** The comments that are not in `files`. */
  readonly omissions: Omission[];
}

/** Reads the outline of each file, in the order of `inputs`. */
export async function readOutline(
  system: System,
  session: AnsibleSession,
  inputs: readonly InputFile[],
): Promise<OutlineReading> {
  const reading: OutlineReading = { files: [], encrypted: [], omissions: [] };
  for (const { path, content } of inputs) {
    const source = content === 'script' ? undefined : readSource(system, path).value;
    if (source === undefined) continue;
    const isEncrypted = isVaultText(source.text);
    const text = isEncrypted ? (await session.decrypt([source.text])).result?.[0] : source.text;
    addFile(reading, { ...source, text: text ?? '' }, content, isEncrypted ? source : undefined);
  }
  return reading;
}

/** `vault` is the encrypted form of `source`, if it has one. */
function addFile(
  reading: OutlineReading,
  source: Source,
  content: InputFile['content'],
  vault: Source | undefined,
): void {
  const span = startOf({ ...source, text: '' });
  let scanned: ScannedFile | undefined;
  if (typeof content !== 'string' || content === 'ini' || content === 'yaml') {
    scanned = content === 'ini' ? scanIni(source) : scanYaml(source);
    if (scanned !== undefined)
      reading.files.push({
        root: vault ? keysOnly(scanned.root, span) : withComments(scanned),
        content,
      });
  }
  if (vault !== undefined) reading.encrypted.push(encryptedFile(vault, content, scanned));
  else if (scanned !== undefined) return;
  const count = (scanned?.comments ?? source.text.match(/^[ \t]*#/gm) ?? []).length;
  const reason = vault ? 'the file is encrypted' : 'the file is not a plain INI or YAML inventory';
  if (count > 0)
    reading.omissions.push({
      kind: 'comment',
      count,
      span,
      text: `${counted(count, 'comment')}, because ${reason}`,
    });
}

function withComments(scanned: ScannedFile): Item {
  const root = attachComments(scanned);
  if (root.form === 'flow') for (const item of subtreeOf(root)) item.form = 'json';
  return root;
}

function keysOnly({ key, children }: Item, span: Span): Item {
  return createItem(span, {
    key,
    form: 'encrypted',
    children: children.map((child) => keysOnly(child, span)),
  });
}

function encryptedFile(
  source: Source,
  content: InputFile['content'],
  scanned: ScannedFile | undefined,
): EncryptedFile {
  const owner = typeof content === 'string' ? undefined : content;
  const keys = owner && scanned?.root.children.map(({ key }) => key);
  const areNames = keys?.every((key) =>
    /^(?!(?:yes|no|on|off|true|false|null)$)[a-z_]/i.test(key ?? ''),
  );
  return {
    span: startOf({ ...source, text: '' }),
    vaultText: source.text,
    owner,
    variables: areNames === true && scanned?.root.source.text !== '' ? new Set(keys) : undefined,
  };
}

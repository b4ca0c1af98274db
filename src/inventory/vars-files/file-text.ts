/** Turns the bytes of one of Ansible's own files into its text, and the text into a syntax tree. */
import { oncePerObject, memo } from '../../base/data/memo.js';
import { fail, ok, type Result } from '../../base/data/result.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { FileRead, Unreadable } from '../../base/platform/system.js';
import { gitCryptMark } from '../../base/secrecy/vault-text.js';
import { decodeText } from '../../base/source/decode.js';
import { isGitCrypt } from '../../base/source/git-crypt.js';
import type { Source } from '../../base/source/source.js';
import type { Node } from '../../formats/yaml/node.js';
import { parseAnsibleYaml } from '../../formats/yaml/read/ansible-yaml.js';
import type { ParseText } from '../../formats/yaml/read/parse.js';
import { readSopsValues } from '../../formats/yaml/read/sops-values.js';
import { startTally, refuseTooLarge } from '../../formats/yaml/read/too-large.js';

export type NotRead = Unreadable | { readonly failure: 'not-text'; readonly detail: string };

/** Two revisions share the bytes of an equal file. */
const decodeOnce = /* @__PURE__ */ oncePerObject((bytes: Uint8Array) => decodeText(bytes));

/** A file that git-crypt has locked reads as a vault. */
export function textOfFile(read: FileRead): Result<string, NotRead> {
  if (!('bytes' in read)) return fail(read);
  if (isGitCrypt(read.bytes)) return ok(gitCryptMark + Buffer.from(read.bytes).toString('base64'));
  const decoded = decodeOnce(read.bytes);
  return decoded.ok
    ? ok(decoded.value.text)
    : fail({ failure: 'not-text', detail: 'it is not UTF-8 text' });
}

/**
 * Returns a function that parses a file as Ansible does, and one of SOPS as its plugins do. The error may quote the file.
 * Each path counts against the heap. Once a file does not fit, all further ones get its error.
 */
export function createAnsibleParser(
  parseText?: ParseText,
): (source: Source) => Result<Node, Diagnostic> {
  const [tally, refusals] = [startTally(), new Map<string, Diagnostic | undefined>()];
  let first: Diagnostic | undefined;
  return oncePerObject((source: Source) => {
    const refusal = memo(refusals, source.path, () => (first ??= refuseTooLarge(source, tally)));
    const root = refusal ? fail(refusal) : parseAnsibleYaml(source, parseText);
    return root.ok ? ok(readSopsValues(root.value)) : root;
  });
}

/** Decides whether Ansible fails to load a file, because of its syntax or because its variables are no map. */
import { startOf, type Span } from '../../../base/source/source.js';
import type { Files } from '../../../ansible/files/files.js';
import { isNoMapOfVariables } from '../../../inventory/vars-files/read-vars-file.js';
import { isVaultText } from '../../../base/secrecy/vault-text.js';
import { maxLength } from '../project-files.js';
import { findFaultInText } from './yaml-faults.js';
import { lineNumberOf } from '../model.js';

export interface LoadFault {
  readonly kind: 'syntax' | 'no map';
  readonly span: Span;
  /** Such as "`site.yml` has an error in line 3 (syntax/invalid)". It quotes nothing of the file. */
  readonly reason: string;
}

/**
 * What a file has to hold.
 * - `map`: variables, as in `group_vars` and `host_vars`.
 * - `data`: anything but a plain text. Another file of variables may be a list that a lookup reads.
 * - `yaml`: anything. The shape of plays and tasks is left to `check-file.ts`.
 */
export type Expected = 'map' | 'data' | 'yaml';

/** Undefined if Ansible loads the file, and if it is encrypted, too large or cannot be opened. */
export function findLoadFault(
  files: Files,
  path: string,
  expected: Expected,
): LoadFault | undefined {
  const read = files.read(path, maxLength);
  if (read.ok && isVaultText(read.value.text)) return undefined;
  const parsed = read.ok ? files.parse(read.value) : undefined;
  const fault = findFaultInText(files, path);
  if (fault !== undefined) {
    const { span, cause } = fault;
    const line = lineNumberOf(span);
    // The parser's own words may come from the file, so its code stands for them.
    const detail = parsed?.ok === false ? parsed.error.code : cause;
    const reason = `\`${span.source.name}\` has an error in line ${line} (${detail})`;
    return { kind: 'syntax', span, reason };
  }
  if (parsed?.ok !== true || expected === 'yaml' || !isNoMapOfVariables(parsed.value))
    return undefined;
  const { kind, source } = parsed.value;
  if (expected === 'data' && kind !== 'string') return undefined;
  const reason = `\`${source.name}\` is not a map of variables`;
  return { kind: 'no map', span: startOf(source), reason };
}

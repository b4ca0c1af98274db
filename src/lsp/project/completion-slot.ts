/** What kind of name belongs at the cursor in a file of a project, also while the text is not valid. */
import { listCodes } from '../../analysis/playbooks/jinja-codes.js';
import { looksLikePlaybook } from '../../ansible/files/file-kind.js';
import type { Files } from '../../ansible/files/files.js';
import type { Source } from '../../base/source/source.js';
import type { Node } from '../../formats/yaml/node.js';
import { pathAt } from '../../formats/yaml/path-at.js';
import { scanJinja, type ValueKeys } from '../../formats/jinja/scan-jinja.js';
import {
  findCursor,
  followsOperand,
  placeholder,
  type JinjaCode,
} from '../complete/jinja-cursor.js';
import { findVarsParent, isTemplateFile } from '../../ansible/files/path-kind.js';

export type Slot =
  | { readonly kind: 'group' | 'role variable' }
  /** `keys` lead to the word, and `locals` are the names that the template binds itself. */
  | {
      readonly kind: 'variable';
      readonly keys: ValueKeys;
      readonly locals: readonly string[];
      readonly isQuoted: boolean;
    };

const conditionLine =
  /^[\s-]*(?:(?:changed_|failed_)?when|until|that):\s+(?:["'](?=[^"']*$))?(.*)$/;

export function findSlot(source: Source, offset: number, files: Files): Slot | undefined {
  const { path, text } = source;
  const line = text.slice(text.lastIndexOf('\n', offset - 1) + 1, offset).slice(-1000);
  const marked = { ...source, text: text.slice(0, offset) + placeholder + text.slice(offset) };
  if (isTemplateFile({ files }, path)) return toSlot(findCursor(marked.text, 'template'));
  if (/^\s*[#;]/.test(line) && !line.includes('{')) return undefined;
  if (
    findVarsParent({ files }, path) !== undefined &&
    /^\w*$/.test(line) &&
    !path.endsWith('.json')
  )
    return { kind: 'role variable' };
  const parsed = files.parse(marked);
  const root = parsed.ok && parsed.value.kind !== 'string' ? parsed.value : undefined;
  const code = findInYaml(root, line);
  if (code !== undefined) return toSlot(code);
  const isAtKey = /^[\s-]*\w*$/.test(line) && !/^\s+- /.test(line);
  const isPattern = root
    ? pathAt(root, offset)[1]?.key === 'hosts' && !isAtKey
    : /^[ -]{0,4}hosts: /.test(line);
  return isPattern && looksLikePlaybook(text) ? { kind: 'group' } : undefined;
}

/** If the text is not valid YAML, the line up to the cursor decides. */
function findInYaml(root: Node | undefined, line: string): JinjaCode | undefined {
  const written = root && listCodes(root).find(({ value }) => value.includes(placeholder));
  let code =
    written && findCursor(written.value, written.form === 'expression' ? written.form : 'template');
  code ??= findCursor(line + placeholder, 'template');
  const condition = root ? undefined : conditionLine.exec(line)?.[1];
  return (
    code ??
    (condition === undefined ? undefined : findCursor(condition + placeholder, 'expression'))
  );
}

function toSlot(code: JinjaCode | undefined): Slot | undefined {
  if (code === undefined) return undefined;
  const { kind, keys = kind === 'local' ? [placeholder] : undefined, start } = code.token;
  const isQuoted = kind === 'string';
  if (isQuoted && /^\S*["']\s+(?:not\s+)?in\s+group_names\b/.test(code.text.slice(start + 1)))
    return { kind: 'group' };
  if (
    keys === undefined ||
    keys.length === 0 ||
    kind === 'number' ||
    (!isQuoted && followsOperand(code))
  )
    return undefined;
  if (keys.length === 2 && keys[0] === 'groups') return { kind: 'group' };
  const locals = scanJinja(code.text.slice(0, start), code.form).flatMap((token, index, tokens) =>
    token.kind === 'local' &&
    !/^[(,]=$/.test((tokens[index - 1]?.text ?? '') + (tokens[index + 1]?.text ?? ''))
      ? token.text
      : [],
  );
  return { kind: 'variable', keys: keys.slice(0, -1), locals, isQuoted };
}

/** What kind of name belongs at the cursor in a file of a project, also while the text is not valid. */
import { looksLikePlaybook } from '../../ansible/files/file-kind.js';
import type { ParsedTexts } from '../../ansible/files/parsed-texts.js';
import { visitCodeOfFile } from '../../ansible/playbooks/file-reads.js';
import { isTemplateFile } from '../../ansible/playbooks/reads.js';
import type { Source } from '../../base/source/source.js';
import { pathAt } from '../../formats/yaml/path-at.js';
import { scanJinja, type ValueKeys } from '../../inventory/expr/scan-jinja.js';
import {
  findCursor,
  followsOperand,
  placeholder,
  type JinjaCode,
} from '../complete/jinja-cursor.js';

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

export function findSlot(
  source: Source,
  offset: number,
  parse: ParsedTexts['parse'],
): Slot | undefined {
  const { path, text } = source;
  const line = text.slice(text.lastIndexOf('\n', offset - 1) + 1, offset).slice(-1000);
  const marked = { ...source, text: text.slice(0, offset) + placeholder + text.slice(offset) };
  if (isTemplateFile(path)) return toSlot(findCursor(marked.text, 'template'));
  if (/^\s*[#;]/.test(line) && !line.includes('{')) return undefined;
  if (/[/\\](?:group|host)_vars[/\\]/.test(path) && /^\w*$/.test(line) && !/\.json$/.test(path))
    return { kind: 'role variable' };
  const parsed = parse(marked);
  const root = parsed.ok && parsed.value.kind !== 'string' ? parsed.value : undefined;
  let code: JinjaCode | undefined;
  if (root !== undefined)
    visitCodeOfFile(marked, root, ({ value }, form) => {
      if (value.includes(placeholder)) code ??= findCursor(value, form);
    });
  const condition = conditionLine.exec(line)?.[1];
  code ??= findCursor(line + placeholder, 'template');
  if (root === undefined && condition !== undefined)
    code ??= findCursor(condition + placeholder, 'expression');
  if (code !== undefined) return toSlot(code);
  const isPattern = root
    ? pathAt(root, offset)[1]?.key === 'hosts' &&
      !/^[\s-]*\w*$/.test(line.replace(/^\s*- (?!host)/, ':'))
    : /^[ -]{0,4}hosts: /.test(line);
  return isPattern && looksLikePlaybook(text) ? { kind: 'group' } : undefined;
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

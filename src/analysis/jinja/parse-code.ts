/**
 * Parses a piece of Jinja, and maps the places in its syntax tree back to its file. Each text is parsed once for all
 * callers, such as the two sides of a change and all their environments.
 */
import { memo } from '../../base/data/memo.js';
import type { Spanned, Source, Span } from '../../base/source/source.js';
import { wordSpan } from '../../base/source/word-span.js';
import type { TextRange } from '../../formats/jinja/scan-jinja.js';
import {
  checkSyntax,
  walkExpressions,
  type TemplateForm,
  type TemplateOptions,
  type SyntaxCheck,
  type JinjaStatement,
  type JinjaNode,
} from '../../formats/jinja/template-files.js';

/** A piece of Jinja in a file: the whole of a template, or one string in YAML. */
export interface JinjaCode extends Spanned<string> {
  readonly form: TemplateForm;
  /** Other delimiters that a task or lookup gives. Those of a `#jinja2:` header need not be given. */
  readonly options?: TemplateOptions;
  /** Set if only a part of the value is Jinja, as in `var=port`. */
  readonly part?: { readonly text: string; readonly offset: number };
}

export const noOptions: TemplateOptions = new Map();

export function codeOfFile(source: Source, options = noOptions): JinjaCode {
  const span = { source, start: 0, end: source.text.length };
  return { value: source.text, span, form: 'file', options };
}

/**
 * The cache is emptied once its texts have this many characters, since an editor makes a new text with each keystroke.
 */
const maxKeptLength = 2_000_000;
const kept = { trees: new Map<string, Map<string, SyntaxCheck>>(), length: 0 };

export function parseText(text: string, form: TemplateForm, options = noOptions): SyntaxCheck {
  const byText = memo(
    kept.trees,
    [form, ...options].join('\n'),
    () => new Map<string, SyntaxCheck>(),
  );
  return memo(byText, text, () => {
    kept.length += text.length;
    if (kept.length > maxKeptLength) Object.assign(kept, { trees: new Map(), length: 0 });
    return checkSyntax(text, form, options);
  });
}

export function parseCode({ part, value, form, options }: JinjaCode): SyntaxCheck {
  return parseText(part?.text ?? value, form, options);
}

/** Where a node of a parsed text starts and ends in its whole value. */
export function rangeOfNode(code: JinjaCode, { start, end }: TextRange): TextRange {
  // The offsets in the tree leave out a `#jinja2:` header, and the text before `part`.
  const shift = parseCode(code).headerLength + (code.part?.offset ?? 0);
  return { start: start + shift, end: end + shift };
}

/**
 * The span of a node in its file, or with `word` that of this word in the node, such as `port` in `db['port']`. It is
 * the span of the whole string if YAML has folded or escaped the text.
 */
export function spanOfNode(
  code: JinjaCode,
  node: TextRange & { readonly type?: string },
  word = '',
): Span {
  const { start, end } = rangeOfNode(code, node);
  const written = code.value.slice(start, end);
  // An attribute is the last part of its node, so in `port_map.port` the word is searched from the end.
  const offset = node.type === 'attribute' ? written.lastIndexOf(word) : written.indexOf(word);
  return wordSpan(
    code,
    word === '' || offset < 0
      ? { start, end }
      : { start: start + offset, end: start + offset + word.length },
  );
}

/** Visits each expression of a text with the one around it, and lists the results. */
export function collectFromExpressions<T>(
  statements: readonly JinjaStatement[],
  pick: (node: JinjaNode, parent: JinjaNode | undefined) => T | readonly T[],
): T[] {
  const picked: (T | readonly T[])[] = [];
  walkExpressions(statements, (node, parent) => picked.push(pick(node, parent)));
  return picked.flatMap((result) => result);
}

/**
 * Before 2.19, Ansible first renders the templates in a condition, and then evaluates the result. This imitates that
 * result, so that it can be parsed: `{{ a }} > b` becomes `1111111 > b`. Each template, with any word that touches it,
 * becomes a number of the same length, which keeps the offsets.
 */
export function maskTemplates(condition: string): string {
  return condition.replaceAll(/(?<!\w)\w*\{[{%][^]{0,1000}?[}%]\}\w*/g, (template) =>
    '1'.repeat(template.length),
  );
}

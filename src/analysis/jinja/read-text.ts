/** The reads of one text with Jinja in it: a template file, a string in YAML, or a condition. */
import { holdsTemplate } from '@inventory-script/jinja/template-markers';
import { memo, oncePerObject } from '../../base/data/memo.js';
import type { Source, Span, Spanned } from '../../base/source/source.js';
import { wordSpan } from '../../base/source/word-span.js';
import {
  checkSyntax,
  type SyntaxCheck,
  type TemplateForm,
  type TemplateOptions,
} from '../../formats/jinja/template-files.js';
import type { AccessStep } from './read-access.js';
import { holds, type Nested } from './read-conditions.js';
import type { ReadScope } from './read-expression.js';
import { unguarded, type NameRead } from './read-model.js';
import { findPurposes } from './read-purposes.js';
import { visitTemplate } from './read-statements.js';

export interface JinjaCode extends Spanned<string> {
  readonly form: TemplateForm;
  /** Other delimiters that a task or lookup gives. Those of a `#jinja2:` header need not be given. */
  readonly options?: TemplateOptions;
  /** Set if only a part of the value is Jinja, as in `var=port`. */
  readonly part?: { readonly text: string; readonly offset: number };
}

export const noOptions: TemplateOptions = new Map();

export function codeOfFile(source: Source, options: TemplateOptions): JinjaCode {
  const span = { source, start: 0, end: source.text.length };
  return { value: source.text, span, form: 'file', options };
}

const checksOfSource = oncePerObject((_source: Source) => new Map<string, SyntaxCheck>());

/** Parses a text once, for as long as its file is unchanged. */
export function parseCode(code: JinjaCode): SyntaxCheck {
  const { span, form, options = noOptions } = code;
  const text = code.part?.text ?? code.value;
  const key = [form, ...options, text === span.source.text ? '' : text].join('\n');
  return memo(checksOfSource(span.source), key, () => checkSyntax(text, form, options));
}

/**
 * Lists the reads in a text, or none if it cannot be parsed. `tested` has the paths that the conditions around the text
 * have tested.
 */
export function listReadsOfText(code: JinjaCode, tested?: Nested): readonly NameRead[] {
  const { statements, headerLength } = parseCode(code);
  const shift = headerLength + (code.part?.offset ?? 0);
  const locate = ({ word = '', node }: AccessStep): Span => {
    // The range of a node includes its parentheses and quotes.
    const written = code.value.slice(node.start + shift, node.end + shift);
    const offset = node.type === 'attribute' ? written.lastIndexOf(word) : written.indexOf(word);
    const start = node.start + shift + Math.max(offset, 0);
    return wordSpan(code, { start, end: start + (offset < 0 ? written : word).length });
  };
  const reads: NameRead[] = [];
  const purposes = findPurposes(statements, code.form === 'expression' ? 'truth' : 'value');
  const report: ReadScope['report'] = ({ steps, through }, guards, node, { isInBranch }) => {
    const [first, ...keys] = steps.slice(0, guards.length).map((step, index) => ({
      key: step.word ?? '',
      span: locate(step),
      guard: guards[index] ?? unguarded,
    }));
    if (first === undefined) return;
    const { key: name, span, guard } = first;
    const purpose = purposes.get(node) ?? 'value';
    reads.push({ name, span, guard, through, keys, isInBranch, purpose });
  };
  const visitTerm: ReadScope['visitTerm'] = ({ start, end }, scope) => {
    const part = { text: code.value.slice(start + shift, end + shift), offset: start + shift };
    if (!holdsTemplate(part.text)) return;
    const inTerm = listReadsOfText({ ...code, form: 'value', part }, scope.tested);
    for (const read of inTerm)
      if (!holds(scope.bound, read.name))
        reads.push({ ...read, isInBranch: read.isInBranch || scope.isInBranch });
  };
  visitTemplate(statements, { bound: undefined, tested, isInBranch: false, report, visitTerm });
  return reads;
}

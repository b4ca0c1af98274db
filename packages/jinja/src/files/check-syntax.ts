/**
 * Checks whether Jinja can parse a text, and lists the template files that it names. Valid Jinja that this
 * package lacks is no error, and neither is an unknown filter.
 */
import { JinjaError } from '../error.js';
import type { Node, Statement } from '../nodes.js';
import { completeNode, parseTuple } from '../parse-template.js';
import { cursor } from '../parser.js';
import { bodiesOf, expressionsOf, partsOf } from '../parts.js';
import { shortName } from '../registry.js';
import { tokenize } from '../tokens.js';
import { applyOptions, isTemplateOption, type TemplateOptions } from './options.js';
import { fileLayout, parseFile, variableLayout } from './parse-file.js';

/** A `value` is a string in YAML, and an `expression` has no delimiters. */
export type TemplateForm = 'file' | 'value' | 'expression';

export interface SyntaxCheck {
  readonly error?: Pick<JinjaError, 'message' | 'isUnknownStatement'> & { readonly offset: number };
  readonly named: readonly NamedTemplate[];
}

/** A file that a text includes, imports, extends or looks up. */
interface NamedTemplate {
  /** Each computed part is a `{{ … }}`. */
  readonly name: string;
  readonly options: TemplateOptions;
}

export function checkSyntax(
  text: string,
  form: TemplateForm,
  options: TemplateOptions,
): SyntaxCheck {
  try {
    if (form === 'expression') {
      const tokens = cursor(tokenize(text, 0, 'literal').tokens);
      return { named: listLookups(completeNode(tokens, parseTuple(tokens))) };
    }
    const given = applyOptions(form === 'file' ? fileLayout : variableLayout, options);
    const { statements, layout } = parseFile(text, given);
    if (!/template["']|include|import|extends/.test(text)) return { named: [] };
    return { named: listNamed(statements, new Map(Object.entries(layout.delimiters ?? {}))) };
  } catch (error) {
    if (!(error instanceof JinjaError)) throw error;
    if (error.kind !== 'syntax') return { named: [] };
    const { message, isUnknownStatement, span } = error;
    return { error: { message, isUnknownStatement, offset: span?.start ?? 0 }, named: [] };
  }
}

/** An included file gets the `options` of the file around it. */
function listNamed(statements: readonly Statement[], options: TemplateOptions): NamedTemplate[] {
  return statements.flatMap((outer) => {
    if (outer.type !== 'of file')
      return [...expressionsOf(outer).flatMap(listLookups), ...listNamed(bodiesOf(outer), options)];
    const { statement } = outer;
    if ('body' in statement) return listNamed(statement.body, options);
    if (!('file' in statement)) return listLookups(statement.value);
    const files = statement.file.type === 'list' ? statement.file.items : [statement.file];
    return files.map((file) => ({ name: spellName(file), options }));
  });
}

function listLookups(node: Node): NamedTemplate[] {
  const inner = partsOf(node).flatMap(listLookups);
  if (node.type !== 'call' || node.callee.type !== 'name') return inner;
  const [plugin = '', ...names] = node.args.positional.map(spellName);
  if (!/^(?:lookup|query|q)$/.test(node.callee.name) || shortName(plugin) !== 'template')
    return inner;
  const options = new Map(
    node.args.named
      .filter(({ name }) => isTemplateOption(name))
      .map(({ name, value }) => [
        name,
        value.type === 'constant' ? String(value.value) : undefined,
      ]),
  );
  return [...inner, ...names.map((name) => ({ name, options }))];
}

/** `role_path ~ '/a.j2'` gives `{{ role_path }}/a.j2`. */
function spellName(node: Node): string {
  if (node.type === 'constant') return String(node.value);
  if (node.type === 'concat' || (node.type === 'binary' && node.operator === '+'))
    return partsOf(node).map(spellName).join('');
  return `{{ ${node.type === 'name' ? node.name : '_'} }}`;
}

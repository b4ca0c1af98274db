/**
 * Checks whether Jinja can parse a text, keeps its statements, and lists the template files that it names. Valid Jinja that this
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
  /** Empty if the text cannot be parsed. An expression is one statement that prints it. They are not for rendering. */
  readonly statements: readonly Statement[];
  /** The length of the `#jinja2:` header, which the positions in the statements do not count. */
  readonly headerLength: number;
}

/** A file that a text includes, imports, extends or looks up. */
interface NamedTemplate {
  /** Each computed part is a `{{ … }}`. */
  readonly name: string;
  readonly options: TemplateOptions;
}

const unparsed: SyntaxCheck = { named: [], statements: [], headerLength: 0 };

export function checkSyntax(
  text: string,
  form: TemplateForm,
  options: TemplateOptions,
): SyntaxCheck {
  try {
    if (form === 'expression') {
      const tokens = cursor(tokenize(text, 0, 'literal').tokens);
      const value = completeNode(tokens, parseTuple(tokens));
      return { ...unparsed, named: listLookups(value), statements: [{ type: 'output', value }] };
    }
    const given = applyOptions(form === 'file' ? fileLayout : variableLayout, options);
    const { statements, layout, text: body } = parseFile(text, given, { isForReading: true });
    const named = /template["']|include|import|extends/.test(text)
      ? listNamed(statements, new Map(Object.entries(layout.delimiters ?? {})))
      : [];
    return { named, statements, headerLength: text.length - body.length };
  } catch (error) {
    if (!(error instanceof JinjaError)) throw error;
    if (error.kind !== 'syntax') return unparsed;
    const { message, isUnknownStatement, span } = error;
    return { ...unparsed, error: { message, isUnknownStatement, offset: span?.start ?? 0 } };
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

/** The text that an expression gives, as a template: `role_path ~ '/a.j2'` gives `{{ role_path }}/a.j2`. */
export function spellName(node: Node): string {
  const format = findFormat(node);
  if (format !== undefined) return spellName(format).replaceAll(/%[sd]|(?<!\{)\{\w*\}/g, '{{ _ }}');
  if (node.type === 'constant') return String(node.value);
  if (node.type === 'concat' || (node.type === 'binary' && node.operator === '+'))
    return partsOf(node).map(spellName).join('');
  return `{{ ${node.type === 'name' ? node.name : '_'} }}`;
}

/** The `'%s.j2'` in `'%s.j2' % name`, `'%s.j2' | format(name)` and `'{}.j2'.format(name)`. */
function findFormat(node: Node): Node | undefined {
  if (node.type === 'binary' && node.operator === '%') return node.left;
  if (node.type === 'filter' && node.name === 'format') return node.value;
  const method = node.type === 'call' ? node.callee : undefined;
  return method?.type === 'attribute' && method.name === 'format' ? method.object : undefined;
}

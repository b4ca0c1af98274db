/**
 * Lists the pieces of Jinja in a file or value: the strings with templates, and the expressions without braces.
 *
 *     dest: "/srv/{{ app }}"    # the form `value`
 *     when: app is defined      # the form `expression`
 *
 * Only the key decides what is an expression, so a variable named `when` is listed too.
 */
import { pushAll } from '../../base/data/arrays.js';
import { oncePerObject } from '../../base/data/memo.js';
import type { Source } from '../../base/source/source.js';
import { shortPluginName } from '../../base/text/ansible-names.js';
import { nodeAt, entriesOf } from '../../formats/yaml/look-up.js';
import type { Node } from '../../formats/yaml/node.js';
import { walkNodes } from '../../formats/yaml/walk.js';
import { codeOfFile, maskTemplates, type JinjaCode } from '../jinja/parse-code.js';
import { itemsAt, itemsOf } from './fields.js';
import type { Project } from './model.js';
import { parseUnlessTemplate } from './read-yaml.js';

/**
 * The expressions without braces in `compose`, `groups` and `keyed_groups`. A plugin such as `constructed` has these
 * keys at the top, and a typed inventory under `ansible`.
 */
export function listInventoryExpressions(root: Node): readonly Node[] {
  return [root, nodeAt(root, 'ansible')].flatMap((section) => [
    ...['compose', 'groups'].flatMap((key) =>
      entriesOf(nodeAt(section, key)).map(({ value }) => value),
    ),
    ...itemsAt(section, 'keyed_groups').flatMap((item) => nodeAt(item, 'key') ?? []),
  ]);
}

/** The keys whose values are expressions without braces. */
const expressionKeys: ReadonlySet<string> = new Set([
  'when',
  'changed_when',
  'failed_when',
  'until',
  'break_when',
  'that',
  'var',
]);

/**
 * The expressions without braces in the value of a key. `register` has some if it is a map, as in
 * `register: {code: _task.result.rc}`.
 */
function listBareCode(node: Node, key: string): readonly Node[] {
  if (key === 'register' && node.kind === 'map') return node.entries.map(({ value }) => value);
  return expressionKeys.has(key) ? itemsOf(node) : [];
}

/** A file that is a template, or is not valid YAML, is one text. */
export function listCodesOfFile(project: Project, source: Source): readonly JinjaCode[] {
  const root = parseUnlessTemplate(project, source);
  return root ? listCodes(root) : listWhole(source);
}

const listWhole = oncePerObject((source: Source) => [codeOfFile(source)]);

export function listCodesOfInventory(root: Node): readonly JinjaCode[] {
  return [...listCodes(root), ...listInventoryExpressions(root).flatMap(toExpression)];
}

function toExpression(span: Node): JinjaCode | [] {
  return span.kind === 'string'
    ? { value: maskTemplates(span.value), span, form: 'expression' }
    : [];
}

/** The pieces of Jinja at any depth of a YAML value, including those in keys. */
export const listCodes = oncePerObject((root: Node): readonly JinjaCode[] => {
  const codes: JinjaCode[] = [];
  walkNodes(root, (node, entry) => {
    const key = entry?.key ?? '';
    if (entry && key.includes('{{')) codes.push({ value: key, span: entry, form: 'value' });
    pushAll(codes, listBareCode(node, key).flatMap(toExpression));
    if (node.kind !== 'string') return;
    const isDebug = isDebugOfVariable(key, node.value);
    if (isDebug || node.value.includes('{'))
      codes.push({ value: node.value, span: node, form: isDebug ? 'expression' : 'value' });
  });
  return codes;
});

/** Recognises `debug: var=port` and `action: debug var=port`, whose argument is an expression. */
function isDebugOfVariable(key: string, text: string): boolean {
  // Under `action`, the text starts with the module. Otherwise the key is the module, and the text has its arguments.
  const [, module = key, args = text] =
    (/^(?:local_)?action$/.test(key) ? /^(\S+) +(.*)$/.exec(text) : null) ?? [];
  return shortPluginName(module) === 'debug' && /^(?:verbosity=\d+ +)?var=[^{]*$/.test(args);
}

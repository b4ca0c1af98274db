/** Lists the texts of a file or value that Ansible may pass to Jinja. The keys alone decide, so it may list too many. */
import { isTemplateFile } from '../../ansible/files/path-kind.js';
import { pushAll } from '../../base/data/arrays.js';
import type { Source } from '../../base/source/source.js';
import { shortPluginName } from '../../base/text/ansible-names.js';
import { nodeAt, entriesOf } from '../../formats/yaml/look-up.js';
import type { Node } from '../../formats/yaml/node.js';
import { walkNodes } from '../../formats/yaml/walk.js';
import { codeOfFile, maskTemplates, type JinjaCode } from '../jinja/parse-code.js';
import { itemsOf } from './fields.js';
import type { Project } from './model.js';
/** The files of a typed inventory, and the configuration of a plugin such as `constructed`, have expressions without braces. */
export function listInventoryExpressions(root: Node): readonly Node[] {
  return [root, nodeAt(root, 'ansible')]
    .flatMap(listExpressions)
    .filter((node) => node !== undefined);
}

function listExpressions(section: Node | undefined): readonly (Node | undefined)[] {
  return [
    ...['compose', 'groups'].flatMap((key) =>
      entriesOf(nodeAt(section, key)).map(({ value }) => value),
    ),
    ...itemsOf(nodeAt(section, 'keyed_groups')).map((item) => nodeAt(item, 'key')),
  ];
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

function listBareCode(node: Node, key: string): readonly Node[] {
  if (key === 'register' && node.kind === 'map') return node.entries.map(({ value }) => value);
  return expressionKeys.has(key) ? itemsOf(node) : [];
}

/** A file that is a template, or is not valid YAML, is one text. */
export function listCodesOfFile(project: Project, source: Source): readonly JinjaCode[] {
  const parsed = isTemplateFile(project, source.path) ? undefined : project.files.all.parse(source);
  return parsed?.ok === true ? listCodes(parsed.value) : [codeOfFile(source)];
}

export function listCodesOfInventory(root: Node): readonly JinjaCode[] {
  return [...listCodes(root), ...listInventoryExpressions(root).flatMap(toExpression)];
}

function toExpression(span: Node): JinjaCode | [] {
  return span.kind === 'string'
    ? { value: maskTemplates(span.value), span, form: 'expression' }
    : [];
}

export function listCodes(root: Node): readonly JinjaCode[] {
  const codes: JinjaCode[] = [];
  walkNodes(root, (node, entry) => {
    const key = entry?.key ?? '';
    if (entry && key.includes('{{')) codes.push({ value: key, span: entry, form: 'value' });
    pushAll(codes, listBareCode(node, key).flatMap(toExpression));
    if (node.kind !== 'string') return;
    const [, action = key, args = node.value] =
      (/^(?:local_)?action$/.test(key) ? /^(\S+) +(.*)$/.exec(node.value) : null) ?? [];
    const isDebug =
      shortPluginName(action) === 'debug' && /^(?:verbosity=\d+ +)?var=[^{]*$/.test(args);
    if (isDebug || node.value.includes('{'))
      codes.push({ value: node.value, span: node, form: isDebug ? 'expression' : 'value' });
  });
  return codes;
}

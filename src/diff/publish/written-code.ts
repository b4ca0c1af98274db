/** Sorts the written text of a task into the variables that it reads, and the literal text, which may be a secret. */
import { listReadsOfText, parseCode } from '../../analysis/questions/names/read-text.js';
import { keyOfValue } from '../../analysis/playbooks/nodes.js';
import type { Node } from '../../formats/yaml/node.js';
import { codeRanges } from '../../formats/jinja/scan-jinja.js';

/** A variable, followed by the keys that a template reads of it. */
export type ReadPath = readonly [name: string, ...keys: string[]];

/** The words with which code may read a variable whose name is in a string, as in `lookup('vars', 'port')`. */
const readsByName = /\b(?:vars|extract|lookup|query|q)\b/;

/** What a template in `node` reads. If the parser cannot tell, each word of its code may be a variable. */
export function listReadPaths(node: Node, template: string): readonly ReadPath[] {
  const parts = codeRanges(template, 'template').map(({ start, end }) =>
    template.slice(start, end),
  );
  const code = parts.join(' ');
  if (code === '') return [];
  const text = { value: template, span: node, form: 'value' } as const;
  const reads = listReadsOfText(text);
  const words = code.match(/\b[A-Za-z_]\w*/g) ?? [];
  const isComplete =
    parseCode(text).statements.length > 0 &&
    !readsByName.test(code) &&
    parts.every((part) => !part.includes('{{', 1)) &&
    words.filter((word) => word === 'hostvars').length <=
      reads.filter(({ through }) => through === 'hostvars').length;
  return [
    ...reads.map(({ name, keys }): ReadPath => [name, ...keys.map(({ key }) => key)]),
    ...(isComplete ? [] : words.map((word): ReadPath => [word])),
  ];
}

/** Whether some code is only made of names, such as `site.port` or `hostvars[item].port`. */
export function isBarePath(code: string): boolean {
  return /^[A-Za-z_]\w*(?:\.[A-Za-z_]\w*|\[[A-Za-z_]\w*\])*$/.test(code.trim());
}

/**
 * Lists the literal texts in a value, each after its path. Plain reads of variables are blanked, so
 * `{url: "http://{{ host }}"}` gives `.url http://{{}}`. Empty if the value only reads variables.
 */
export function listLiterals(node: Node | undefined, place = ''): readonly string[] {
  if (node === undefined) return [];
  if (node.kind === 'list')
    return node.items.flatMap((item, index) => listLiterals(item, `${place}[${index}]`));
  if (node.kind === 'map')
    return node.entries.flatMap(({ key, value }) => listLiterals(value, `${place}.${key}`));
  if (node.kind !== 'string') return [`${place} ${keyOfValue(node)}`];
  const text = node.value.replaceAll(/\{\{([^{}]*)\}\}/g, (all, code: string) =>
    isBarePath(code) ? '{{}}' : all,
  );
  return text === '{{}}' ? [] : [`${place} ${text}`];
}

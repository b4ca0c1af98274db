/** Turns a value that a template reads into the inputs of its result. */
import { memo } from '../../base/data/memo.js';
import { isRedacted } from '../../base/secrecy/secrecy.js';
import { textAt } from '../../base/source/source.js';
import { pathText } from '../../base/text/path-text.js';
import type { Node } from '../../formats/yaml/node.js';
import { listParts } from '../../formats/yaml/walk.js';
import type { Input } from '../../formats/jinja/expressions.js';
import { listInputs } from '../../formats/jinja/template-files.js';
import type { Path } from '../templates/convert-value.js';
import { originOfResult, type Origin } from '../templates/origin.js';
import { keyOfValue } from './nodes.js';

const ownTexts = new WeakMap<Node, boolean>();

export function describeRead(node: Node, path: Path, isTemplate: boolean): readonly Input[] {
  // What a task has written itself is no variable, and has no name.
  const name = path[0] === '' ? '' : pathText(path);
  if (isRedacted(node))
    return [
      { kind: 'secret', name, text: '' },
      { kind: 'decides', name, text: keyOfValue(node) },
    ];
  if (!('value' in node)) return [];
  const text = String(node.value);
  const writtenIn = node.source.path;
  if (isTemplate)
    return memo(ownTexts, node, () => hasOwnText(text))
      ? [{ kind: 'string', name, text, writtenIn }]
      : [];
  if (typeof node.value !== 'string') return [{ kind: 'scalar', name, text, writtenIn }];
  // The result of a task may be made of other strings, and so does not pass for the value of a variable.
  return [
    {
      kind: 'string',
      name: node.kind === 'string' || textAt(node).includes(text) ? name : '',
      text,
      writtenIn,
    },
  ];
}

/** Whether a template has words outside its code, or strings that are not just keys. */
function hasOwnText(template: string): boolean {
  const outside = template.split(/\{[{%#]/).map((part, index) =>
    index === 0
      ? part
      : part
          .split(/[}%#]\}/)
          .slice(1)
          .join(),
  );
  return (
    /[\p{L}\d]/u.test(outside.join()) ||
    /["'][^"']*\w/.test(template.replaceAll(/\[["']\w+["']\]|\(["']\W*["']\)/g, ''))
  );
}

/** Equal for values that were made from the same. It must not be shown. */
export function keyOfOrigin(node: Node | undefined): string {
  const origins = [...new Set(node ? listOrigins(node) : [])];
  const inputs = listInputs(origins.map((origin) => origin.inputs ?? []));
  return JSON.stringify([
    origins.map(({ readsHidden, notes }) => `${Number(readsHidden)}${notes.length}`).join(''),
    ...new Set(inputs.map(({ name, text }) => `${name}=${text}`)),
  ]);
}

function listOrigins(node: Node): readonly Origin[] {
  const origin = originOfResult(node);
  return [...(origin ? [origin] : []), ...listParts(node).flatMap(listOrigins)];
}

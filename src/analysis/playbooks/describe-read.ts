/**
 * Describes the *inputs* of a computed value: the strings, numbers and secrets that its template has read. With
 * `url: "https://{{ domain }}"`, the inputs of `url` are its own text and the value of `domain`. The evaluator calls
 * `describeRead` for each value that it reads, and the inputs later show whether a result may have changed.
 */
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

const hasOwnTextByNode = new WeakMap<Node, boolean>();

/**
 * The inputs that reading `node` at `path` adds. A list or map adds none, and a template only if it has text of its
 * own.
 */
export function describeRead(node: Node, path: Path, isTemplate: boolean): readonly Input[] {
  // A path that starts with `''` is that of a value written in a task, which is no variable and has no name.
  const name = path[0] === '' ? '' : pathText(path);
  // A secret gives two inputs. The first only says that a secret was read. The text of the second is never shown, and
  // is only compared, to notice a change of the secret.
  if (isRedacted(node))
    return [
      { kind: 'secret', name, text: '' },
      { kind: 'decides', name, text: keyOfValue(node) },
    ];
  if (!('value' in node)) return [];
  const text = String(node.value);
  const writtenIn = node.source.path;
  if (isTemplate)
    return memo(hasOwnTextByNode, node, () => hasOwnText(text))
      ? [{ kind: 'string', name, text, writtenIn }]
      : [];
  if (typeof node.value !== 'string') return [{ kind: 'scalar', name, text, writtenIn }];
  // A string that a task has computed may be made of other strings, so it gets no name. It is recognised by not
  // standing in the source text at its position.
  const isWritten = node.kind === 'string' || textAt(node).includes(text);
  return [{ kind: 'string', name: isWritten ? name : '', text, writtenIn }];
}

/**
 * Whether a template has words outside its tags, or a string other than a key (`['port']`) or a separator (`(',')`).
 */
function hasOwnText(template: string): boolean {
  // The pattern matches `{{ … }}`, `{% … %}` and `{# … #}`, also if the tag is not closed.
  const outsideTags = template.replaceAll(/\{[{%#][^]*?(?:[}%#]\}|(?=\{[{%#])|$)/g, '');
  const withoutKeys = template.replaceAll(/\[["']\w+["']\]|\(["']\W*["']\)/g, '');
  return /[\p{L}\d]/u.test(outsideTags) || /["'][^"']*\w/.test(withoutKeys);
}

/**
 * A key that is equal for values which were computed from the same inputs. It also tells apart whether they have read
 * an unencrypted secret, and how many notes they have. It may hold secrets, so it must not be shown.
 */
export function keyOfOrigin(node: Node | undefined): string {
  const origins = [...new Set(node ? listOrigins(node) : [])];
  const inputs = listInputs(origins.map((origin) => origin.inputs ?? []));
  return JSON.stringify([
    origins.map(({ readsHidden, notes }) => `${Number(readsHidden)}${notes.length}`).join(''),
    ...new Set(inputs.map(({ name, text }) => `${name}=${text}`)),
  ]);
}

/** What a value and its parts were computed from. Only results such as that of a `set_fact` have an origin. */
function listOrigins(node: Node): readonly Origin[] {
  const origin = originOfResult(node);
  return [...(origin ? [origin] : []), ...listParts(node).flatMap(listOrigins)];
}

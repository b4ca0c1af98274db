/** Decides whether an expression looks up a key that an import turns into a string, as `vlans[10]` and `vlans[id]` do. */
import type { Node } from '../../formats/yaml/node.js';
import { plainType } from '../../formats/yaml/read/plain-scalars.js';
import { listParts } from '../../formats/yaml/walk.js';

/** One step into a value: `[key]`, `.get(key` or `.key`. */
const step = /^\s*(?:\[((?:[^[\]]|\[[^[\]]*\])+)\]|\.get\(([^,()]+)(?:,[^()]*)?\)|\.(\w+))/;

const isRetyped = (key: string): boolean => plainType(key) !== 'string';

/** `following` is the text after the name of a variable, and `value` is what the import has for it. */
export function isBrokenLookup(value: Node, following: string): boolean {
  const access = step.exec(following);
  if (access === null) return false;
  const [text, subscript, argument, attribute] = access;
  const key = (attribute ?? subscript ?? argument ?? '').trim();
  const continues = (part: Node): boolean => isBrokenLookup(part, following.slice(text.length));
  if (value.kind !== 'map') return listParts(value).some(continues);
  const entriesAt = (name: string) => value.entries.filter((entry) => entry.key === name);
  const quoted = /^(['"])([^'"]*)\1$/.exec(key)?.[2];
  if (quoted === undefined && /^(?:-?[\d.]+|true|false)$/i.test(key))
    return entriesAt(key.toLowerCase()).length > 0;
  const name = quoted ?? attribute;
  if (name !== undefined) return entriesAt(name).some((entry) => continues(entry.value));
  // A computed key has found nothing so far if it was a string. A filter or `~` may be the cure.
  const hasNoStrings =
    value.entries.length > 0 && value.entries.every((entry) => isRetyped(entry.key));
  return (
    (hasNoStrings && !/\|\s*(?:string|to_json)\b|~/.test(key)) || listParts(value).some(continues)
  );
}

/**
 * Formats the old and new values of a change, both as JSON and as words for people. Encrypted and sensitive values
 * are redacted in both forms. The words also hide the plain values that look like secrets, such as that of
 * `db_password`.
 */
import { dataToJson, nodeToJson, type JsonStyle } from '../../inventory/model/json.js';
import type { Data } from '../../inventory/model/component-data.js';
import { isSpecial } from '../../inventory/model/component-data.js';
import { holdsRedacted, isRedacted, redacted, secrecyOf } from '../../base/secrecy/secrecy.js';
import type { Node } from '../../formats/yaml/node.js';
import { holdsUnlogged } from '../../analysis/templates/origin.js';
import { mayBeSecret, mirrorSecrets } from './mirror-secrets.js';
import { holdsPlainText, jsonOfNode, oneLine } from '../inventory/compared-values.js';
import type { Change, ComparedValue } from '../model/model.js';
import { hidePlainSecrets } from '../../base/secrecy/hide-plain-secrets.js';
import { pathText } from '../../base/text/path-text.js';
import { fieldsOf } from '../inventory/data-differences.js';
import { mapBoth } from '../model/both.js';

export interface DisplayValue {
  /** JSON on one line; secrets are `"<redacted>"`. */
  readonly json: string;
  /** The value as text for people, which hides unencrypted secrets too. */
  readonly words: string;
  /** True if a part is redacted, in which case different values may look the same. */
  readonly isSecret: boolean;
  /** True if it shows a string or number that could be the plain text of a secret. */
  readonly holdsPlainText?: boolean;
  /**
   * For a variable: its real value (`compared`), the value without its secrets (`shown`), and its path. Only `shown`
   * may be printed.
   */
  readonly nodes?: {
    readonly compared: Node;
    readonly shown: Node;
    readonly keys: readonly string[] | undefined;
  };
  /** The text of a field or a file. */
  readonly text?: string | undefined;
}

export type DisplayedChange = Change<DisplayValue>;

const words: JsonStyle = { ...oneLine, inWords: true, showsKeyTypes: true };

/** The text for redacted values. */
export const redactedDisplay: DisplayValue = {
  json: JSON.stringify(redacted),
  words: redacted,
  isSecret: true,
};

export function displayChange(change: Change): DisplayedChange {
  const aspects = mapBoth(
    change,
    (aspect) =>
      aspect && {
        ...aspect,
        type: aspect.type && displayValue(aspect.type),
        value: aspect.value && displayValue(aspect.value),
      },
  );
  return { ...change, ...aspects };
}

function displayValue(value: ComparedValue): DisplayValue {
  switch (value.kind) {
    case 'secret':
      return redactedDisplay;
    case 'label':
      return { ...value, isSecret: false };
    case 'text':
      return { ...displayData(value.text), holdsPlainText: true };
    case 'part':
      return displayPart(value);
    case 'unapplied': {
      const { ref, type, reason } = value;
      const text = `(known after upstream apply: ${ref})`;
      const marker = JSON.stringify({ $unknown: { ref, type, reason, text } });
      return { json: marker, words: text, isSecret: false };
    }
    case 'node': {
      // `counterpart` is the value on the other side. If a change encrypts `abc`, the old side must not show `abc`
      // either.
      const { node, counterpart, keys } = value;
      // All is hidden if only the other side is sensitive, or if a task with `no_log` has set either side.
      if (
        mayBeSecret(node, counterpart) ||
        [node, counterpart].some((side) => side && holdsUnlogged(side))
      )
        return redactedDisplay;
      // Otherwise `mirrorSecrets` marks just the parts that may be the plain text of a secret on the other side.
      return displayNode(mirrorSecrets(node, counterpart), keys);
    }
  }
}

/**
 * Formats the value at the path `keys`. The JSON is made from `node`, and the words from `marked`: a copy of `node` in
 * which the caller may have marked more parts as sensitive.
 */
export function displayNode(
  node: Node,
  keys?: readonly string[],
  marked: Node = node,
): DisplayValue {
  const shown = hidePlainSecrets(marked, keys);
  return {
    json: jsonOfNode(node),
    words: wordsOf(shown),
    isSecret: holdsRedacted(node),
    holdsPlainText: holdsPlainText(node),
    nodes: { compared: node, shown, keys },
  };
}

/** A value on one line, for people. Redacted parts are hidden, but the caller must have hidden the plain secrets. */
export function wordsOf(node: Node): string {
  if (node.kind === 'unknown' || node.kind === 'unset') return nodeToJson(node, words, '');
  if (secrecyOf(node) === 'vault-text') return `!vault ${redacted}`;
  if (isRedacted(node)) return redacted;
  return nodeToJson(node, words, '');
}

/**
 * Formats a part of a service. `sensitiveByPath` has an entry only for the inline text of each file: true hides that
 * text, and false says that it is plain text.
 */
function displayPart({
  data,
  keys,
  sensitiveByPath,
}: Extract<ComparedValue, { kind: 'part' }>): DisplayValue {
  if (sensitiveByPath.get(pathText(keys)) === true) return redactedDisplay;
  let hasPlainText = false;
  const redact = (part: Data, path: readonly string[]): Data => {
    const isSensitive = sensitiveByPath.get(pathText(path));
    if (isSensitive === true) return redacted;
    hasPlainText ||= isSensitive === false;
    const fields = fieldsOf(part);
    return fields === undefined
      ? part
      : new Map([...fields].map(([key, field]) => [key, redact(field, [...path, key])]));
  };
  return { ...displayData(redact(data, keys)), holdsPlainText: hasPlainText };
}

/** Formats a field of a component. */
function displayData(data: Data): DisplayValue {
  if (isSpecial(data)) return displayNode(data.special);
  return {
    json: dataToJson(data, oneLine, ''),
    words: dataToJson(data, words, ''),
    isSecret: false,
    text: typeof data === 'string' ? data : undefined,
  };
}

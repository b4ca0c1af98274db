/** A digest of the declared exports. It changes only if a type, a value or `sensitive` changes. */
import { nodeToJson } from '../model/json.js';
import type { System } from '../../base/platform/system.js';
import type { Node } from '../../formats/yaml/node.js';
import { byCodePoint } from '../../base/data/order.js';
import { textAt } from '../../base/source/source.js';
import { typeKey } from '../types/data.js';
import { hasSecrets, type Sensitivity } from '../types/sensitive-fields.js';
import type { PublishableExport } from './publish.js';
import type { State } from './state.js';

type Declared = readonly Omit<PublishableExport, 'waits'>[];

/** `sha256:` and hexadecimal digits. Ignores comments, order, layout and the values of references. */
export function sourceDigest(system: System, declared: Declared): string {
  // Hashing a secret would let anyone who reads the state check guesses against the digest.
  return digest(
    system,
    declared,
    (exported, value) => !hasSecrets(exported) || isOwnVaultText(value),
  );
}

/** Whether a state was applied from other declarations; undefined if it does not record them. */
export function hasSourceChanged(
  system: System,
  state: State,
  declared: Declared,
): boolean | undefined {
  if (state.sourceDigest === undefined) return undefined;
  // The digest of format 1 also covers secrets.
  return (
    state.sourceDigest !== sourceDigest(system, declared) &&
    state.sourceDigest !== digest(system, declared, () => true)
  );
}

function digest(
  system: System,
  declared: Declared,
  isCovered: (exported: Sensitivity, value: Node) => boolean,
): string {
  const lines = [...declared]
    .sort((a, b) => byCodePoint(a.name, b.name))
    .map(({ name, type, sensitive, value }) =>
      JSON.stringify([
        name,
        typeKey(type),
        sensitive,
        value !== undefined && isCovered({ type, sensitive }, value) ? declaredText(value) : null,
      ]),
    );
  return `sha256:${system.machine().sha256(lines.join('\n'))}`;
}

/** Returns the source of a value that contains references, and the JSON of any other value. */
function declaredText(node: Node): string {
  const sourceText = textAt(node);
  if (node.kind === 'unknown' || sourceText.includes('${')) return sourceText;
  return nodeToJson(node, { unit: '', redact: false, markTemplates: false }, '');
}

/** Whether a value is vault text in the inventory itself, which reveals nothing. */
function isOwnVaultText(node: Node): boolean {
  return node.kind === 'vault' && !declaredText(node).includes('${');
}

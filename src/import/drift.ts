/** `import --check`: finds differences between an existing inventory and its sources. */
import type { Diagnostic } from '../diagnostics/diagnostic.js';
import { resolveApplied } from '../pipeline.js';
import { receivedValues } from '../resolve/received-values.js';
import type { Node } from '../syntax/node.js';
import { holdsSensitive } from '../secrecy/secrecy.js';
import type { AnsibleDocument } from './ansible-document.js';
import { findDifferences, type ImportDifference } from './compare.js';
import { mapAllLeaves } from './leaves.js';
import { launcher, mismatches, readCopy, writeCopy, type Proof } from './proof.js';

/**
 * Reports each difference with its location on both sides. Returns nothing if every host and group
 * matches. `path` is absolute.
 */
export async function findDrift(proof: Proof, path: string): Promise<readonly Diagnostic[]> {
  const { resolved, diagnostics, valid } = await resolveApplied(proof.system, path);
  if (!valid) return diagnostics.filter(({ severity }) => severity === 'error');
  // With a launcher, the inventory does not have to be executable.
  const copy = writeCopy(proof, { text: launcher([...proof.program, path]), included: new Map() });
  if (copy.diagnostics.length > 0) return copy.diagnostics;
  const reading = await readCopy(proof, copy.value);
  if (reading.value === undefined) return reading.diagnostics;
  const hosts = new Map(resolved.hosts.map((host) => [host.host.name, host]));
  const valueOf = ({ owner, variable = '' }: ImportDifference): Node | undefined => {
    const host = hosts.get(owner.name);
    return host && receivedValues(host).get(variable);
  };
  // Ansible's output does not show which upstream values are sensitive, so redact them here.
  const differences = (await compareDecrypted(proof, reading.value)).map((difference) => {
    const value = difference.onlyIn === undefined ? valueOf(difference) : undefined;
    return value && holdsSensitive(value)
      ? { ...difference, text: `the secret \`${difference.variable ?? ''}\` differs` }
      : difference;
  });
  return mismatches(proof.sources, differences, (difference) => {
    const { kind, name } = difference.owner;
    if (kind === 'group') return resolved.inventory.tags.get(name);
    return difference.variable === undefined
      ? hosts.get(name)?.host.definition.name
      : valueOf(difference);
  });
}

/**
 * Compares vault values by their plaintext, so that re-encrypting a file does not count as drift.
 */
async function compareDecrypted(
  { session, sources: { inventory } }: Proof,
  actual: AnsibleDocument,
): Promise<readonly ImportDifference[]> {
  const differences = findDifferences(inventory, actual);
  if (differences.length === 0) return [];
  const texts = new Set<string>();
  for (const hosts of [inventory.final, actual.hostvars])
    mapAllLeaves(hosts, (leaf) => {
      if (leaf.kind === 'vault') texts.add(leaf.value);
      return leaf;
    });
  if (texts.size === 0) return differences;
  const { result } = await session.decrypt([...texts]);
  const contents = new Map([...texts].map((text, index) => [text, result?.[index]]));
  const decrypt = (leaf: Node): Node =>
    leaf.kind === 'vault' ? { ...leaf, value: contents.get(leaf.value) ?? leaf.value } : leaf;
  return findDifferences(
    { ...inventory, final: mapAllLeaves(inventory.final, decrypt) },
    { ...actual, hostvars: mapAllLeaves(actual.hostvars, decrypt) },
  );
}

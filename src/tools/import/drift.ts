/** `import --check`: finds differences between an existing inventory and its sources. */
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { resolveApplied } from '../../inventory/pipeline.js';
import { receivedValues } from '../../inventory/resolve/received-values.js';
import type { Node } from '../../formats/yaml/node.js';
import { holdsSensitive } from '../../base/secrecy/secrecy.js';
import { parsePlayFacts, type AnsibleDocument } from '../../ansible/ask/ansible-document.js';
import { findDifferences, type ImportDifference } from './compare.js';
import { decryptBoth } from './decrypt-both.js';
import { launcher, mismatches, readCopy, writeCopy, type Proof } from './proof.js';
import { compareKeyOrder, comparePlays, reportUnknownPlays } from './play-proof.js';

/**
 * Reports each difference with its location on both sides. If every host and group matches, returns
 * the warnings about plays. `path` is absolute.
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
  if (differences.length === 0) return await findPlayDrift(proof, reading.value);
  return mismatches(proof.sources, differences, (difference) => {
    const { kind, name } = difference.owner;
    if (kind === 'group') return resolved.inventory.tags.get(name);
    return difference.variable === undefined
      ? hosts.get(name)?.host.definition.name
      : valueOf(difference);
  });
}

async function findPlayDrift(
  proof: Proof,
  document: AnsibleDocument,
): Promise<readonly Diagnostic[]> {
  const { session, sources } = proof;
  const [expected, actual] = [
    sources.inventory.plays,
    parsePlayFacts((await session.readPlays()).result),
  ];
  if (expected === undefined || actual === undefined) return [reportUnknownPlays(sources)];
  const [before, after] = await decryptBoth(proof, expected.added, actual.added);
  const inventory = { ...sources.inventory, plays: { ...expected, added: before } };
  return [
    ...comparePlays({ ...sources, inventory }, { ...actual, added: after }),
    ...compareKeyOrder(sources, document),
  ];
}

/** Vault values are compared by their plaintext, so that re-encrypting a file does not count as drift. */
async function compareDecrypted(
  proof: Proof,
  actual: AnsibleDocument,
): Promise<readonly ImportDifference[]> {
  const { inventory } = proof.sources;
  if (findDifferences(inventory, actual).length === 0) return [];
  const [final, hostvars] = await decryptBoth(proof, inventory.final, actual.hostvars);
  return findDifferences({ ...inventory, final }, { ...actual, hostvars });
}

/** Puts what the vars plugin of SOPS has decrypted for Ansible back into its files, where it is sensitive. */
import { asSensitive, holdsRedacted } from '../../base/secrecy/secrecy.js';
import type { Entry, Node } from '../../formats/yaml/node.js';
import { listFiles, type VarsFile } from '../../inventory/resolve/host-files.js';
import { foldValue } from '../layers/fold.js';
import type { OpenInventory } from '../layers/open-inventory.js';
import type { AnsibleAnswer } from './ask-ansible.js';
import { predictHosts } from './cross-check.js';
import { openFinalValues } from './final-values.js';
import { place } from './used-files.js';

/** Ansible only gives final values, so one that wins on no host stays encrypted. */
export function withDecryptedValues(answer: AnsibleAnswer, written: OpenInventory): OpenInventory {
  if (![...written.varsFiles.values()].some(({ vars }) => vars.isFromSops)) return written;
  const decrypted = findDecrypted(answer, written);
  const open = (entry: Entry): Entry => {
    const value = decrypted.get(entry.value);
    return value === undefined ? entry : place(asSensitive(value), entry, answer.positions);
  };
  const openFile = (file: VarsFile): VarsFile =>
    file.vars.isFromSops
      ? { ...file, vars: { ...file.vars, entries: file.vars.entries.map(open) } }
      : file;
  const varsFiles = [...written.varsFiles].map(([path, file]) => [path, openFile(file)] as const);
  return { ...written, varsFiles: new Map(varsFiles) };
}

/** Maps the encrypted value of a variable to the one that Ansible has for it. */
function findDecrypted(answer: AnsibleAnswer, written: OpenInventory): ReadonlyMap<Node, Node> {
  const listFinals = openFinalValues(answer.reading);
  const decrypted = new Map<Node, Node>();
  for (const [name, { files }] of predictHosts(answer, written)) {
    const layers = files?.listLayers() ?? [];
    const winners = listFiles(files)
      .flatMap(({ vars }) => (vars.isFromSops ? vars.entries : []))
      .filter(({ value }) => !decrypted.has(value) && holdsRedacted(value))
      .filter(({ key, value }) => foldValue(layers, key) === value);
    for (const { key, value } of winners) {
      const actual = listFinals(name)
        .findLast((final) => final.name === key)
        ?.parse();
      if (actual !== undefined) decrypted.set(value, actual);
    }
  }
  return decrypted;
}

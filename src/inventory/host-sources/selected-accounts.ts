/**
 * What files say about the workspace or account that a fetch reaches. `terraform workspace select` and
 * `gcloud config configurations activate` change the hosts of a source without changing a variable.
 */
import { dirname, join, resolve } from 'node:path';
import { byCodePoint } from '../../base/data/order.js';
import type { System } from '../../base/platform/system.js';

/** Below the home folder. Only their time stamps are read. */
const accountFiles = [
  '.aws/config',
  '.aws/credentials',
  '.azure/azureProfile.json',
  '.config/gcloud/active_config',
  '.kube/config',
];

/**
 * The result changes with the selection. Terraform is looked for in the folder of the fetch, in those directly
 * below it, and in those that the `words` of the declaration name, as `-chdir=../infra` does.
 */
export function describeSelections(
  system: System,
  folder: string,
  words: readonly string[],
): string[] {
  const { HOME, TF_DATA_DIR = '.terraform' } = system.env;
  const named = words.map((word) => resolve(folder, word));
  const below = (system.listFolder(folder) ?? []).map((name) => join(folder, name));
  const dataFolders = [folder, ...below, ...named, ...named.map((path) => dirname(path))].map(
    (path) => resolve(path, TF_DATA_DIR),
  );
  const workspaces = [...new Set(dataFolders)].sort(byCodePoint).flatMap((path) => {
    const read = system.readFile(join(path, 'environment'), 1024);
    return 'bytes' in read ? `${path} ${Buffer.from(read.bytes).toString('hex')}` : [];
  });
  // In the data folder, this file holds the settings of the backend.
  const backends = dataFolders.map((path) => join(path, 'terraform.tfstate'));
  const accounts = HOME === undefined ? [] : accountFiles.map((name) => join(HOME, name));
  const stamps = [...new Set([...backends, ...accounts])].sort(byCodePoint).flatMap((path) => {
    const stamp = system.stampOf(path);
    return 'id' in stamp ? `${path} ${stamp.id}` : [];
  });
  return [...workspaces, ...stamps];
}

/**
 * What files say about the workspace or account that a fetch reaches. `terraform workspace select` and
 * `gcloud config set project` and an edit of the source's script change the hosts of a source without changing a variable.
 */
import { delimiter, dirname, join, resolve } from 'node:path';
import { byCodePoint } from '../../base/data/order.js';
import type { System } from '../../base/platform/system.js';

/** The files in which the programs of the clouds keep the selected account, wherever a variable has moved them. */
function listAccountFiles(system: System, folder: string): readonly string[] {
  const { env } = system;
  const locate = (variable: string, usual: string): string =>
    env[variable] ?? join(env.HOME ?? '/', usual);
  const gcloud = locate('CLOUDSDK_CONFIG', '.config/gcloud');
  const configurations = resolve(folder, gcloud, 'configurations');
  return [
    locate('AWS_CONFIG_FILE', '.aws/config'),
    locate('AWS_SHARED_CREDENTIALS_FILE', '.aws/credentials'),
    join(locate('AZURE_CONFIG_DIR', '.azure'), 'azureProfile.json'),
    join(gcloud, 'active_config'),
    ...(system.listFolder(configurations) ?? []).map((name) => join(configurations, name)),
    ...locate('KUBECONFIG', '.kube/config').split(delimiter),
  ];
}

/** Other files that a command names are data, which may change with every fetch. */
function isScript(system: System, path: string): boolean {
  const isExecutable = ((system.modeOf(path) ?? 0) & 0o111) !== 0;
  return (
    system.kindOf(path) === 'file' &&
    (isExecutable || /\.(?:(?:ba)?sh|py|rb|pl|php|[cm]?[jt]s|jq)$/.test(path))
  );
}

/**
 * The result changes with the selection. Terraform is looked for in the folder of the fetch, in those directly
 * below it, and in those that the `words` of the declaration name, as `-chdir=../infra` does.
 */
export function describeSelections(
  system: System,
  folder: string,
  words: readonly string[],
): string[] {
  const { TF_DATA_DIR = '.terraform' } = system.env;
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
  const accounts = listAccountFiles(system, folder)
    .filter(Boolean)
    .map((path) => resolve(folder, path));
  const scripts = named.filter((path) => isScript(system, path));
  const stamps = [...new Set([...backends, ...accounts, ...scripts])]
    .sort(byCodePoint)
    .flatMap((path) => {
      const stamp = system.stampOf(path);
      return 'id' in stamp ? `${path} ${stamp.id}` : [];
    });
  return [...workspaces, ...stamps];
}

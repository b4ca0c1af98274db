/** The Ansible collection as an archive, for `requirements.yml` and Galaxy servers. */
import { join } from 'node:path';
import { commandOf, findAnyAnsible } from '../../tools/ansible-core.mjs';
import { run } from '../../tools/pip-install.mjs';
import { manifest, root, Unavailable } from './common.mjs';

/** Writes the archive to the folder `release` and returns its path. */
export async function buildCollection({ release }) {
  const ansible = await findAnyAnsible();
  if (ansible === undefined) throw new Unavailable('the collection needs ansible-galaxy');
  const { command, args, env } = commandOf(ansible, 'ansible-galaxy');
  const source = join(root, 'packages/collection');
  const { code, stderr } = await run(
    command,
    [...args, 'collection', 'build', '--force', '--output-path', release, source],
    { env: { ...process.env, LC_ALL: 'C.UTF-8', ...env } },
  );
  if (code !== 0) throw new Error(`ansible-galaxy: ${stderr}`);
  return join(release, `inventory_script-core-${manifest.version}.tar.gz`);
}

/** Filters and tests of Ansible that inventories cannot use, each with the reason. */
import type { Definition, Definitions } from '../bind.js';
import { failRefused } from '../error.js';

const inPlay = 'write it as a template in `vars`, which Ansible evaluates in the play';
const seeded = `is not available: without a seed it is random, and with one it needs Python's generator; ${inPlay}`;
const files =
  'is not available: it reads files on the controller, but an inventory can only use its own data';
const environment =
  'is not available: it depends on the machine it runs on, but an inventory can only use its own data';
const secrets =
  'is not available: it needs a secret, but inventories are evaluated without secrets';

const asJson = 'is not supported; use `to_json`';

function refuse(reasons: Readonly<Record<string, string>>): Definitions {
  return Object.fromEntries(
    Object.entries(reasons).map(([name, reason]): [string, Definition] => [
      name,
      {
        signature: '* **',
        description: 'not available',
        refused: reason,
        undefinedArguments: true,
        run: () => failRefused(name, reason),
      },
    ]),
  );
}

export const refusedFilters = refuse({
  random: seeded,
  shuffle: seeded,
  password_hash: `is not available: without a salt it is random, and with one it is not supported; ${inPlay}`,
  fileglob: files,
  realpath: files,
  expanduser: environment,
  expandvars: environment,
  vault: secrets,
  unvault: secrets,
  register_secret: secrets,
  mask_secrets: secrets,
  from_yaml: 'is not supported yet',
  from_yaml_all: 'is not supported yet',
  pprint: 'is not supported',
  to_yaml: asJson,
  to_nice_yaml: asJson,
  urlize: 'is not supported',
});

export const refusedTests = refuse({
  exists: files,
  file: files,
  is_file: files,
  directory: files,
  is_dir: files,
  link: files,
  is_link: files,
  link_exists: files,
  mount: files,
  is_mount: files,
  same_file: files,
  is_same_file: files,
  vaulted_file: files,
});

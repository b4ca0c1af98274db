/** What `doctor` says about the files that Ansible reads because they are in an inventory folder. */
import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { findingsIn, type Situation } from '../../support/tools/doctor.js';
import { createProject } from '../../support/lint-findings.js';
import type { Files } from '../../support/repository.js';

const config = '[defaults]\ninventory = inventory\n';
const table = 'name,ip\nweb1,192.0.2.1\n';
const reading = (type: string, input: string): string =>
  `host_sources: {s: {type: ${type}, file: ${input}, fields: {name: hostname}}}\nhosts: [{each: s, name: "\${s.name}"}]\n`;
const withTable = {
  'ansible.cfg': config,
  'inventory/inventory.yaml': reading('csv', 'hosts.csv'),
  'inventory/hosts.csv': table,
};
const asIni = '`inventory/hosts.csv` as INI';

const rows: readonly (readonly [string, Files, readonly string[], Situation?])[] = [
  ['a table in the folder of ansible.cfg', withTable, [asIni]],
  [
    'a table in the folder of ANSIBLE_INVENTORY',
    { ...withTable, 'ansible.cfg': '' },
    [asIni],
    { env: { ANSIBLE_INVENTORY: 'inventory' } },
  ],
  [
    'a table in a subfolder that no source reads',
    { ...withTable, 'inventory/old/racks.TSV': table, 'inventory/.hidden/racks.csv': table },
    ['`inventory/hosts.csv` and `inventory/old/racks.TSV` as INI'],
  ],
  [
    'a state and an included file, but not another inventory',
    {
      'ansible.cfg': config,
      'inventory/inventory.yaml': `include: [tags.yaml]\n${reading('terraform', 'terraform.tfstate, output: vms')}`,
      'inventory/tags.yaml': 'tags: {web: {}}\n',
      'inventory/terraform.tfstate': '{}',
      'inventory/other.yml': 'all: {hosts: {db1: }}\n',
    },
    ['`inventory/tags.yaml` and `inventory/terraform.tfstate` as inventories of their own'],
  ],
  [
    'nothing if Ansible gets the file',
    { ...withTable, 'ansible.cfg': '[defaults]\ninventory = inventory/inventory.yaml\n' },
    [],
  ],
  [
    'nothing if the extension is ignored',
    { ...withTable, 'ansible.cfg': `${config}inventory_ignore_extensions = .md, .csv\n` },
    [],
  ],
  [
    'nothing if a pattern ignores the file',
    { ...withTable, 'ansible.cfg': `${config}[inventory]\nignore_patterns = csv$\n` },
    [],
  ],
];

async function listMisread(folder: string, situation?: Situation): Promise<readonly string[]> {
  const findings = await findingsIn(folder, { named: 'inventory/inventory.yaml', ...situation });
  return findings
    .filter(({ subject, level }) => subject === 'folder' && level === 'warning')
    .map(({ message }) => /Ansible reads ([^:,]*)/.exec(message)?.[1] ?? message);
}

describe('doctor, checking an inventory folder,', () => {
  for (const [title, files, expected, situation] of rows)
    it(`reports ${title}`, async () => {
      expect(await listMisread(createProject(files), situation)).to.deep.equal(expected);
    });

  it('reports a table once if links form a loop', async () => {
    const folder = createProject(withTable);
    for (const name of ['a', 'b']) symlinkSync('.', join(folder, 'inventory', name));
    expect(await listMisread(folder)).to.deep.equal([asIni]);
  });
});

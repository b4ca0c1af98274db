/** Which program the extension runs. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect } from 'chai';
import { temporaryFolder } from '../../../test/support/ansible.js';
import { chooseProgram } from '../src/program.js';

const environment = {
  extensionPath: '/extension',
  folders: ['/fleet'],
  setting: '',
  isTrusted: true,
};

describe('the program that the extension runs', () => {
  for (const [setting, path] of Object.entries({
    'inventory-script': 'inventory-script',
    '/opt/my tools/program': '/opt/my tools/program',
    'bin/program': '/fleet/bin/program',
    '${workspaceFolder}/bin/program': '/fleet/bin/program',
    '~/bin/program': join(homedir(), 'bin/program'),
  })) {
    it(`can be set to ${setting}, except in an untrusted workspace`, () => {
      expect(chooseProgram({ ...environment, setting })).to.deep.equal({
        origin: 'setting',
        path,
      });
      expect(chooseProgram({ ...environment, setting, isTrusted: false }).origin).to.equal(
        'bundled',
      );
    });
  }

  it('is found in any workspace folder, unless the setting names another', () => {
    const folder = temporaryFolder('project');
    const project = { ...environment, folders: ['/fleet', folder] };
    expect(chooseProgram(project).origin).to.equal('bundled');
    const path = join(folder, 'node_modules/inventory-script/bin/inventory-script');
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, '');
    expect(chooseProgram(project)).to.deep.equal({ origin: 'workspace', path });
    expect(chooseProgram({ ...project, setting: 'other' }).path).to.equal('other');
  });
});

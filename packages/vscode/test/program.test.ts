/** Which program the extension runs. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { expect } from 'chai';
import { temporaryFolder } from '../../../test/support/ansible.js';
import { chooseProgram, commandLine } from '../src/program.js';

const environment = {
  extensionPath: '/extension',
  folders: ['/fleet'],
  setting: '',
  ansiblePath: '',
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

  for (const [ansiblePath, folder] of Object.entries({
    tools: '/fleet/tools',
    '.venv/bin': '/fleet/.venv/bin',
    '/opt/ansible/bin': '/opt/ansible/bin',
    '~/.local/bin': join(homedir(), '.local/bin'),
  })) {
    it(`looks for Ansible in ${ansiblePath} first, except in an untrusted workspace`, () => {
      const searched = (changes: object): string | undefined =>
        commandLine(chooseProgram({ ...environment, ansiblePath, ...changes }), ['diff']).env.PATH;
      const both = [folder, process.env.PATH].join(delimiter);
      expect([{}, { setting: 'other' }, { isTrusted: false }].map(searched)).to.deep.equal([
        both,
        both,
        process.env.PATH,
      ]);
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

/** The text of a record reaches its host whole, and never becomes a command. */
import { expect } from 'chai';
import { runCommandLine } from '../../support/command-line.js';
import { memorySystem } from '../../support/memory-system.js';

function showHost(settings: string, records: readonly object[], type = 'string') {
  const inventory = `
host_sources:
  cmdb: {type: json, file: hosts.jsonl, fields: {name: {type: hostname, from: meta.name}, value: {type: ${type}, from: spec.value}}}
hosts: [{each: cmdb, name: "\${cmdb.name}", ${settings.replace('VALUE', () => '"${cmdb.value}"')}}]
`;
  const lines = records.map((record) => `${JSON.stringify(record)}\n`).join('');
  const system = memorySystem({ '/inventory.yaml': inventory, '/hosts.jsonl': lines });
  return runCommandLine(system, ['--host', 'a']);
}

const record = (value: string, name = 'a') => ({ meta: { name }, spec: { value } });

describe('the values of a record', () => {
  it('may have a line separator of Unicode in JSON Lines', async () => {
    const { stdout } = await showHost('vars: {note: VALUE}', [record('x\u2028y'), record('', 'b')]);
    expect(JSON.parse(stdout)).to.include({ note: 'x\u2028y' });
  });

  const settings: [settings: string, accepted: string, refused: string][] = [
    ['vars: {ansible_python_interpreter: VALUE}', '/usr/bin/python3.12', 'id; python3'],
    ['vars: {ansible_become_exe: VALUE}', 'sudo', 'id; sudo'],
    ['vars: {ansible_become_flags: VALUE}', 'login', '$(id)'],
    ['vars: {ansible_remote_tmp: VALUE}', '~/tmp', '/tmp/`id`'],
    ['vars: {ansible_connection: VALUE}', 'winrm', 'local'],
    ['transport: {type: plugin, connection: VALUE}', 'winrm', 'ansible.builtin.local'],
  ];
  for (const [setting, accepted, refused] of settings)
    it(`are checked in ${setting}`, async () => {
      expect((await showHost(setting, [record(accepted)])).stdout).to.include(`"${accepted}"`);
      expect((await showHost(setting, [record(refused)])).stderr).to.include('cannot be used in');
    });

  it('can choose the local connection from an enum', async () => {
    const setting = 'vars: {ansible_connection: VALUE}';
    const { stdout } = await showHost(setting, [record('local')], '{enum: [ssh, local]}');
    expect(JSON.parse(stdout)).to.include({ ansible_connection: 'local' });
  });
});

/** `get` and `explain` ask Ansible about one host, which must not change what they know of the others. */
import { expect } from 'chai';
import { temporaryFolder } from '../../support/ansible.js';
import { runCommandLine } from '../../support/command-line.js';
import { importServers } from '../../support/import.js';
import { writeFiles, type Files } from '../../support/repository.js';

const [oldest] = await importServers(1);

const hosts = '[web]\nweb1\n[db]\ndb1\n';
const plugin = `from ansible.plugins.vars import BaseVarsPlugin
class VarsModule(BaseVarsPlugin):
    def get_vars(self, loader, path, entities):
        return {"address": "192.0.2.9"} if any(e.name == "db1" for e in entities) else {}
`;

const rows: readonly (readonly [string, Files, ...string[]])[] = [
  ['on the line of a host', { hosts: '[web]\nweb1\n[db]\ndb1 address=192.0.2.9\n' }],
  ['in the section of a group', { hosts: `${hosts}[db:vars]\naddress=192.0.2.9\n` }],
  [
    'in a YAML inventory',
    { hosts: 'web: {hosts: {web1: }}\ndb: {hosts: {db1: {address: 192.0.2.9}}}\n' },
  ],
  ['in host_vars', { hosts, 'host_vars/db1.yml': 'address: 192.0.2.9\n' }],
  [
    'in a file that only Ansible can read',
    {
      hosts,
      'host_vars/db1.yml': `address: 192.0.2.9\ndeep: ${'['.repeat(120)}${']'.repeat(120)}\n`,
    },
  ],
  ['by a vars plugin', { hosts, 'vars_plugins/own.py': plugin }, '--run-sources'],
];

describe('a template that reads a variable of another host', () => {
  for (const [place, files, ...flags] of rows)
    it(`finds one that is set ${place}`, async () => {
      const folder = temporaryFolder('other-hosts');
      const peer = `peer: "{{ hostvars[groups.db[0]].address | default('none') }}"\n`;
      writeFiles(folder, { ...files, 'group_vars/web.yml': peer });
      const run = async (line: string) =>
        (
          await runCommandLine(oldest.systemIn(folder), [
            ...line.split(' '),
            '-i',
            'hosts',
            ...flags,
          ])
        ).stdout;
      expect(await run('get web1 peer --evaluate')).to.equal('192.0.2.9\n');
      expect(await run('explain web1 peer')).to.include('"192.0.2.9"');
    });
});

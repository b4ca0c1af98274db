/** Text that a source of an ordinary inventory marks as unsafe is never evaluated, whichever core reads it. */
import { chmodSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { ansibleVersions, temporaryFolder } from '../../support/ansible.js';
import { runCommandLine } from '../../support/command-line.js';
import { importServers } from '../../support/import.js';
import { writeFiles } from '../../support/repository.js';

const servers = await importServers();
const versions = await ansibleVersions();

const unsafe = { __ansible_unsafe: '{{ 1 + 1 }}' };
const listing = {
  all: { hosts: ['web1'], vars: { of_group: unsafe } },
  _meta: {
    hostvars: { web1: { of_host: unsafe, nested: { items: [unsafe] }, template: '{{ 1 + 1 }}' } },
  },
};

const folder = temporaryFolder('unsafe');
writeFiles(folder, {
  'hosts.yml': `all:
  vars: {of_group: !unsafe "{{ 1 + 1 }}"}
  hosts:
    web1:
      of_host: !unsafe "{{ 1 + 1 }}"
      nested: {items: [!unsafe "{{ 1 + 1 }}"]}
      template: "{{ 1 + 1 }}"
`,
  'cloud.sh': `#!/bin/sh\necho '${JSON.stringify(listing)}'\n`,
});
chmodSync(join(folder, 'cloud.sh'), 0o755);

describe('unsafe text in an ordinary inventory', () => {
  for (const [index, server] of servers.entries())
    for (const source of ['hosts.yml', 'cloud.sh'])
      it(`stays text in ${source}, with ${versions[index]?.label}`, async () => {
        const results: string[] = [];
        for (const path of ['of_group', 'of_host', 'nested.items[0]', 'template']) {
          const line = ['-i', source, 'get', 'web1', path, '--evaluate', '--run-sources'];
          const { exitCode, stdout, stderr } = await runCommandLine(
            server.realSystemIn(folder),
            line,
          );
          expect(exitCode, stderr).to.equal(0);
          results.push(stdout.trim());
        }
        expect(results).to.deep.equal(['{{ 1 + 1 }}', '{{ 1 + 1 }}', '{{ 1 + 1 }}', '2']);
      });
});

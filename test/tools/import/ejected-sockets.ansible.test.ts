/** `import --check` accepts the socket of a jump in the form of any release that has ejected it. */
import { expect } from 'chai';
import { temporaryFolder } from '../../support/ansible.js';
import { importIn, importServers } from '../../support/import.js';
import { writeFiles } from '../../support/repository.js';

const [server] = await importServers(1);

describe('`import --check` on a host behind a jump', () => {
  for (const [path, expectedCode] of [
    ['%(directory)s/1j8tcqy-%%h-%%p-%%r', 0],
    ["%(directory)s/{{ (('e04rjz' ~ inventory_file) | hash)[:8] }}%%C", 0],
    ['/run/ssh/%%C', 1],
  ] as const)
    it(`exits with ${expectedCode} if the sources have the socket ${path}`, async () => {
      const folder = temporaryFolder('sockets');
      writeFiles(folder, {
        'hosts.yml': `all: {hosts: {web1: {ansible_ssh_common_args: -J gate, ansible_control_path: "${path}"}}}\n`,
        'inventory.yaml':
          'plugin: inventory-script\nhosts: [{name: web1, transport: {proxy_jump: gate}}]\n',
      });
      const args = ['-i', 'hosts.yml', '--check'];
      const { exitCode, stderr } = await importIn(server.systemIn(folder), ...args);
      expect(exitCode, stderr).to.equal(expectedCode);
      expect(/ansible_control_path.*import\/mismatch/.test(stderr)).to.equal(expectedCode === 1);
    });
});

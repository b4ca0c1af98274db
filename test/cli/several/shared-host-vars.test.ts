/** What `diff` says about inventories that share one folder `host_vars`. */
import { expect } from 'chai';
import { runCommandLine } from '../../support/command-line.js';
import { testRepository } from '../../support/repository.js';

describe('the edits in a shared `host_vars`', () => {
  it('are named only for the inventories that have or had its host', async () => {
    const repository = testRepository({
      'live.yaml': 'hosts: [{name: web1}, {name: db1.example.org}]\n',
      'staging.yaml': 'hosts: [{name: web2}]\n',
      'host_vars/web1.yml': 'port: 80\n',
      'host_vars/web2/main.yml': 'port: 80\n',
      'host_vars/db1.example.org': 'port: 80\n',
    });
    repository.write({
      'live.yaml': 'hosts: [{name: web1}]\n',
      'host_vars/web1.yml': 'port: 81\n',
      'host_vars/web2/main.yml': 'port: 82\n',
      'host_vars/db1.example.org': undefined,
    });
    const { stdout } = await runCommandLine(repository.system(), ['diff', '-r', '--git', 'HEAD']);
    expect(stdout.match(/affected by .*/g)).to.deep.equal([
      'affected by host_vars/db1.example.org (variables), host_vars/web1.yml (variables) and the file itself',
      'affected by host_vars/web2/main.yml (variables)',
    ]);
  });
});

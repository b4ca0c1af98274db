/** A source that is missing, or that would have to run, is a gap: the others are read, and no command passes. */
import { chmodSync, existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { openAnalysis } from '../../../src/analysis/analysis.js';
import { nodeSystem, overlay } from '../../../src/base/platform/system.js';
import { everything } from '../../../src/inventory/resolve/select.js';
import { runCommandLine } from '../../support/command-line.js';
import { importServers } from '../../support/import.js';
import { testRepository } from '../../support/repository.js';

const servers = await importServers();

const { root, commit } = testRepository({
  'inventory/hosts': '[web]\nweb1\n[web:vars]\nport=80\n',
  'inventory/group_vars/web.yml': 'port: 81\n',
  'inventory/groups.yml': 'plugin: constructed\n',
  'cloud/hosts.sh': '#!/bin/sh\ntouch ran\n',
  'cloud/group_vars/web.yml': 'port: 82\n',
});
chmodSync(join(root, 'cloud/hosts.sh'), 0o755);
commit({ 'inventory/group_vars/web.yml': 'port: 83\n' });

const plugin = /^inventory\/groups.yml:1:1: error.*needs the plugin `constructed`/;

describe('a source that is not read', function () {
  for (const [index, server] of servers.entries())
    for (const [line, stdout, stderr] of [
      ['explain web1 port -i inventory', /^port = 83\n[^]*inventory\/hosts:4:6/, plugin],
      ['explain web1 port -i inventory/hosts -i cloud/hosts.sh', /^port = 82\n/, /is an inventory/],
      ['explain web1 port -i inventory/hosts -i cloud/gone', /^port = 82\n/, /does not exist/],
      ['explain --group web -i inventory', /^web: 1 host/, plugin],
      ['explain port --all -i inventory', /83/, plugin],
      ['explain web2 -i inventory', /^$/, /^(?![^]*unknown host).*needs the plugin/],
      ['explain port -i inventory', /^port = 83/, plugin],
      ['get web1 port -i inventory', /^$/, plugin],
      ['hosts -i inventory', /^$/, plugin],
      ['graph -i inventory', /^$/, plugin],
      ['report -o - -i inventory', /^$/, plugin],
    ].slice(0, index === 0 ? undefined : 3) as [string, RegExp, RegExp][])
      it(`makes \`${line}\` print ${stdout} and fail, on core ${index + 1}`, async () => {
        const result = await runCommandLine(server.systemIn(root), line.split(' '));
        expect(result.stdout).to.match(stdout);
        expect(result.stderr).to.match(stderr);
        expect(result.exitCode).to.equal(1);
        expect(existsSync(join(root, 'ran'))).to.equal(false);
      });

  it('is a gap in diff, which reviews the rest', async () => {
    const words = ['diff', 'HEAD~1', 'HEAD', '-i', 'inventory'];
    const { stdout, stderr, exitCode } = await runCommandLine(servers[0].systemIn(root), words);
    expect(stderr).to.equal('');
    expect(stdout).to.include('inventory/groups.yml was not run').and.include('port  81 → 83');
    expect(exitCode).to.equal(1);
  });

  it('leaves an empty inventory, without Ansible, if there is no other source', async () => {
    const sources = [join(root, 'cloud/hosts.sh'), join(root, 'gone.ini')];
    const { value, diagnostics } = await openAnalysis(
      overlay(nodeSystem, { cwd: root, env: {} }),
    ).open(
      { sources, typed: [], origin: 'named', config: undefined },
      { playbookDir: undefined, vault: [], runsSources: false },
    );
    expect(diagnostics).to.deep.equal([]);
    expect(value.isSound).to.equal(true);
    expect(value.select(everything).value.hosts).to.deep.equal([]);
    expect(value.unreadSources.map(({ code, severity }) => `${severity} ${code}`)).to.deep.equal([
      'error import/needs-running',
      'error import/ansible-failed',
    ]);
  });
});

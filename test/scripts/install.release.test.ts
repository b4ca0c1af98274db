/** The npm commands of `docs/install.md`, as written: each installs a program that runs a play. */
import { execFileSync } from 'node:child_process';
import { cpSync, readFileSync } from 'node:fs';
import { delimiter, dirname, join, relative } from 'node:path';
import { expect } from 'chai';
import manifest from '../../package.json' with { type: 'json' };
import { exampleVersions, projectRoot, quietly, temporaryFolder } from '../support/ansible.js';
import { testRepository, writeFiles } from '../support/repository.js';

const page = readFileSync(join(projectRoot, 'docs/install.md'), 'utf8');
const documented = (pattern: RegExp): string =>
  pattern.exec(page)?.[0] ?? expect.fail(`docs/install.md has no ${String(pattern)}`);

const files = {
  'inventory.yaml': `#!/usr/bin/env inventory-script
plugin: inventory-script
tags: {web: {vars: {port_of_site: 8080}}}
hosts: [{name: gena, tags: [web]}]
`,
  'site.yml': `- hosts: web
  gather_facts: false
  tasks: [{debug: {msg: "{{ inventory_hostname }} listens on {{ port_of_site }}"}}]
`,
};

async function installAndPlay(command: string, cwd: string): Promise<string> {
  const prefix = temporaryFolder('prefix');
  execFileSync('sh', ['-c', command], {
    cwd,
    stdio: 'pipe',
    env: {
      NODE_EXTRA_CA_CERTS: process.env.DOWNLOAD_CA_CERTS,
      ...process.env,
      npm_config_prefix: prefix,
      npm_config_audit: 'false',
      npm_config_prefer_offline: 'true',
    },
  });
  writeFiles(prefix, files);
  execFileSync('chmod', ['+x', join(prefix, 'inventory.yaml')]);
  const ansible = (await exampleVersions()).at(-1) ?? expect.fail('no ansible-core');
  const PATH = [join(prefix, 'bin'), dirname(process.execPath), '/usr/bin', '/bin'].join(delimiter);
  return quietly(ansible, 'ansible-playbook', ['-i', 'inventory.yaml', 'site.yml'], {
    cwd: prefix,
    env: { PATH },
  });
}

describe('the program runs a play after it was installed', function () {
  this.timeout(900_000);

  it('from a packed file', async () => {
    const out = temporaryFolder('packed');
    const script = join(projectRoot, 'scripts/release/package.mjs');
    execFileSync(process.execPath, [script, 'npm', '--out', out]);
    const output = await installAndPlay(documented(/^npm install .*\.tgz$/m), join(out, 'release'));
    expect(output).to.include('gena listens on 8080');
  });

  it('from a Git URL', async () => {
    const { root, git, commit } = testRepository();
    const omitted = /^(?:\.git|\.cache|build|dist|test)$|(?:^|\/)node_modules$/;
    cpSync(projectRoot, root, {
      recursive: true,
      verbatimSymlinks: true,
      filter: (path) => !omitted.test(relative(projectRoot, path)),
    });
    commit({});
    git('tag', `v${manifest.version}`);
    const command = documented(/^npm install .*git\+.*$/m).replace(/https:[^#]+/, `file://${root}`);
    expect(await installAndPlay(command, temporaryFolder('work'))).to.include(
      'gena listens on 8080',
    );
  });
});

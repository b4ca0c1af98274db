/** Real sops, age and `community.sops` confirm the rules that `sops.slow.ansible.test.ts` expects of us. */
import { execFileSync } from 'node:child_process';
import { delimiter, join } from 'node:path';
import { expect } from 'chai';
import { findSopsTools } from '../../../scripts/tools/sops-tools.mjs';
import { nodeSystem } from '../../../src/base/platform/system.js';
import {
  ansibleVersions,
  isAtLeast,
  moreAnsibleVersions,
  temporaryFolder,
} from '../../support/ansible.js';
import { runCommandLine } from '../../support/command-line.js';
import { testRepository } from '../../support/repository.js';
import { runPlay } from '../../support/service-roles.js';
import { installCollection, write } from '../../support/services/services.js';
import { isForSops, loadingPlay, loadingRules, ruleHosts, sopsLast } from '../../support/sops.js';

const { programs, collections } = await findSopsTools();
const newest = (await ansibleVersions()).at(-1);
if (newest === undefined) throw new Error('no Ansible');
/** The collection does not support our oldest core. */
const versions = [...(await moreAnsibleVersions(['2.18'])), newest];

const keyFile = join(temporaryFolder('age'), 'key');
execFileSync(join(programs, 'age-keygen'), ['-o', keyFile], { stdio: 'ignore' });
const recipient = execFileSync(join(programs, 'age-keygen'), ['-y', keyFile]).toString().trim();
const env = {
  ANSIBLE_COLLECTIONS_PATH: collections,
  ANSIBLE_SOPS_BINARY: join(programs, 'sops'),
  SOPS_AGE_KEY_FILE: keyFile,
  SOPS_DISABLE_VERSION_CHECK: '1',
};

/** Returns the folder of a project in which SOPS has encrypted its files. */
function createProject(files: Readonly<Record<string, string>>): string {
  const { root } = testRepository({ 'hosts.ini': ruleHosts, ...files });
  for (const path of Object.keys(files).filter(isForSops))
    execFileSync(env.ANSIBLE_SOPS_BINARY, ['encrypt', '--age', recipient, '--in-place', path], {
      cwd: root,
      env: { ...process.env, ...env },
    });
  return root;
}

async function ask(ansible: (typeof versions)[number], cwd: string, line: string): Promise<string> {
  const PATH = [ansible.programs, ansible.environment.PATH].join(delimiter);
  const variables = { ...ansible.environment, ...env, ANSIBLE_CONFIG: undefined, PATH };
  const output = await runCommandLine({ ...nodeSystem, cwd, env: variables }, line.split(' '));
  expect(output.exitCode, output.stderr).to.equal(0);
  return output.stdout;
}

describe('the real vars plugin of SOPS', () => {
  for (const { title, config, files, winner } of loadingRules)
    it(title, async () => {
      const texts = files.map((path) => [path, JSON.stringify({ origin: path })] as const);
      const cwd = createProject({ ...Object.fromEntries(texts), 'ansible.cfg': config });
      const real = await newest.run('ansible-inventory', ['--host', 'web1'], { cwd, env });
      expect(real.stdout, real.stderr).to.include(`"origin": "${winner}"`);
      const text = await ask(newest, cwd, 'explain web1 origin');
      expect(/^ +wins .*/m.exec(text)?.[0], text).to.include(`${winner}:`);
    });

  it('gives values that only --reveal prints', async () => {
    const files = { 'ansible.cfg': sopsLast, 'group_vars/all.sops.yml': 'licence: plum\n' };
    const cwd = createProject(files);
    const run = (line: string): Promise<string> =>
      ask(newest, cwd, `${line} -i hosts.ini --run-sources`);
    expect(await run('explain web1')).to.include('licence = "<redacted>"');
    expect(await run('get web1 licence --reveal')).to.equal('plum\n');
  });
});

describe('the real community.sops.load_vars', () => {
  for (const ansible of versions)
    it(`has the rank that we give it with ${ansible.label}`, async () => {
      const cwd = createProject({
        'ansible.cfg': sopsLast,
        'site.yml': loadingPlay,
        'vars/loaded.sops.yml': 'of_play: loaded\nof_file: own\n',
      });
      const wins = isAtLeast(ansible, 2, 21);
      const PATH = [programs, ansible.environment.PATH].join(delimiter);
      const real = await ansible.run('ansible-playbook', ['site.yml'], {
        cwd,
        env: { ...env, PATH },
      });
      expect(real.stdout, real.stdout + real.stderr).to.include(
        `${wins ? 'loaded' : 'plain'} own own`,
      );
      expect(await ask(ansible, cwd, 'tasks web1')).to.include(
        `${wins ? '⟦of_play⟧' : 'plain'} ⟦of_file⟧ ⟦box.of_file⟧`,
      );
    });
});

describe('the files of a service', () => {
  for (const ansible of versions)
    it(`need a mode if they read what SOPS has decrypted, with ${ansible.label}`, async () => {
      const rows = [
        ['token', true],
        ['pin', true],
        ['hostvars.b.remote', true],
        ["lookup('community.sops.sops', 'vars/loaded.sops.yml')", true],
        // Older cores make a fact of it.
        ...(isAtLeast(ansible, 2, 21) ? [['loaded', true] as const] : []),
        ['overridden', false],
        ['hostvars.b.plain', false],
        ["lookup('file', 'hosts.ini')", false],
      ] as const;
      const cwd = createProject({
        'ansible.cfg': sopsLast,
        'group_vars/all.yml': 'plain: open\n',
        'group_vars/all.sops.yml': 'token: s3cret\npin: 4711\noverridden: s3cret\n',
        'host_vars/a.yml': 'overridden: open\n',
        'host_vars/b.sops.json': '{"remote": "s3cret"}',
        'vars/loaded.sops.yml': 'loaded: s3cret\n',
        'site.yml': `- hosts: a
  gather_facts: false
  pre_tasks: [{community.sops.load_vars: {file: loaded.sops.yml, sops_binary: ${env.ANSIBLE_SOPS_BINARY}}}]
  roles: [inventory_script.core.services]`,
      });
      const configs = rows.map(([expression], index) => [
        `f${index}`,
        { path: `/f${index}`, template: { inline: `{{ ${expression} }}` } },
      ]);
      const inventory = JSON.stringify({
        plugin: 'inventory-script',
        tags: { box: { services: { app: {} } } },
        services: { app: { order: 1, configs: Object.fromEntries(configs) as object } },
        hosts: [{ name: 'a', tags: ['box'], transport: { type: 'local' } }, { name: 'b' }],
      });
      write(join(cwd, 'inventory.yaml'), `#!/usr/bin/env inventory-script\n${inventory}`, 0o755);
      const { code, output } = await runPlay(
        ansible,
        cwd,
        ['site.yml', '--diff', '-e', `services_root=${temporaryFolder('root')}`],
        { ...env, ANSIBLE_COLLECTIONS_PATH: [installCollection(), collections].join(delimiter) },
      );
      const refused = rows.filter((_, index) =>
        output.includes(`/f${index} is made from a secret`),
      );
      expect(refused, output).to.deep.equal(rows.filter(([, isRefused]) => isRefused));
      expect([code, output.includes('s3cret')]).to.deep.equal([2, false]);
    });
});

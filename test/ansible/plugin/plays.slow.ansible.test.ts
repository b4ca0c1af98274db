/** The collection in Ansible's own programs: plays, the export that AWX reads, Galaxy and the manual. */
import { existsSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { version } from '../../../src/base/platform/version.js';
import { pluginName } from '../../../src/base/text/collection-names.js';
import {
  ansibleVersions,
  projectRoot,
  quietly,
  temporaryFolder,
  tool,
} from '../../support/ansible.js';
import { hostileTexts } from '../../support/inventory/hostile-texts.js';
import { enabledPlugins, pluginConfig, withCollection, writeFolder } from '../../support/plugin.js';
import { runTool } from '../../support/tool.js';
import { vaultText } from '../../support/vault.js';

const head = '#!/usr/bin/env inventory-script\nplugin: inventory-script\n';

/** Values of every kind, among them hostile texts of an upstream, which would create files in `ran`. */
async function writeFleet(ran: string): Promise<string> {
  const tasks = [
    { set_fact: { longer: '{{ ports.append(inventory_hostname) or ports }}' } },
    { debug: { msg: '{{ [greeting, literal, secret, huge, ports, longer, nested, theirs] }}' } },
    { debug: { msg: '{{ [inventory_dir, group_names, of_group, hostvars.two.ports] }}' } },
    { debug: { msg: 'unknown' }, when: '"later" in inventory_unknown' },
  ];
  const folder = writeFolder({
    'inventory.yaml*': `${head}upstreams: {network: {source: network}}
tags:
  web:
    vars:
      greeting: "hello {{ inventory_hostname }}"
      literal: !unsafe "{{ 6 * 7 }}"
      secret: !vault ${JSON.stringify(vaultText('plain {{ 6 * 7 }}', 'password'))}
      huge: 123456789012345678901234567890
      ports: [22]
      nested: {z: [{b: 1.0, a: "{{ huge }}"}], a: null}
      theirs: "\${network.texts}"
      later: "\${network.later}"
hosts: [{name: two, tags: [web]}, {name: one, tags: [web], vars: {nested: {own: 1}}}]
`,
    'network/inventory.yaml': 'exports: {texts: {type: any}}\nhosts: []\n',
    'texts.json': JSON.stringify({ texts: [...hostileTexts(ran).values()] }),
    'plugin.yml': pluginConfig,
    'group_vars/web.yml': 'of_group: 1\nhuge: 0\n',
    'host_vars/one.yml': 'ports: [80]\n',
    password: 'password\n',
    'play.json': JSON.stringify([{ hosts: 'all', gather_facts: false, serial: 1, tasks }]),
  });
  const applied = await runTool(['-i', 'network', 'apply', '--set-file', 'texts.json'], folder);
  expect(applied.code, applied.stderr).to.equal(0);
  writeFileSync(
    join(folder, 'network/inventory.yaml'),
    'exports: {texts: {type: any}, later: {type: string}}\nhosts: []\n',
  );
  return folder;
}

const versions = await ansibleVersions();

for (const ansible of versions)
  describe(`the collection on ${ansible.label}`, () => {
    it('gives a play and the export the same bytes as the script, and runs no text of others', async () => {
      const ran = temporaryFolder('ran');
      const options = { cwd: await writeFleet(ran), env: withCollection };
      const runBoth = async (program: string, ...args: string[]): Promise<string> => {
        const script = await quietly(ansible, program, ['-i', 'inventory.yaml', ...args], options);
        expect(await quietly(ansible, program, ['-i', 'plugin.yml', ...args], options)).to.equal(
          script,
        );
        return script;
      };
      const play = await runBoth('ansible-playbook', '--vault-password-file=password', 'play.json');
      expect(play).to.include('hello two').and.include('"{{ 6 * 7 }}"').and.include('"unknown"');
      expect(await runBoth('ansible-inventory', '--list', '--export')).to.include(
        '__ansible_vault',
      );
      expect(readdirSync(ran)).to.deep.equal([]);
    });

    it('reads the link to the program, with the same files and paths as the script', async () => {
      const cwd = writeFolder({
        'fleet/inventory.yaml': 'hosts: [{name: a, vars: {rack: a3}}]\n',
        'fleet/group_vars/all.yml': 'mirror: eu\n',
      });
      const link = join(cwd, 'fleet/inventory-script');
      symlinkSync(tool, link);
      const env = { ...withCollection, ANSIBLE_INVENTORY_ENABLED: enabledPlugins.join() };
      const message = 'msg="<{{ rack }} {{ mirror }} {{ inventory_file }} {{ inventory_dir }}>"';
      const args = ['-i', 'fleet/inventory-script', 'a', '-vvv', '-m', 'debug', '-a', message];
      const { stdout, stderr } = await ansible.run('ansible', args, { cwd, env });
      expect(stdout, stderr)
        .to.include(`<a3 eu ${link} ${join(cwd, 'fleet')}>`)
        .and.match(/^Parsed .* with .*inventory_script\.core/m);
    });

    it('is set up by one command, and renews its cache when Ansible asks', async () => {
      const tasks = [{ meta: 'refresh_inventory' }];
      const cwd = writeFolder({
        'program*': `#!/bin/sh\necho "$*" >> calls\nexec '${tool}' "$@"\n`,
        'ansible.cfg':
          '[defaults]\ncollections_path = here\n[inventory_script]\nexecutable = ./program\n',
        'play.json': JSON.stringify([{ hosts: 'web1', gather_facts: false, tasks }]),
      });
      expect((await runTool(['init', '--plugin'], cwd)).code).to.equal(0);
      const options = {
        cwd,
        env: { INVENTORY_SCRIPT_CACHE: '1', INVENTORY_SCRIPT_CACHE_DIR: join(cwd, 'cache') },
      };
      for (const flags of [[], ['--flush-cache']])
        await quietly(
          ansible,
          'ansible-playbook',
          ['-i', 'inventory.yaml', 'play.json', ...flags],
          options,
        );
      const calls = readFileSync(join(cwd, 'calls'), 'utf8').trim().split('\n');
      expect(calls.map((call) => call.replace(cwd, '.').replace(/ --list.*/, ''))).to.deep.equal([
        './inventory.yaml',
        ...Array.from({ length: 3 }, () => './inventory.yaml --renew'),
      ]);
      expect(
        readdirSync(join(cwd, 'cache')).filter((name) => name.endsWith('.entry')),
      ).to.have.length(1);
    });

    it('stops the play if `refresh_inventory` fails', async () => {
      const tasks = [
        { shell: 'touch down' },
        { meta: 'refresh_inventory' },
        { debug: { msg: 'went on' } },
      ];
      const cwd = writeFolder({
        'inventory.yaml*': `${head}hosts: [{name: a}]\n`,
        'program*': `#!/bin/sh\ntest ! -e down && exec '${tool}' "$@"\n`,
        'play.json': JSON.stringify([{ hosts: 'localhost', gather_facts: false, tasks }]),
      });
      const env = {
        ...withCollection,
        ANSIBLE_INVENTORY_ENABLED: `${pluginName},script`,
        INVENTORY_SCRIPT_EXECUTABLE: './program',
      };
      const args = ['-i', 'inventory.yaml', 'play.json'];
      const { code, stdout, stderr } = await ansible.run('ansible-playbook', args, { cwd, env });
      expect(code, stdout + stderr).to.equal(1);
      expect(stdout).to.include('changed: [localhost]').and.not.include('went on');
    });

    it('is built and installed by ansible-galaxy, and shown by ansible-doc', async () => {
      const cwd = temporaryFolder('galaxy');
      const options = { cwd, env: { ANSIBLE_COLLECTIONS_PATH: cwd } };
      const archive = `inventory_script-core-${version}.tar.gz`;
      const source = join(projectRoot, 'packages', 'collection');
      await quietly(ansible, 'ansible-galaxy', ['collection', 'build', source], options);
      await quietly(
        ansible,
        'ansible-galaxy',
        ['collection', 'install', '--offline', archive],
        options,
      );
      expect(
        existsSync(join(cwd, 'ansible_collections/inventory_script/core/MANIFEST.json')),
      ).to.equal(true);
      expect((await runTool(['collection', 'install', cwd])).stdout).to.include(
        'already installed',
      );
      const manual = await quietly(
        ansible,
        'ansible-doc',
        ['-t', 'inventory', pluginName],
        options,
      );
      expect(manual).to.match(/executable[^]*EXAMPLES[^]*tags: \[web\]/);
    });
  });

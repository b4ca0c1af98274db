/** `collection install`, and how `init` sets up the plugin. */
import { chmodSync, existsSync, readdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { version } from '../../../src/base/platform/version.js';
import { pluginName } from '../../../src/base/text/collection-names.js';
import { pluginLines } from '../../../src/cli/init/starter.js';
import { bad, findingsIn, programs } from '../../support/tools/doctor.js';
import { enabledPlugins, runIn, writeFolder } from '../../support/plugin.js';

const core = 'ansible_collections/inventory_script/core';
const plugin = `${core}/plugins/inventory/inventory.py`;
const inventory = 'plugin: inventory-script\nhosts: [{name: gena}]\n';
const enabling = `enable_plugins = ${enabledPlugins.join(', ')}`;
const stops = 'any_unparsed_is_failed = true';
const enabled = `[inventory]\n${enabling}\n`;

describe('collection install', () => {
  for (const [operand, files, env, path] of [
    ['', {}, {}, 'home/.ansible/collections'],
    ['', {}, { ANSIBLE_HOME: 'a' }, 'a/collections'],
    ['', { 'ansible.cfg': '[defaults]\ncollections_path = a:b\n' }, {}, 'a'],
    ['', { 'ansible.cfg': '[defaults]\ncollections_paths = a\n' }, {}, 'a'],
    ['', {}, { ANSIBLE_COLLECTIONS_PATH: 'a/ansible_collections' }, 'a'],
    [' a/ansible_collections', {}, {}, 'a'],
  ] as const)
    it(`installs in ${path}, given ${JSON.stringify({ operand, ...files, ...env })}`, async () => {
      const folder = writeFolder(files);
      const { stdout } = await runIn(folder, `collection install${operand}`, env);
      expect(stdout).to.include(`installed inventory_script.core ${version} in ${path}\n`);
      expect(stdout.includes('collections_path')).to.equal(operand !== '');
      expect(existsSync(join(folder, path, plugin))).to.equal(true);
      expect(readFileSync(join(folder, path, core, 'galaxy.yml'), 'utf8')).to.include(
        `\nversion: ${version}\n`,
      );
    });

  for (const [installed, setting, env, path] of [
    ['2.18.6', 'collections_paths = a', {}, 'a'],
    ['2.19.0', 'collections_paths = a', {}, 'home/.ansible/collections'],
    ['2.18.6', 'collections_path = a', { ANSIBLE_COLLECTIONS_PATHS: 'b' }, 'b'],
    ['2.19.0', 'collections_path = a', { ANSIBLE_COLLECTIONS_PATHS: 'b' }, 'a'],
  ] as const)
    it(`installs in ${path} for ansible-core ${installed}, given ${setting} and ${JSON.stringify(env)}`, async () => {
      const folder = writeFolder({
        'ansible.cfg': `[defaults]\n${setting}\n`,
        'python/ansible/release.py': `__version__ = '${installed}'\n`,
      });
      const { stdout } = await runIn(folder, 'collection install', {
        ...env,
        PYTHONPATH: 'python',
      });
      expect(stdout).to.include(` in ${path}\n`);
    });

  it('replaces another version whole, and then has nothing to do', async () => {
    const folder = writeFolder({ [`${core}/MANIFEST.json`]: '', [`${core}/plugins/old.py`]: '' });
    expect((await runIn(folder, 'collection install .')).stdout).to.match(/^installed/);
    expect(existsSync(join(folder, core, 'plugins/old.py'))).to.equal(false);
    expect(readdirSync(join(folder, core, '..'))).to.deep.equal(['core']);
    expect((await runIn(folder, 'collection install .')).stdout).to.include('already installed');
  });

  it('reports a copy that comes first', async () => {
    const folder = writeFolder({ [`a/${core}/galaxy.yml`]: '' });
    const env = { ANSIBLE_COLLECTIONS_PATH: 'a:b' };
    expect((await runIn(folder, 'collection install b', env)).stdout).to.include('the copy in a,');
  });

  for (const [name, reason] of [
    [`${core}/notes.txt`, 'it contains files, but not a collection'],
    [`${core}/.git/HEAD`, 'it is a Git checkout'],
    [core, 'it is not a folder'],
    ['ansible_collections', 'cannot be written'],
  ] as const)
    it(`keeps ${name}`, async () => {
      const folder = writeFolder({ [name]: 'mine' });
      const { exitCode, stderr } = await runIn(folder, 'collection install .');
      expect([exitCode, readFileSync(join(folder, name), 'utf8')]).to.deep.equal([1, 'mine']);
      expect(stderr).to.include(reason);
    });

  it('keeps a link to a working copy', async () => {
    const folder = writeFolder({ 'work/galaxy.yml': '', [`${core}2/galaxy.yml`]: '' });
    symlinkSync(join(folder, 'work'), join(folder, core));
    expect((await runIn(folder, 'collection install .')).stderr).to.include('symbolic link');
  });

  for (const line of [
    '--list',
    '--tag a --list',
    '--host gena',
    '--host=gena',
    'hosts',
    'validate',
  ])
    it(`leaves a folder of that name as the inventory of \`collection ${line}\``, async () => {
      const folder = writeFolder({ 'collection/inventory.yaml': `${inventory}tags: {a: {}}\n` });
      const result = await runIn(folder, `collection ${line}`);
      expect(result.exitCode, result.stderr).to.equal(0);
      expect(result).to.deep.equal(await runIn(folder, `./collection ${line}`));
    });
});

describe('init', () => {
  const readConfig = (folder: string) => readFileSync(join(folder, 'ansible.cfg'), 'utf8');

  for (const flags of ['', ' --plugin'])
    it(`init fleet${flags} sets up the plugin, and doctor finds nothing to fix`, async () => {
      const folder = writeFolder({});
      const { exitCode, stdout, stderr } = await runIn(folder, `init fleet${flags}`);
      expect([exitCode, stderr]).to.deep.equal([0, '']);
      expect(stdout).to.match(/^wrote fleet\/inventory.yaml\nwrote fleet\/ansible.cfg\ninstalled /);
      expect(readConfig(join(folder, 'fleet'))).to.include(`collection install\`.\n${enabling}\n`);
      const findings = await findingsIn(join(folder, 'fleet'), {
        env: { HOME: join(folder, 'home') },
      });
      expect(bad(findings)).to.deep.equal([]);
      expect(findings.filter(({ subject }) => subject === 'plugin')).to.have.length(3);
    });

  it('leaves the inventory to the script if the collection cannot be installed', async () => {
    const folder = writeFolder({ 'home/.ansible': 'a file' });
    const { exitCode, stderr } = await runIn(folder, 'init');
    expect(exitCode).to.equal(0);
    expect(stderr).to.match(/cannot be written[^]*as a script; .*`inventory-script init --plugin`/);
    expect(readConfig(folder)).to.include(stops).and.not.include('enable_plugins');
    expect(bad(await findingsIn(folder))).to.deep.equal([]);
  });

  for (const [title, files, isEnabled] of [
    ['an ansible.cfg', { 'ansible.cfg': `[inventory]\n${stops}\n` }, false],
    ['an ordinary inventory.yaml', { 'inventory.yaml': 'all: {hosts: {a: }}\n' }, false],
    ['a typed inventory.yaml', { 'inventory.yaml': inventory }, true],
  ] as const)
    it(`${isEnabled ? 'sets up' : 'does not set up'} the plugin beside ${title}`, async () => {
      const folder = writeFolder(files);
      await runIn(folder, 'init');
      const isInstalled = existsSync(join(folder, 'home/.ansible/collections', plugin));
      expect([readConfig(folder).includes(enabling), isInstalled]).to.deep.equal([
        isEnabled,
        isEnabled,
      ]);
    });

  for (const [title, HOME, pluginLevels] of [
    ['with', 'home', ['ok', 'ok', 'ok']],
    ['without', 'colleague', ['note']],
  ] as const)
    it(`writes a project that passes the checks ${title} the collection`, async () => {
      const folder = writeFolder({});
      await runIn(folder, 'init');
      const env = { HOME: join(folder, HOME), PATH: programs };
      for (const line of [
        'doctor --strict',
        'validate --strict',
        'lint --strict',
        'explain web1',
      ]) {
        const { exitCode, stdout, stderr } = await runIn(folder, line, env);
        expect(exitCode, stdout + stderr).to.equal(0);
      }
      const findings = (await findingsIn(folder, { env })).filter(
        ({ subject }) => subject === 'plugin',
      );
      expect(findings.map(({ level }) => level)).to.deep.equal(pluginLevels);
    });
});

describe('init --plugin', () => {
  const added = pluginLines.join('\n');

  for (const [before, after] of [
    ['[defaults]\nforks = 9', `[defaults]\nforks = 9\n\n[inventory]\n${added}\n${stops}\n`],
    [
      `[inventory]\r\n  ${stops}\r\n`,
      `[inventory]\r\n  ${pluginLines.join('\r\n  ')}\r\n  ${stops}\r\n`,
    ],
    [
      '[inventory]\n# enable_plugins = a\nany_unparsed_is_failed = no\nenable_plugins: yaml,\n  ini\n',
      `[inventory]\n# enable_plugins = a\nany_unparsed_is_failed = no\nenable_plugins: ${pluginName}, yaml,\n  ini\n`,
    ],
    [`${enabled}${stops}\n`, `${enabled}${stops}\n`],
  ] as const)
    it(`adds only what ${JSON.stringify(before)} lacks, next to an inventory`, async () => {
      const folder = writeFolder({ 'inventory.yaml': inventory, 'ansible.cfg': before });
      expect(await runIn(folder, 'init --plugin')).to.include({ exitCode: 0, stderr: '' });
      expect(readFileSync(join(folder, 'ansible.cfg'), 'utf8')).to.equal(after);
      expect(readdirSync(folder)).to.deep.equal(['ansible.cfg', 'home', 'inventory.yaml']);
    });

  it('keeps settings that Ansible cannot read, and reports an inventory without the key', async () => {
    const folder = writeFolder({ 'inventory.yaml': 'hosts: []\n', 'ansible.cfg': 'forks = 9\n' });
    const { exitCode, stderr } = await runIn(folder, 'init --plugin');
    expect(exitCode).to.equal(1);
    expect(stderr).to.include(enabling).and.include('add `plugin: inventory-script`');
    expect(readFileSync(join(folder, 'ansible.cfg'), 'utf8')).to.equal('forks = 9\n');
  });
});

describe('init --plugin in an existing project', () => {
  const nested = { 'inventories/production/inventory.yaml': inventory };
  const configured = (source: string) => ({ 'ansible.cfg': `[defaults]\ninventory = ${source}\n` });
  const written = (folder: string): string[] =>
    readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) =>
      /(?:^|\/)(?:inventory\.yaml|[a-z]+\.cfg)$/.test(name),
    );

  for (const [title, operand, files, env, config, exitCode, stderr] of [
    [
      'keeps the configured inventory',
      '',
      { ...nested, ...configured('inventories/production') },
      {},
      'ansible.cfg',
      0,
      /^$/,
    ],
    ['keeps an inventory below', '', { ...nested, 'ansible.cfg': '' }, {}, 'ansible.cfg', 0, /^$/],
    [
      'keeps an INI inventory',
      '',
      { 'hosts.ini': 'a\n', ...configured('hosts.ini') },
      {},
      'ansible.cfg',
      1,
      /skips `hosts.ini`.*import/,
    ],
    [
      'extends the settings of the working directory',
      ' inventories/production',
      { ...nested, 'ansible.cfg': '' },
      {},
      'ansible.cfg',
      0,
      /^$/,
    ],
    [
      'extends the file of ANSIBLE_CONFIG',
      '',
      { ...nested, 'ci/own.cfg': '' },
      { ANSIBLE_CONFIG: 'ci/own.cfg' },
      'ci/own.cfg',
      0,
      /^$/,
    ],
    [
      'reports a variable that overrides it',
      '',
      { ...nested, 'ansible.cfg': '' },
      { ANSIBLE_INVENTORY_ENABLED: 'yaml' },
      'ansible.cfg',
      1,
      /ANSIBLE_INVENTORY_ENABLED overrides/,
    ],
  ] as const)
    it(title, async () => {
      const folder = writeFolder(files);
      const before = written(folder);
      const result = await runIn(folder, `init --plugin${operand}`, env);
      expect(result.stderr).to.match(stderr);
      expect([result.exitCode, written(folder)]).to.deep.equal([exitCode, before]);
      expect(readFileSync(join(folder, config), 'utf8')).to.include(enabling);
    });

  for (const [line, code, lines] of [
    ['init', 0, [stops]],
    ['init --plugin', 1, [stops, enabling]],
  ] as const)
    it(`hides no settings of the user with \`${line}\`, and prints the lines to add`, async () => {
      const own = '[defaults]\n#a = 1\nremote_user = me\n';
      const folder = writeFolder({ 'home/.ansible.cfg': own });
      const { exitCode, stderr } = await runIn(folder, line);
      const [cause, ...advice] = stderr.trim().split(/\n */);
      expect(cause).to.match(/would hide `\S+home\/.ansible.cfg`, which sets remote_user;/);
      expect([exitCode, advice]).to.deep.equal([code, lines]);
      expect(readdirSync(folder)).to.include('inventory.yaml').and.not.include('ansible.cfg');
      expect(readFileSync(join(folder, 'home/.ansible.cfg'), 'utf8')).to.equal(own);
    });

  it('reports that Ansible ignores a world-writable folder', async () => {
    const folder = writeFolder({ 'inventory.yaml': inventory });
    chmodSync(folder, 0o777);
    const { exitCode, stderr } = await runIn(folder, 'init --plugin');
    expect(exitCode).to.equal(1);
    expect(stderr).to.include(`run \`chmod o-w ${folder}\``);
  });

  it('keeps a newer collection, which `collection install` replaces with a warning', async () => {
    const manifest = `home/.ansible/collections/${core}/MANIFEST.json`;
    const folder = writeFolder({ [manifest]: '{"collection_info": {"version": "10.0.0"}}' });
    expect((await runIn(folder, 'init --plugin')).stdout).to.include(
      'kept inventory_script.core 10.0.0',
    );
    expect((await runIn(folder, 'doctor')).stdout).to.include('has the newer version 10.0.0');
    expect((await runIn(folder, 'collection install')).stderr).to.include('newer version 10.0.0');
    expect(existsSync(join(folder, manifest))).to.equal(false);
  });
});

describe('a wheel in the environment of Ansible', () => {
  const packages = 'venv/lib/python3.12/site-packages';
  const copy = `home/.ansible/collections/${core}`;

  async function createProject(files: Readonly<Record<string, string>> = {}) {
    const folder = writeFolder({
      'inventory.yaml': inventory,
      'venv/pyvenv.cfg': '',
      'venv/bin/inventory-script*': '',
      'venv/libexec/inventory-script/binary': '',
      [`${packages}/inventory_script-0.1.0.dist-info/RECORD`]: '',
      ...files,
    });
    await runIn(folder, `collection install ${packages}`);
    const env = { INVENTORY_SCRIPT_CALLED_AS: join(folder, 'venv/bin/inventory-script') };
    return { folder, run: (line: string) => runIn(folder, line, env) };
  }
  const withAnsible = { 'venv/bin/ansible-inventory*': '', 'venv/bin/ansible-config*': '' };

  it('needs no copy of the collection, and no activation', async () => {
    const { folder, run } = await createProject(withAnsible);
    expect((await run('init --plugin')).stdout).to.include(`already installed in ${packages}`);
    expect(existsSync(join(folder, copy))).to.equal(false);
    const { exitCode, stdout } = await run('doctor --strict');
    expect(exitCode, stdout).to.equal(0);
    expect(stdout).to.include(`the plugin runs \`${folder}/venv/bin/inventory-script\``);
  });

  it('is hidden by a different copy', async () => {
    const { run } = await createProject({ ...withAnsible, [`${copy}/galaxy.yml`]: '' });
    expect((await run('init --plugin')).stderr).to.include(`the different copy \`${copy}\``);
    expect((await run('doctor')).stdout)
      .to.include(`rm -r ${copy}`)
      .and.not.include('collection install');
  });

  it('needs a copy in an environment of its own, as from pipx', async () => {
    const { folder, run } = await createProject();
    await run('init --plugin');
    expect(existsSync(join(folder, copy))).to.equal(true);
  });
});

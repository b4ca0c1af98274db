/** The wheel, installed as users do, on a machine without Node.js. */
import { spawnSync } from 'node:child_process';
import {
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { homedir } from 'node:os';
import { delimiter, join } from 'node:path';
import { expect } from 'chai';
import { findWheelTools } from '../../scripts/tools/python-tools.mjs';
import { projectRoot, temporaryFolder } from '../support/ansible.js';
import { writeFolder } from '../support/plugin.js';

const tools = await findWheelTools();
const out = temporaryFolder('build');

type Environment = Readonly<Record<string, string | undefined>>;

/** The output of shell commands, which must all succeed. */
function shell(commands: string, cwd: string, env: Environment): string {
  const { status, stdout, stderr } = spawnSync('/bin/sh', ['-ec', commands], {
    cwd,
    env: { LC_ALL: 'C.UTF-8', ...env },
    encoding: 'utf8',
  });
  expect(status, `${commands}\n${stdout}${stderr}`).to.equal(0);
  return stdout + stderr;
}

/** Returns the path of the wheel. */
function buildWheel(arch: string, flags = ''): string {
  const script = join(projectRoot, 'scripts/release/package.mjs');
  const report = shell(
    `'${process.execPath}' '${script}' wheel --arch ${arch} --out . ${flags}`,
    out,
    {
      ...process.env,
      NODE_EXTRA_CA_CERTS: process.env.DOWNLOAD_CA_CERTS ?? process.env.NODE_EXTRA_CA_CERTS,
    },
  );
  return /\/.*\.whl$/m.exec(report)?.[0] ?? expect.fail(report);
}

/** A folder with the system's programs, except for those of Node.js and Ansible. */
function linkSystemPrograms(): string {
  const folder = temporaryFolder('system');
  for (const name of readdirSync('/usr/bin'))
    if (!/^(?:node|nodejs|npm|npx|ansible.*|inventory-script)$/.test(name))
      symlinkSync(join('/usr/bin', name), join(folder, name));
  return folder;
}

const listFiles = (folder: string): string[] =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' }).sort();

const service = `#!/usr/bin/env inventory-script
plugin: inventory-script
services:
  site: {order: 10, configs: {env: {path: /etc/site.env, template: {inline: "PORT={{ site_port }}\\n"}}}}
tags: {web: {services: {site: {}}, vars: {site_port: 8080}}}
hosts: [{name: web1, tags: [web], transport: {type: local}}]
`;

describe('the wheel', function () {
  const venv = join(out, 'venv');
  const system = linkSystemPrograms();
  /** pip needs the user's settings to download. */
  const pip = (words: string): string =>
    shell(`'${tools}/pip' --python venv --quiet ${words}`, out, {
      ...process.env,
      NODE_EXTRA_CA_CERTS: undefined,
    });
  const inactive = (): Environment => ({ PATH: system, HOME: temporaryFolder('home') });
  const active = (): Environment => ({
    ...inactive(),
    PATH: [`${venv}/bin`, system].join(delimiter),
  });
  let wheel = '';
  let earlierFiles: string[] = [];

  before(() => {
    wheel = buildWheel(process.arch);
    shell(`'${tools}/python' -m venv --without-pip venv`, out, inactive());
    pip('install ansible-core');
    earlierFiles = listFiles(venv);
    pip(`install --no-index '${wheel}'`);
  });

  after(() => {
    rmSync(out, { recursive: true });
  });

  for (const [arch, machine] of Object.entries({ x64: 'x86_64', arm64: 'aarch64' }))
    it(`deserves its tag on ${machine}`, () => {
      const path = arch === process.arch ? wheel : buildWheel(arch, '--uncompressed');
      expect(path).to.match(new RegExp(`-py3-none-manylinux_2_28_${machine}\\.whl$`));
      const report = shell(`'${tools}/auditwheel' show '${path}'`, out, inactive());
      expect(report.replaceAll(/\s+/g, ' ')).to.match(
        new RegExp(`consistent with the following platform tag: "manylinux_2_2[4-8]_${machine}"`),
      );
    });

  it('reads, converts and explains an existing project, without activation', () => {
    const folder = writeFolder({ 'hosts.ini': '[web]\nweb1 http_port=80\n' });
    const run = (words: string): string =>
      shell(`${venv}/bin/inventory-script ${words}`, folder, inactive());
    expect(run('-i hosts.ini explain web1 http_port')).to.include('hosts.ini:2');
    expect(run('import -i hosts.ini -o inventory.yaml')).to.include('verified');
    expect(run('get web1 http_port')).to.equal('80\n');
  });

  it('starts a project whose inventory runs as a script', () => {
    const steps =
      'inventory-script init; ./inventory.yaml validate; inventory-script doctor --strict';
    const play = 'ansible web1 -i inventory.yaml -m debug -a var=timezone';
    expect(shell(`! command -v node; ${steps}; ${play}`, writeFolder({}), active())).to.include(
      'Europe/Berlin',
    );
  });

  it('brings the collection, whose plugin and playbook work without activation', () => {
    const folder = writeFolder({ 'inventory.yaml': service });
    // The program of the wheel comes before one on the PATH.
    const other = writeFolder({ 'inventory-script*': '#!/bin/sh\nexit 1\n' });
    const env = { ...inactive(), PATH: [other, system].join(delimiter) };
    const root = join(folder, 'root');
    mkdirSync(root);
    const setUp = shell(
      `${venv}/bin/inventory-script init --plugin; ls -A ~; ${venv}/bin/inventory-script doctor --strict`,
      folder,
      env,
    );
    expect(setUp)
      .to.include('already installed')
      .and.not.match(/^\.ansible$/m);
    shell(
      `${venv}/bin/ansible-playbook -i inventory.yaml inventory_script.core.deploy -e services_root=${root}`,
      folder,
      env,
    );
    expect(readFileSync(join(root, 'etc/site.env'), 'utf8')).to.equal('PORT=8080\n');
  });

  it('is reported as hidden by a different copy of the collection', () => {
    const [folder, env] = [writeFolder({ 'inventory.yaml': service }), active()];
    shell(
      'inventory-script init --plugin; inventory-script collection install ~/.ansible/collections',
      folder,
      env,
    );
    writeFileSync(
      join(
        env.HOME ?? '',
        '.ansible/collections/ansible_collections/inventory_script/core/README.md',
      ),
      '',
    );
    expect(shell('inventory-script doctor', folder, env)).to.include(
      'hides the one that pip installed',
    );
  });

  for (const install of ['pipx install --backend pip', 'uv tool install --offline'])
    it(`exposes only the wrapper after \`${install}\``, () => {
      const { HOME = '' } = inactive();
      const commands = join(HOME, '.local/bin');
      shell(`${tools}/${install} --python '${tools}/python' '${wheel}'`, HOME, {
        ...process.env,
        HOME,
        PATH: system,
        // pipx downloads its own pip.
        XDG_CONFIG_HOME: process.env.XDG_CONFIG_HOME ?? join(homedir(), '.config'),
        XDG_DATA_HOME: undefined,
      });
      expect(readdirSync(commands)).to.deep.equal(['inventory-script']);
      const ansible = writeFolder({ 'ansible*': `#!/bin/sh\nexec ${venv}/bin/ansible "$@"\n` });
      const env = {
        HOME,
        PATH: [commands, ansible, system].join(delimiter),
        ANSIBLE_COLLECTIONS_SCAN_SYS_PATH: 'false',
      };
      const steps = 'inventory-script init --plugin; ansible all -i inventory.yaml --list-hosts';
      expect(shell(steps, writeFolder({ 'inventory.yaml': service }), env)).to.match(
        /^installed [^]*web1/m,
      );
    });

  it('starts no other program for --list', () => {
    const folder = writeFolder({ 'inventory.yaml': service });
    expect(shell(`${venv}/bin/inventory-script --list`, folder, { PATH: folder })).to.include(
      'web1',
    );
  });

  it('leaves no file behind', () => {
    pip('uninstall --yes inventory-script');
    const left = listFiles(venv).filter((name) => !earlierFiles.includes(name));
    expect(
      left.filter(
        (name) => /inventory[-_]script/.test(name) || statSync(join(venv, name)).isFile(),
      ),
    ).to.deep.equal([]);
  });
});

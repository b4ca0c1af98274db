/** The role on a throw-away host with real sshd, systemd, apt and dnf. The tests of a core build on each other. */
import { expect } from 'chai';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { startHost, type Host } from '../../../scripts/tools/throw-away-host.mjs';
import { ansibleVersions, projectRoot } from '../../support/ansible.js';
import {
  edit,
  installCollection,
  listSteps,
  write,
  writeProject,
} from '../../support/services/services.js';

const fixture = (name: string): string =>
  readFileSync(join(projectRoot, 'test/fixtures/services/host', name), 'utf8');
const deploy = ['-i', 'inventory.yaml', 'inventory_script.core.deploy'];
const versions = await ansibleVersions();

it('has the oldest and the newest core for the throw-away host', () => {
  expect(versions).to.have.length(2);
});

for (const ansible of versions) {
  describe(`services on a throw-away host, with ${ansible.label}`, function () {
    const cwd = writeProject(fixture('inventory.yaml'), { 'secrets.yaml': 'token: s3cret\n' });
    let host: Host;
    const env = () => ({
      ...host.env,
      ANSIBLE_COLLECTIONS_PATH: installCollection(),
      ANSIBLE_GATHERING: 'explicit',
    });
    const change = (old: string, text: string) => {
      edit(join(cwd, 'inventory.yaml'), old, text);
    };
    const play = async (code: number, ...args: string[]) => {
      const result = await ansible.run('ansible-playbook', [...deploy, ...args], {
        cwd,
        env: env(),
      });
      expect(result.code, result.stdout + result.stderr).to.equal(code);
      expect(result.stdout + result.stderr).to.not.include('s3cret');
      return result;
    };
    const apply = async (...args: string[]) => listSteps(await play(0, ...args));
    const fail = async (...args: string[]) => (await play(2, ...args)).stdout;
    const lines = async (command: string) => (await host.shell(command)).split('\n').slice(0, -1);
    const takeEvents = () => lines('cat /var/log/events; : > /var/log/events');
    const snapshot = () =>
      host.shell(
        'find /etc /usr/bin /var/lib/inventory-script /var/lib/dpkg/status -printf "%p %C@\\n" || true',
      );

    before(async () => {
      host = await startHost();
      await host.shell('sh -s', fixture('build-packages.sh'));
    });
    after(() => host.stop());

    it('shows the whole plan for a fresh host, and changes nothing', async () => {
      const before = await snapshot();
      const result = await play(0, '--check', '--diff');
      expect(listSteps(result).map((step) => step.replace(/ \(not av.*/, ''))).to.deep.equal(
        installation,
      );
      expect(result.stdout)
        .to.include('+hello\n')
        .and.to.include('after the packages: web, config.token: the user `web` does not exist');
      expect(await snapshot()).to.equal(before);
    });

    it('changes nothing if the template of the last service fails', async () => {
      const before = await snapshot();
      change('{{ mode }}', '{{ mood }}');
      expect(await fail()).to.match(/agent, config.main: .*'mood' is undefined/);
      change('{{ mood }}', '{{ mode }}');
      expect(await snapshot()).to.equal(before);
    });

    it('installs in order, and then changes nothing', async () => {
      expect(await apply()).to.deep.equal(installation);
      expect(await takeEvents()).to.deep.equal([
        'web 1 start hello 80 s3cret',
        'agent 1 start calm',
      ]);
      expect(await lines('stat -c "%U %G %a" /etc/web/*')).to.deep.equal([
        'root root 644',
        'root web 640',
        'web root 600',
      ]);
      expect(
        await lines('systemctl show web -p UnitFileState,LimitNOFILE --value'),
      ).to.have.members(['enabled', '1000']);
      const before = await snapshot();
      expect((await play(0)).stdout).to.include('changed=0');
      expect(await snapshot()).to.equal(before);
    });

    it('reports all faults of the plan before it changes anything', async () => {
      const before = await snapshot();
      const edits = [
        ['greeting: hello', 'greeting: never'],
        ['owner: root', 'owner: nobody-here'],
        ['reload_on: []', 'reload_on: [config.main]'],
        ['LimitNOFILE=1000', 'ExecReload='],
      ] as const;
      for (const [old, text] of edits) change(old, text);
      expect(await fail())
        .to.include('web, process.a-web: web.service cannot reload')
        .and.to.include('agent, config.main: the user `nobody-here` does not exist')
        .and.to.include('agent, process.agent: agent.service cannot reload');
      for (const [old, text] of edits) change(text, old);
      expect(await snapshot()).to.equal(before);
    });

    it('reloads and restarts only what a change concerns', async () => {
      change('greeting: hello', 'greeting: hi');
      change('mode: calm', 'mode: busy');
      const plan = await apply('--check');
      expect(plan).to.deep.equal([
        'write /etc/web/greeting',
        'web.service: reload, because config.greeting changed',
        'write /etc/agent/main (owner root)',
        'agent.service: restart, because config.main changed',
      ]);
      expect(await apply()).to.deep.equal(plan);
      expect(await takeEvents()).to.deep.equal(['web 1 reload hi 80 s3cret', 'agent 1 start busy']);
    });

    it('restarts after a run that was killed between the file and the unit', async () => {
      change('port: 80', 'port: 81');
      await host.shell('touch /run/hold');
      const child = spawn(join(ansible.programs, 'ansible-playbook'), deploy, {
        cwd,
        env: { ...ansible.environment, ...env() },
        stdio: 'ignore',
      });
      await host.shell('until test -e /run/held; do sleep 0.1; done');
      for (const pid of listProcesses(Number(child.pid))) process.kill(pid, 'SIGKILL');
      await once(child, 'exit');
      expect(await lines('rm /run/hold /run/held; cat /etc/web/port')).to.deep.equal(['81']);
      expect(await takeEvents()).to.deep.equal([]);
      expect(await apply()).to.deep.equal([
        'gate.service: restart, because config.port changed',
        'web.service: restart, because config.port changed',
      ]);
      expect(await takeEvents()).to.deep.equal(['web 1 start hi 81 s3cret']);
    });

    it('fails at the timeout of a unit, and restarts the others in the next run', async () => {
      change('port: 81', 'port: 82');
      change('timeout: 2m', 'timeout: 300ms');
      write(join(cwd, 'secrets.yaml'), 'token: s3cret-2\n');
      await host.shell('touch /run/hold');
      expect(await fail('--diff', '-vvv')).to.include('gate.service did not restart within 300ms');
      expect(await takeEvents()).to.deep.equal([]);
      await host.shell('rm /run/hold');
      change('timeout: 300ms', 'timeout: 2m');
      await apply();
      expect(await takeEvents()).to.deep.equal(['web 1 start hi 82 s3cret-2']);
    });

    it('fails if a program exits at once, and recovers when it is fixed', async () => {
      change('ExecStart=/bin/sleep infinity', 'ExecStart=/bin/false');
      expect(await fail()).to.include('gate.service failed after its restart');
      change('ExecStart=/bin/false', 'ExecStart=/bin/sleep infinity');
      expect(await apply()).to.deep.equal([
        'write /etc/systemd/system/gate.service',
        'reload systemd',
        'gate.service: start',
      ]);
    });

    it('upgrades and downgrades to exact versions', async () => {
      change('manager: dnf', 'manager: yum');
      for (const [from, to] of ['12', '21']) {
        change(`version: ${from}.0-1`, `version: ${to}.0-1`);
        change(`"0:${from}.0-1`, `"0:${to}.0-1`);
        await apply();
        expect(await takeEvents()).to.deep.equal([
          `web ${to} start hi 82 s3cret-2`,
          `agent ${to} start busy`,
        ]);
      }
    });

    it('finishes a service whose package might have brought the account that a later one lacks', async () => {
      change('version: 1.0-1', 'version: 2.0-1');
      change('owner: root', 'owner: nobody-here');
      change('greeting: hi', 'greeting: hey');
      expect(await fail()).to.include('agent, config.main: the user `nobody-here` does not exist');
      expect(await takeEvents()).to.deep.equal(['web 2 start hey 82 s3cret-2']);
      change('owner: nobody-here', 'owner: root');
    });

    it('stops and disables units', async () => {
      change('state: running', 'state: stopped');
      change('enabled: true', 'enabled: false');
      expect(await apply()).to.deep.equal(['web.service: disable', 'agent.service: stop']);
      change('enabled: false', 'enabled: true');
      expect(await apply()).to.deep.equal(['web.service: enable']);
    });

    it('removes units, then files, then packages, without reading secrets', async () => {
      change('{web: {}, agent: {},', '{web: {state: absent}, agent: {state: absent},');
      write(join(cwd, 'secrets.yaml'), '{');
      const plan = await apply('--check');
      expect(plan).to.deep.equal(removal);
      expect(await apply()).to.deep.equal(plan);
      const leftovers = `find /etc/web /etc/agent /etc/systemd/system /usr/bin /var/lib/inventory-script/pending \
        -mindepth 1 \\( -name 'web*' -o -name 'gate*' -o -name 'agent*' -o -path '/etc/[aw]*' \\)
        systemctl list-units --all --plain --no-legend 'web*' 'gate*' 'agent*'`;
      expect(await lines(leftovers)).to.deep.equal([]);
      expect((await play(0)).stdout).to.include('changed=0');
    });

    it('restarts a unit whose package a later service upgrades as a dependency', async () => {
      await host.shell(`echo 'deb [trusted=yes] file:/srv/deb ./' > /etc/apt/sources.list.d/local.list
        apt-get update && apt-get install --yes web=1.0-1 && systemctl daemon-reload`);
      write(join(cwd, 'inventory.yaml'), fixture('dependency.yaml'));
      // Whether systemd needs a reload depends on the times of the packaged unit files.
      expect((await apply()).filter((step) => step !== 'reload systemd')).to.deep.equal([
        'web.service: start',
        'install theme',
        'web.service: restart, because binary.package changed',
      ]);
      expect((await play(0)).stdout).to.include('changed=0');
    });
  });
}

const installation = [
  'write /etc/apt/sources.list.d/local.list',
  'write /etc/yum.repos.d/local.repo',
  'install web=1.0-1',
  'write /etc/web/greeting',
  'write /etc/web/port (group web, mode 0640)',
  'write /etc/web/token (owner web, mode 0600, content not shown)',
  'write /etc/systemd/system/gate.service',
  'write /etc/systemd/system/web.service.d/limits.conf',
  'reload systemd',
  'gate.service: start',
  'web.service: enable',
  'web.service: start',
  'install agent-0:1.0-1.noarch',
  'write /etc/agent/main (owner root)',
  'agent.service: start',
];

const removal = [
  'web.service: stop',
  'web.service: disable',
  'gate.service: stop',
  'remove /etc/systemd/system/web.service.d/limits.conf',
  'remove /etc/systemd/system/gate.service',
  'remove /etc/web/token',
  'remove /etc/web/port',
  'remove /etc/web/greeting',
  'reload systemd',
  'uninstall web',
  'remove /etc/agent/main',
  'uninstall agent',
];

/** A process and its descendants. Ansible's workers leave its process group. */
function listProcesses(pid: number): number[] {
  const children = readdirSync(`/proc/${pid}/task`).flatMap(
    (thread) => readFileSync(`/proc/${pid}/task/${thread}/children`, 'utf8').match(/\d+/g) ?? [],
  );
  return [pid, ...children.map(Number).flatMap(listProcesses)];
}

/** A run that changes nothing, for ten services on a throw-away host over ssh: the role against a plain playbook. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { commandOf, findAnsibles } from '../scripts/tools/ansible-core.mjs';
import { startHost } from '../scripts/tools/throw-away-host.mjs';
import { measure, measureInTurn, table } from './measure.mjs';
import { judge } from './verdict.mjs';

const limit = 0.4;

/** Each service is named after a package that the host has. */
const names = 'apt bash dash dpkg grep gzip mawk sed sudo tar'.split(' ');

/** Returns the section. The run fails if the role is slower than the limit allows. */
export async function measureServices(bench, rounds) {
  const folder = join(bench.work, 'services');
  writeProject(folder, bench.tool);
  const { cores } = await findAnsibles();
  const host = await startHost();
  try {
    const rows = cores.map((ansible) => {
      const { command, args, env } = commandOf(ansible, 'ansible-playbook');
      const settings = { ANSIBLE_COLLECTIONS_PATH: folder, ANSIBLE_PIPELINING: 'true' };
      const plays = [join(folder, 'plain.json'), 'inventory_script.core.deploy'].map((book) => ({
        command: [command, ...args, '-i', join(folder, 'inventory'), book],
        env: bench.ansibleEnv({ ...bench.env, ...env, ...host.env, ...settings }),
        expected: 'changed=0',
      }));
      measure(plays[1].command, plays[1].env);
      const [plain, role] = measureInTurn(plays, rounds).map(({ seconds }) => seconds);
      judge(`services: ${ansible.version}`, role / plain, limit);
      const ratio = (role / plain).toFixed(2);
      return [ansible.version, `${plain.toFixed(1)} s`, `${role.toFixed(1)} s (${ratio}×)`];
    });
    return `## Applying services

A run without changes over ssh, with pipelining: ten services, each with a package, two files and a unit (limit: ${limit}×).

${table(['ansible-core', 'plain playbook', '`inventory_script.core.deploy`'], rows)}`;
  } finally {
    await host.stop();
  }
}

function writeProject(folder, tool) {
  mkdirSync(folder);
  execFileSync(tool, ['collection', 'install', folder], { stdio: 'pipe' });
  const write = (name, text, mode) => writeFileSync(join(folder, name), text, { mode });
  const [config, unit] = [join(folder, 'config.j2'), join(folder, 'unit.j2')];
  writeFileSync(config, 'port = {{ port }}\n');
  writeFileSync(
    unit,
    '[Service]\nExecStart=/bin/sleep infinity\n[Install]\nWantedBy=multi-user.target\n',
  );
  const byName = (make) =>
    Object.fromEntries(names.map((name, order) => [name, make(name, order)]));
  const inventory = {
    tags: { server: { vars: { port: 80 }, services: byName(() => ({})) } },
    services: byName((name, order) => ({ order, ...defineService(name, config, unit) })),
    hosts: [{ name: 'host', tags: ['server'], transport: { type: 'ssh', user: 'root' } }],
  };
  write('inventory.yaml', JSON.stringify(inventory));
  write('inventory', `#!/bin/sh\nexec '${tool}' '${folder}/inventory.yaml' "$@"\n`, 0o755);
  const tasks = names.flatMap((name) => listPlainTasks(name, config, unit));
  write('plain.json', JSON.stringify([{ hosts: 'all', become: true, tasks }]));
}

function defineService(name, config, unit) {
  return {
    binaries: { main: { type: 'deb', package: name } },
    configs: { main: { path: `/etc/bench-${name}`, mode: '0644', template: { file: config } } },
    processes: {
      main: {
        type: 'systemd',
        unit: `bench-${name}.service`,
        enabled: true,
        restart_on: ['binary.main', 'config.main'],
        unit_file: { template: { file: unit } },
      },
    },
  };
}

function listPlainTasks(name, config, unit) {
  return [
    { apt: { name } },
    { template: { src: config, dest: `/etc/bench-${name}`, mode: '0644' } },
    { template: { src: unit, dest: `/etc/systemd/system/bench-${name}.service` } },
    { systemd: { name: `bench-${name}.service`, state: 'started', enabled: true } },
  ];
}

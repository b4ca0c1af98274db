/** `explain` of an ordinary inventory, beside `ansible-inventory --list`. */
import { execFileSync } from 'node:child_process';
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { commandOf, findAnsibles } from '../scripts/tools/ansible-core.mjs';
import { measureInTurn, table } from './measure.mjs';
import { judge } from './verdict.mjs';

const sizes = [10, 2500, 10_000];
const limits = { ratio: 2, growth: 4.6, repeated: 0.5 };

/** Sets the exit code if a limit is missed. */
export async function measureOrdinary(bench, rounds) {
  const sources = sizes.map((count) => writeProject(join(bench.work, `ordinary-${count}`), count));
  const { cores } = await findAnsibles();
  const rows = cores.map((ansible) => {
    const env = provideCore(bench, ansible);
    const times = sources.map((source, index) => {
      const explain = [bench.tool, '-i', source, 'explain', 'host5', 'http_port'];
      const list = { command: ['ansible-inventory', '-i', source, '--list'], env };
      // Listing the largest inventory would take longer than everything else together.
      const rivals = index === sizes.length - 1 ? [] : [list];
      const [own, rival] = measureInTurn(
        [{ command: explain, env, expected: 'wins' }, ...rivals],
        rounds,
      );
      return { seconds: own.seconds, ratio: rival && own.seconds / rival.seconds };
    });
    const growth = times[2].seconds / times[1].seconds;
    judge(`ordinary: growth on ${ansible.version}`, growth, limits.growth);
    for (const [index, { ratio }] of times.entries())
      if (ratio !== undefined)
        judge(`ordinary: ${sizes[index]} hosts on ${ansible.version}`, ratio, limits.ratio);
    const cells = times.map(
      ({ seconds, ratio }) => `${seconds.toFixed(2)} s${ratio ? ` (${ratio.toFixed(2)}×)` : ''}`,
    );
    return [
      ansible.version,
      ...cells,
      growth.toFixed(2),
      measureRepeated(bench, ansible, sources[0], rounds),
    ];
  });
  const headings = sizes.map((count) => `${count.toLocaleString('en')} hosts`);
  return `## Ordinary inventories

\`explain\` of an INI file with \`group_vars\` and \`host_vars\`, and its ratio to \`ansible-inventory --list\` (limit: ${limits.ratio}).
Growth is the ratio of the two large sizes (limit: ${limits.growth}). The last column compares a second question about the smallest inventory, and about another host, with the first (limit: ${limits.repeated}).

${table(['ansible-core', ...headings, 'growth', 'from the cache'], rows)}`;
}

function measureRepeated(bench, ansible, source, rounds) {
  if (ansible.kind !== 'venv') return 'not measured';
  const PATH = [mirrorEnvironment(bench, ansible), bench.env.PATH].join(delimiter);
  const env = bench.ansibleEnv({ ...bench.warm, PATH });
  // Replies are stored only about files that Git tracks.
  const folder = mkdtempSync(join(tmpdir(), 'inventory-script-bench-'));
  cpSync(dirname(source), folder, { recursive: true });
  for (const args of [['init'], ['add', '--all']])
    execFileSync('git', args, { cwd: folder, stdio: 'ignore' });
  const explain = (host) => {
    const command = [bench.tool, '-i', join(folder, 'hosts.ini'), 'explain', host, 'http_port'];
    return { command, env, expected: 'wins' };
  };
  const clear = { command: [bench.tool, 'cache', 'clear'], env };
  const [, first, second] = measureInTurn([clear, explain('host5'), explain('host9')], rounds);
  rmSync(folder, { recursive: true });
  const ratio = second.seconds / first.seconds;
  judge(`ordinary: from the cache on ${ansible.version}`, ratio, limits.repeated);
  return `${second.seconds.toFixed(2)} s (${ratio.toFixed(2)}×)`;
}

/**
 * Returns the `bin` of a virtual environment like that of this core. The wrapper of `provideCore` would turn the cache off,
 * and the core's own script names the folder in which it was installed, which was then renamed.
 */
function mirrorEnvironment({ work }, ansible) {
  const { command, args } = commandOf(ansible, 'ansible-inventory');
  const folder = join(work, `venv-${ansible.version}`);
  mkdirSync(join(folder, 'bin'), { recursive: true });
  for (const name of ['lib', 'pyvenv.cfg'])
    symlinkSync(join(ansible.folder, name), join(folder, name));
  const script = readFileSync(args[0], 'utf8').replace(/^.*/, () => `#!${command}`);
  writeFileSync(join(folder, 'bin', 'ansible-inventory'), script, { mode: 0o755 });
  return join(folder, 'bin');
}

/** Returns an environment whose `ansible-inventory` is that of this core. */
export function provideCore({ work, env: base, ansibleEnv }, ansible) {
  const { command, args, env } = commandOf(ansible, 'ansible-inventory');
  const folder = join(work, `core-${ansible.version}`);
  const words = [command, ...args].map((word) => `'${word}'`).join(' ');
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, 'ansible-inventory'), `#!/bin/sh\nexec ${words} "$@"\n`, {
    mode: 0o755,
  });
  return ansibleEnv({ ...base, ...env, PATH: [folder, base.PATH].join(delimiter) });
}

/** Each host is in a role and a site, and every tenth has a file. Returns the path of the INI file. */
export function writeProject(folder, count) {
  const write = (name, text) => {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  };
  const hosts = Array.from({ length: count }, (_, index) => index);
  const lines = [];
  for (const [kind, groups] of Object.entries({ role: 7, site: 10 }))
    for (let group = 0; group < groups; group++) {
      const name = `${kind}${group}`;
      const members = hosts.filter((host) => host % groups === group);
      const own = (host) =>
        kind === 'role' ? ` ansible_host=10.0.${host >> 8}.${host & 255}` : '';
      lines.push(`[${name}]`, members.map((host) => `host${host}${own(host)}`).join('\n'));
      lines.push(`[${name}:vars]`, `http_port=${group}`, '[fleet:children]', name);
      write(`group_vars/${name}.yml`, `${kind}: ${name}\nlimits: {${kind}: ${group}}\n`);
    }
  write('group_vars/all.yml', 'ntp: [a.example.org, b.example.org]\nlimits: {cpu: 1}\n');
  for (let host = 5; host < count; host += 10)
    write(`host_vars/host${host}.yml`, `rack: ${host}\n`);
  write('hosts.ini', `${lines.join('\n')}\n`);
  return join(folder, 'hosts.ini');
}

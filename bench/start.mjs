/**
 * The time that users wait for: `ansible-playbook -i inventory-script` with one task on one host, in a project that
 * `init --link` has set up and that is committed to Git. `bench` holds the paths of `run.mjs`.
 */
import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { commandOf, findAnsibles, findCores, isolatedEnv } from '../scripts/tools/ansible-core.mjs';
import { generate } from './generate.mjs';
import { cost, measureInTurn, table } from './measure.mjs';
import { writeStaticJson } from './peers.mjs';
import { describeFigure } from './verdict.mjs';

const usualCount = 10_000;

/** The limits for `fleet` with the usual count of hosts, and with ten times as many. */
const limits = {
  newest: { repeatedToOne: 1.3, repeatedToStatic: 0.5, editedToStatic: 0.9 },
  older: { repeatedToStatic: 1 },
  tenTimesTheHosts: { growth: 10, megabytes: 1000 },
};

/** The play prints the address of the first host, and an edit changes it. So a run fails if it gets an outdated answer. */
const play = [
  {
    hosts: 'host0.example.org',
    gather_facts: false,
    tasks: [{ debug: { msg: 'started on {{ ansible_host }}.' } }],
  },
];
const firstAddress = '10.0.0.0';

/** The cache compares a file by its content, and not by its time stamps, until it is this old. */
const settlingMilliseconds = 2000;

/** Returns the section, and the rows of the newest core and the first size for the chart. */
export async function measureStart(bench, { shapes, sizes, rounds }) {
  const [ends, between] = [await findAnsibles(), await findCores(['2.18'])];
  const all = [...ends.cores.slice(0, -1), ...between.cores, ...ends.cores.slice(-1)];
  const cores = [...new Map(all.map((core) => [core.version, core])).values()].reverse();
  if (ends.cores.length === 0) throw new Error(`no ansible-core: ${ends.missing.join('; ')}`);
  const fleets = (sizes ?? [usualCount]).flatMap((count) =>
    shapes.map((shape) => ({ shape, count, cores })),
  );
  if (sizes === undefined && shapes.includes('fleet'))
    fleets.push({ shape: 'fleet', count: 10 * usualCount, cores: cores.slice(0, 1) });
  const rows = [];
  for (const fleet of fleets) rows.push(...(await measureFleet(bench, fleet, rounds)));

  const runs = ['one static host', 'static JSON', 'first after an edit', 'repeated'];
  const ratios = ['repeated / one host', 'repeated / JSON', 'after an edit / JSON'];
  const notes = [
    ...describeGrowth(rows),
    ...[...ends.missing, ...between.missing].map((line) => `Not measured: ansible-core ${line}.`),
  ];
  const section = `## Time until a play starts

How long \`ansible-playbook -i inventory-script\` takes to run one task on one host after \`init --link\`, and the memory of the largest
process. The static JSON has the same hosts with group variables, but neither services nor merged maps.

${table(['ansible-core', 'shape', 'hosts', ...runs, ...ratios], rows.map(describeRow))}
${notes.map((line) => `- ${line}\n`).join('')}`;
  return { section, rows: rows.filter((row) => row.isNewest && row.count === rows[0].count) };
}

/** One row for each core, of which the first is the newest. Edits go to a project of their own, so that the other one stays at rest. */
async function measureFleet({ work, tool }, { shape, count, cores }, rounds) {
  const home = join(work, `start-${shape}-${count}`);
  const [resting, changing, plain] = ['resting', 'changing', 'static'].map((name) =>
    join(home, name),
  );
  for (const folder of [resting, changing, plain]) {
    mkdirSync(folder, { recursive: true });
    writeFileSync(join(folder, 'site.yml'), JSON.stringify(play));
  }
  const text = generate(shape, count);
  for (const folder of [resting, changing]) setUp(tool, folder, userEnv(cores[0], home), text);
  writeFileSync(join(plain, 'ansible.cfg'), '');
  writeStaticJson(join(plain, 'one.json'), shape, 1);
  writeStaticJson(join(plain, 'all.json'), shape, count);
  await sleep(settlingMilliseconds);

  const edit = editorOf(join(changing, 'inventory.yaml'));
  return cores.map((core) => {
    const { command, args } = commandOf(core, 'ansible-playbook');
    const run = (cwd, source, address = firstAddress) => ({
      command: [command, ...args, '-i', source, 'site.yml'],
      env: userEnv(core, home),
      cwd,
      expected: `started on ${address}.`,
    });
    const [ofOne, ofResting] = [run(plain, 'one.json'), run(resting, 'inventory-script')];
    measureInTurn([ofOne, ofResting], 1);
    const [one, json, edited, repeated] = measureInTurn(
      [ofOne, run(plain, 'all.json'), () => run(changing, 'inventory-script', edit()), ofResting],
      rounds,
    );
    const { version } = core;
    const times = [one, json, edited, repeated].map((each) => each.processorSeconds.toFixed(2));
    process.stderr.write(`${version}, ${shape}, ${count}: processor seconds ${times.join(' ')}\n`);
    return { version, isNewest: core === cores[0], shape, count, one, json, edited, repeated };
  });
}

/** The environment of a user who has set nothing, for Ansible or for the cache. */
function userEnv(core, home) {
  const env = isolatedEnv(core, home);
  const PATH = [dirname(process.execPath), env.PATH].join(delimiter);
  return { ...env, PATH, ANSIBLE_CONFIG: undefined, XDG_CACHE_HOME: undefined };
}

/** Runs `init --link`, replaces the example by `text` while it keeps the shebang and the settings, and commits the project. */
function setUp(tool, cwd, env, text) {
  const run = (program, ...args) => execFileSync(program, args, { cwd, env, stdio: 'pipe' });
  run('git', 'init', '--quiet');
  run(tool, 'init', '--link');
  const file = join(cwd, 'inventory.yaml');
  const example = readFileSync(file, 'utf8');
  const [[shebang], [settings]] = [/^#!.*\n/.exec(example), /^ansible:\n(?: .*\n)+/m.exec(example)];
  writeFileSync(file, shebang + text.replace(/^tags:$/m, (line) => settings + line));
  run('git', 'add', '--all');
  run(
    'git',
    '-c',
    'user.name=bench',
    '-c',
    'user.email=bench@example.org',
    'commit',
    '-m',
    'bench',
  );
}

/** Returns a function that gives the first host a new address, and returns it. */
function editorOf(file) {
  const text = readFileSync(file, 'utf8');
  let edits = 0;
  return () => {
    edits++;
    const address = `172.16.${edits >> 8}.${edits & 255}`;
    writeFileSync(file, text.replace(`host: ${firstAddress},`, `host: ${address},`));
    return address;
  };
}

function describeRow({ version, isNewest, shape, count, one, json, edited, repeated }) {
  const ofCore = isNewest ? limits.newest : limits.older;
  const limit = shape === 'fleet' && count === usualCount ? ofCore : {};
  const ratio = (title, run, base, highest) =>
    describeFigure(`start on ${version}: ${title}`, run.seconds / base.seconds, highest);
  return [
    version,
    `\`${shape}\``,
    count.toLocaleString('en'),
    ...[one, json, edited, repeated].map(cost),
    ratio('repeated / one host', repeated, one, limit.repeatedToOne),
    ratio('repeated / JSON', repeated, json, limit.repeatedToStatic),
    ratio('after an edit / JSON', edited, json, limit.editedToStatic),
  ];
}

/** A line about `fleet` with ten times the hosts, if both sizes were measured. */
function describeGrowth(rows) {
  const [usual, large] = [usualCount, 10 * usualCount].map(
    (count) =>
      rows.find((row) => row.isNewest && row.shape === 'fleet' && row.count === count)?.edited,
  );
  if (usual === undefined || large === undefined) return [];
  const { growth, megabytes } = limits.tenTimesTheHosts;
  return [
    `After an edit, \`fleet\` with ten times the hosts takes ${describeFigure('start: growth', large.seconds / usual.seconds, growth, 1)} times as long, and ${describeFigure('start: megabytes', large.megabytes, megabytes, 0)} MB.`,
  ];
}

/**
 * `npm run bench -- [PART …] [OPTION …]`: runs the benchmarks in `parts` below, by default all of
 * them, and prints their tables. `docs/performance.md` quotes them, and `--chart` redraws its chart.
 * Commands run in turn, round by round, so that a busy machine affects all of them equally.
 * Requires a built `dist/`.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, openSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { availableParallelism, cpus } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { measureAgainst } from './against.mjs';
import { measureBeside } from './beside.mjs';
import { measureBinary } from './binary.mjs';
import { measureConverted } from './converted.mjs';
import { faultyShapes, faultyText } from './faulty.mjs';
import { measureFiles } from './files.mjs';
import { generate } from './generate.mjs';
import { measureLimits, measureLists, measureSites, measureStartUp } from './limits.mjs';
import { measureLint } from './lint.mjs';
import { maxRepeatedSeconds, table } from './measure.mjs';
import { measureNetbox } from './netbox.mjs';
import { measureOrdinary } from './ordinary.mjs';
import { measurePatterns } from './patterns.mjs';
import { drawPlays } from './picture.mjs';
import { measurePlaybooks } from './playbooks.mjs';
import { measureProjectEditor } from './project-editor.mjs';
import { measureReclass } from './reclass.mjs';
import { measureRecursive } from './recursive.mjs';
import { measureServices } from './services.mjs';
import { measureSharing } from './sharing.mjs';
import { measureSmallEdit } from './small-edit.mjs';
import { measureSources } from './sources.mjs';
import { measureStart } from './start.mjs';
import { measureTemplates } from './templates.mjs';
import { measureScript } from './until-play.mjs';
import { describeVerdict, judge } from './verdict.mjs';

const root = dirname(dirname(fileURLToPath(import.meta.url)));
const tool = join(root, 'bin', 'inventory-script');
const work = join(root, '.cache', 'bench');
const nothing = openSync('/dev/null', 'w');
const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    sizes: { type: 'string' },
    shapes: { type: 'string' },
    rounds: { type: 'string', default: '3' },
    chart: { type: 'boolean' },
  },
});
const sizes = options.sizes?.split(',').map(Number);
const shapes = options.shapes?.split(',') ?? ['fleet', 'maps', 'tags', 'services', 'vars'];
const rounds = Number(options.rounds);
const env = {
  ...process.env,
  INVENTORY_SCRIPT_CACHE: '0',
  INVENTORY_SCRIPT_CACHE_DIR: join(work, 'cache'),
};
delete env.NODE_EXTRA_CA_CERTS;
delete env.PYTHONUNBUFFERED;
const warm = { ...env, INVENTORY_SCRIPT_CACHE: '1' };

rmSync(work, { recursive: true, force: true });
mkdirSync(work, { recursive: true });
writeFileSync(join(work, 'empty.cjs'), '');
writeFileSync(join(work, 'ansible.cfg'), '');

const bench = { work, tool, env, warm, inventoryFile, ansibleEnv };
const parts = {
  start: startTable,
  script: () => measureScript(bench, { shapes, rounds }),
  converted: () => measureConverted(bench, rounds),
  beside: () => measureBeside(bench, rounds),
  reclass: () => measureReclass(bench, { sizes: sizes ?? [1000, 5000], rounds }),
  'start-up': () => measureStartUp(bench),
  binary: () => measureBinary(bench),
  commands: commandsTable,
  sharing: () => measureSharing(bench, rounds),
  limits: () => measureLimits(bench, rounds),
  sites: () => measureSites(bench, rounds),
  lists: () => measureLists(bench, rounds),
  patterns: () => measurePatterns(bench, rounds),
  services: () => measureServices(bench, rounds),
  sources: () => measureSources(bench, { sizes: sizes ?? [10_000, 100_000], rounds }),
  netbox: () => measureNetbox(bench, rounds),
  ordinary: () => measureOrdinary(bench, rounds),
  playbooks: () => measurePlaybooks(bench, rounds),
  against: () => measureAgainst(bench, rounds),
  files: () => measureFiles(bench, rounds),
  lint: () => measureLint(bench, rounds),
  recursive: () => measureRecursive(bench, rounds),
  scaling: growth,
  report: () => reportTable(5000),
  diff: diffTable,
  'small-edit': () => measureSmallEdit(bench, rounds),
  templates: () => measureTemplates(bench, rounds),
  editor: editorTable,
  'project-editor': () => measureProjectEditor(bench, rounds),
  errors: faultsTable,
};
if (positionals.some((name) => !Object.hasOwn(parts, name))) {
  console.error(`bench: expected any of ${Object.keys(parts).join(', ')}`);
  process.exit(2);
}
console.log(
  `${availableParallelism()} cores (${cpus()[0].model}), Node.js ${process.versions.node}, medians of ${rounds} rounds. Runs of more than ${maxRepeatedSeconds} seconds are measured once.\n`,
);
for (const name of positionals.length === 0 ? Object.keys(parts) : positionals)
  console.log(await parts[name]());
console.log(describeVerdict());

async function startTable() {
  const { section, rows } = await measureStart(bench, { shapes, sizes, rounds });
  if (options.chart && rows.length > 0)
    writeFileSync(join(root, 'docs', 'performance.svg'), drawPlays(rows));
  return section;
}

/** The commands of inventory-script on every shape and size. */
function commandsTable() {
  const rowOf = (shape, count) => {
    const file = inventoryFile(shape, count);
    const host = `host${count - 1}.example.org`;
    once([tool, file, '--list'], warm);
    const times = interleaved([
      [process.execPath, join(work, 'empty.cjs')],
      [tool, file, '--list'],
      [tool, inventoryFile(shape, count, 'groups'), '--list'],
      { command: [tool, file, '--list'], env: warm },
      { command: [tool, file, '--host', host], env: warm },
      [tool, 'validate', file],
      [tool, '-i', file, 'explain', host],
    ]);
    return [
      `\`${shape}\``,
      count.toLocaleString('en'),
      ...times.map(ms),
      peakMegabytes([tool, file, '--list']),
    ];
  };
  const rows = shapes.flatMap((shape) =>
    (sizes ?? [1000, 10000, 50000]).map((count) => rowOf(shape, count)),
  );
  const lists = ['`--list`', '`--list`, `groups` mode', '`--list`, cached', '`--host`, cached'];
  const headings = [
    'empty Node.js script',
    ...lists,
    '`validate`',
    '`explain`',
    'memory of `--list`',
  ];
  return `## Commands\n\n${table(['shape', 'hosts', ...headings], rows)}`;
}

/**
 * 8,000 hosts may take at most 4.6 times as long as 2,000, not counting start-up. The run fails if
 * time grows faster.
 */
function growth() {
  const [small, large] = [2000, 8000].map((count) => inventoryFile('tags', count));
  const [empty, two, eight] = interleaved([
    [process.execPath, join(work, 'empty.cjs')],
    [tool, small, '--list'],
    [tool, large, '--list'],
  ]);
  const ratio = (eight - empty) / (two - empty);
  judge('scaling', ratio, 4.6);
  return `## Scaling\n\n8,000 hosts take ${ratio.toFixed(2)} times as long as 2,000 hosts, not counting start-up (limit: 4.6).\n`;
}

/** The HTML report of 5,000 hosts in every shape. The run fails if one is larger than 15 MB. */
function reportTable(count) {
  const rows = shapes.map((shape) => {
    const page = join(work, `${shape}-${count}.html`);
    const [empty, report] = interleaved([
      [process.execPath, join(work, 'empty.cjs')],
      [tool, 'report', inventoryFile(shape, count), '-o', page],
    ]);
    const megabytes = statSync(page).size / 1e6;
    judge(`report: megabytes of \`${shape}\``, megabytes, 15);
    return `| ${shape} | ${ms(empty)} | ${ms(report)} (${(report / empty).toFixed(2)}×) | ${megabytes.toFixed(1)} MB |`;
  });
  return `## \`report\` of ${count.toLocaleString('en')} hosts\n\n| shape | empty Node.js script | \`report\` | size of the page |\n|---|---|---|---|\n${rows.join('\n')}\n`;
}

/**
 * The language server: the time from an edit to all diagnostics, and the memory in use after thousands of edits. The run fails
 * if an edit takes longer than its row allows, or if memory grows by a quarter.
 */
function editorTable() {
  const rows = [
    { hosts: 1000, edits: 10000, maxMilliseconds: 240 },
    { hosts: 10000, edits: 1000, maxMilliseconds: 350 },
  ].map(({ hosts, edits, maxMilliseconds }) => {
    const { stdout } = spawnSync(
      process.execPath,
      [
        '--expose-gc',
        join(root, 'bench', 'editor.mjs'),
        '--hosts',
        String(hosts),
        '--edits',
        String(edits),
        '--json',
      ],
      { encoding: 'utf8', env, maxBuffer: 2 ** 24 },
    );
    const {
      first,
      second,
      median: later,
      completion,
      broken,
      typingMedian,
      typingWorst,
      held,
    } = JSON.parse(stdout.split('\n').find((line) => line.startsWith('{')) ?? '{}');
    const title = `editor, ${hosts} hosts`;
    judge(`${title}: milliseconds for an edit`, Math.max(first, second, later), maxMilliseconds);
    judge(`${title}: growth of memory`, held.at(-1) / held[0], 1.25);
    judge(`${title}: milliseconds while typing, median`, typingMedian, 60);
    judge(`${title}: milliseconds while typing, worst`, typingWorst, 200);
    return `| ${hosts} | ${edits} | ${[first, second, later, broken, completion, typingMedian, typingWorst].map((each) => ms(each / 1000)).join(' | ')} | ${held.map((each) => each.toFixed(0)).join(', ')} MB |`;
  });
  return `## Language server, shape \`fleet\`\n\nTime from an edit to all diagnostics, and heap size after the first edit and after each fifth of the edits. "While typing" is the time from a key to its completion, with a key every 60 ms.\n\n| hosts | edits | first edit | second edit | later edits, median | broken text | completion | while typing, median | while typing, worst | heap |\n|---|---|---|---|---|---|---|---|---|---|\n${rows.join('\n')}\n`;
}

/**
 * `diff` of two revisions of 10,000 hosts that differ in one tag, compared with `--list` of one of them. The run fails if `diff`
 * takes more than three times as long.
 */
function diffTable() {
  const count = 10000;
  const rows = shapes.map((shape) => {
    const file = twoRevisions(shape, count);
    const diff = { command: [tool, 'diff', '--git', 'HEAD~1', 'HEAD', '-i', file], env, status: 1 };
    const [list, time] = interleaved([[tool, file, '--list'], diff]);
    judge(`diff: \`${shape}\``, time / list, 3);
    return `| \`${shape}\` | ${ms(list)} | ${ms(time)} (${(time / list).toFixed(2)}×) | ${peakMegabytes(diff.command)} |`;
  });
  return `## \`diff\`\n\nTwo Git revisions of ${count.toLocaleString('en')} hosts that differ in one tag (limit: 3 times a \`--list\`).\n\n| shape | \`--list\`, cold | \`diff HEAD~1 HEAD\` | peak memory |\n|---|---|---|---|\n${rows.join('\n')}\n`;
}

/** A repository with two revisions of an inventory: the second changes the first string of the second tag. */
function twoRevisions(shape, count) {
  const folder = join(work, `git-${shape}-${count}`);
  const file = join(folder, 'inventory.yaml');
  const git = (...args) =>
    once(
      ['git', '-C', folder, '-c', 'user.name=bench', '-c', 'user.email=bench@example.org', ...args],
      env,
    );
  const text = generate(shape, count);
  const commit = (content) => {
    writeFileSync(file, content);
    git('add', '--all');
    git('commit', '--quiet', '--message', 'bench');
  };
  mkdirSync(folder);
  git('init', '--quiet');
  commit(text);
  commit(text.replace(/value (?:of site|0 of tag )1|name: site1/, '$& changed'));
  return file;
}

/**
 * Inventories with many errors, or with many equal definitions: the run fails if four times as many
 * take more than six times as long (not counting start-up), or more than a minute.
 */
function faultsTable() {
  const sizesOfFaults = [4000, 16000];
  const rows = Object.keys(faultyShapes).map((shape) => {
    const commands = sizesOfFaults.map((count) => faultyCommand(shape, count));
    const [empty, small, large] = best([[process.execPath, join(work, 'empty.cjs')], ...commands]);
    const ratio = (large - empty) / (small - empty);
    judge(`errors: ${shape}`, ratio, 6);
    judge(`errors: seconds for ${shape}`, large, 60);
    return `| ${shape} | ${ms(small)} | ${ms(large)} | ${ratio.toFixed(2)} |`;
  });
  const [few, many] = sizesOfFaults.map((count) => count.toLocaleString('en'));
  return `## Many errors, many equal definitions\n\nBest of three runs. The ratio does not count start-up (limit: 6).\n\n| kind | ${few} | ${many} | ratio |\n|---|---|---|---|\n${rows.join('\n')}\n`;
}

/** Writes the files for a shape of `bench/faulty.mjs`; returns the command to measure. */
function faultyCommand(shape, count) {
  const { command, status = 1, other } = faultyShapes[shape];
  const folder = join(work, `faulty-${shape.replaceAll(/\W+/g, '-')}-${count}`);
  const file = join(folder, 'inventory.yaml');
  // Without `.git`, `lint` would take this repository for the project.
  for (const name of ['other', '.git']) mkdirSync(join(folder, name), { recursive: true });
  writeFileSync(file, faultyText(shape, count).replaceAll('OTHER', 'other'));
  if (other !== undefined)
    writeFileSync(join(folder, 'other', 'inventory.yaml'), faultyText(shape, count, 'other'));
  const names = { FILE: file, OTHER: join(folder, 'other', 'inventory.yaml') };
  return { command: [tool, ...command.map((word) => names[word] ?? word)], env, status };
}

/** The shortest of three runs of each command, in seconds. */
function best(commands) {
  const times = commands.map(() => Infinity);
  for (let round = 0; round < 3; round++)
    for (const [index, command] of commands.entries())
      times[index] = Math.min(times[index], timeOf(command));
  return times;
}

function inventoryFile(shape, count, variables = 'hosts') {
  const file = join(work, `${shape}-${count}-${variables}.yaml`);
  if (!existsSync(file)) writeFileSync(file, generate(shape, count, variables));
  return file;
}

function ansibleEnv(environment) {
  return {
    ...environment,
    PATH: [dirname(process.execPath), environment.PATH].join(delimiter),
    ANSIBLE_CONFIG: join(work, 'ansible.cfg'),
    HOME: work,
  };
}

/** Median seconds of each command, run in turn. */
function interleaved(commands) {
  const times = commands.map(() => []);
  for (let round = 0; round < rounds; round++) {
    for (const [index, command] of commands.entries()) times[index].push(timeOf(command));
  }
  return times.map((time) => time.sort((a, b) => a - b)[Math.floor(time.length / 2)]);
}

/** A command as a list of words, or with its environment and exit code. */
function timeOf(invocation) {
  const {
    command,
    env: environment,
    status,
  } = Array.isArray(invocation) ? { command: invocation, env } : invocation;
  return once(command, environment, status);
}

function once([program, ...args], environment, expected = 0) {
  const start = performance.now();
  const { status, stderr, error } = spawnSync(program, args, {
    env: environment,
    stdio: ['ignore', nothing, 'pipe'],
    timeout: 300_000,
  });
  if (status !== expected)
    throw new Error(
      `${program} ${args.join(' ')} ended with ${status}: ${error?.message ?? stderr}`,
    );
  return (performance.now() - start) / 1000;
}

/** Runs the command through Python, whose `resource` module reports the peak memory of a child process. */
function peakMegabytes(command) {
  const script =
    'import resource, subprocess, sys; subprocess.run(sys.argv[1:], stdout=subprocess.DEVNULL); print(resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss)';
  const { stdout, status } = spawnSync('python3', ['-c', script, ...command], {
    env,
    encoding: 'utf8',
  });
  return status === 0 ? `${Math.round(Number(stdout) / 1024)} MB` : 'unknown';
}

function ms(seconds) {
  return seconds < 1 ? `${Math.round(seconds * 1000)} ms` : `${seconds.toFixed(2)} s`;
}

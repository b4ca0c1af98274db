/**
 * The affected runs of `diff`, with real plays as the judge. They make each call that an edit alters or adds, make no call that
 * `site.yml` does not make, and leave the files as `site.yml` does. `RUN_PROJECTS` sets the number of projects, and `SEED` the first.
 */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { stringify } from 'yaml';
import { projectRoot, temporaryFolder, type Ansible } from '../ansible.js';
import { runCommandLine } from '../command-line.js';
import { startDraft, type Data, type Draft } from '../law/draft.js';
import { show, startVerdicts, type Verdict } from '../law/verdict.js';
import { testRepository, writeFiles } from '../repository.js';
import { describeMachine } from './machine.js';
import type { RealCall } from './real-calls.js';
import { findError } from './real-files.js';

const hosts = ['w1', 'w2', 'd1', 'm1', 'localhost'];
const parts = { base: 'all', web: 'web', db: 'db', monitor: 'monitor' };

const write = (dest: string, content: string): Data => ({ copy: { dest, content } });

/** Each is right for any limit and in any playbook alone. */
const plainTasks: readonly Data[] = [
  write('/#', '{{ size }} {{ color }}'),
  write('/#', '{% for peer in groups.web %}{{ hostvars[peer].size }} {% endfor %}'),
  { command: 'start # {{ color }} {{ ansible_fqdn | default(0) }}' },
  { command: 'tell # {{ size }}', delegate_to: 'm1' },
];

/** Each needs other hosts, or another playbook. */
const tangledTasks: readonly Data[] = [
  write(
    '/#',
    "{{ color }} {{ groups.db | map('extract', hostvars, 'ansible_fqdn') | map('default', 0) | list }}",
  ),
  { command: 'use # {{ size }} {{ peer_address | default(0) }}' },
  { command: 'use # {{ color }} {{ hostvars.localhost.release | default(0) }}' },
  { command: 'use # {{ size }} {{ hostvars.w1.mood | default(0) }}' },
  { command: 'use # {{ color }} {{ mood | default(0) }}' },
  { command: 'first # {{ size }} {{ color }} {{ inventory_hostname }}', run_once: true },
  { command: 'among # {{ size }} {{ ansible_play_hosts }}' },
  { command: 'joined # {{ color }} {{ groups.large | default([]) | sort }}' },
  write('/shared', '# {{ color }}'),
  { lineinfile: { path: '/shared', line: '# {{ size }}' } },
  { set_fact: { mood: 'calm-{{ size }}' } },
  { group_by: { key: 'large' }, when: 'size > 1' },
];

function buildTask(draft: Draft): Data {
  const task = draft.pick(draft.chance(35) ? tangledTasks : plainTasks);
  return JSON.parse(JSON.stringify(task).replace('#', draft.unique('t'))) as Data;
}

function buildProject(seed: number): Draft {
  const draft = startDraft(seed, false);
  const { documents, chance } = draft;
  for (const [name, pattern] of Object.entries(parts)) {
    const tasks = Array.from({ length: 1 + draft.below(3) }, () => buildTask(draft));
    draft.taskLists.push({ path: name, tasks });
    documents.set(`${name}.yml`, [
      { hosts: pattern, gather_facts: name === 'base' || chance(70), tasks },
    ]);
  }
  const prepare = [
    {
      hosts: 'localhost',
      gather_facts: false,
      tasks: [{ set_fact: { release: 'r-{{ color }}' } }],
    },
  ];
  documents.set('prepare.yml', prepare);
  if (chance(25)) (documents.get('web.yml') as Data[]).unshift(...prepare);
  documents.set(
    'site.yml',
    [...(chance(50) ? ['prepare'] : []), ...Object.keys(parts)].map((name) => ({
      import_playbook: `${name}.yml`,
      ...(chance(10) && { vars: { color: 'of-import' } }),
    })),
  );
  documents.set('group_vars/all.yml', {
    size: 1,
    color: 'red',
    peer_address: '{{ hostvars.d1.ansible_fqdn }}',
  });
  documents.set('inventory.yaml', {
    tags: { web: {}, db: {}, monitor: {} },
    hosts: [
      ['w1', 'web'],
      ['w2', 'web'],
      ['d1', 'db'],
      ['m1', 'monitor'],
    ].map(([name, tag]) => ({ name, tags: [tag] })),
  });
  return draft;
}

function edit(draft: Draft): void {
  const { documents, pick } = draft;
  const { tasks } = pick(draft.taskLists);
  const value = pick([{ size: 2 }, { color: 'blue' }]);
  const setHost = (): unknown => documents.set(`host_vars/${pick(hosts.slice(0, -1))}.yml`, value);
  pick([
    setHost,
    setHost,
    setHost,
    () => documents.set(`group_vars/${pick(['web', 'db'])}.yml`, value),
    () => Object.assign(documents.get('group_vars/all.yml') as Data, value),
    () => tasks.push({ ...buildTask(draft), when: `inventory_hostname != '${pick(hosts)}'` }),
    () =>
      ((documents.get('inventory.yaml') as { hosts: Data[] }).hosts[2] = {
        name: 'd1',
        tags: ['db', 'web'],
      }),
  ])();
}

type Files = Record<string, string>;

/** Ansible reads `hosts.ini`, which has the hosts of the typed inventory. */
function render({ documents }: Draft): Files {
  const listed = (documents.get('inventory.yaml') as { hosts: { name: string; tags: string[] }[] })
    .hosts;
  const sections = ['web', 'db', 'monitor'].flatMap((group) => [
    `[${group}]`,
    ...listed.flatMap(({ name, tags }) => (tags.includes(group) ? name : [])),
  ]);
  return {
    ...Object.fromEntries(
      [...documents].map(([path, data]) => [
        path,
        stringify(data, { aliasDuplicateObjects: false }),
      ]),
    ),
    '.gitignore': 'hosts.ini\n',
    'hosts.ini': `${['[all]', ...hosts.slice(0, -1), ...sections].join('\n')}\n`,
  };
}

interface Job {
  readonly files: Files;
  /** The words of each command after `ansible-playbook`. */
  readonly commands: readonly (readonly string[])[];
}

type Calls = readonly (RealCall & { readonly host: string })[];

/** Gives the calls of each job. */
async function play(ansible: Ansible, jobs: readonly Job[]): Promise<readonly Calls[]> {
  const folders = jobs.map(({ files }) => {
    const folder = temporaryFolder('runs');
    const facts = hosts.map((host) => [
      `hosts/${host}/facts.json`,
      show({ ansible_fqdn: `${host}.test` }),
    ]);
    writeFiles(folder, { ...files, ...(Object.fromEntries(facts) as Files) });
    return folder;
  });
  const runs = jobs.flatMap(({ commands }, index) =>
    commands.map((words) => [
      folders[index],
      [
        '--forks=5',
        '-c',
        'local',
        ...words.map((word) => word.replace('inventory.yaml', 'hosts.ini')),
      ],
    ]),
  );
  const runner = join(projectRoot, 'test/support/file-law/record-calls.py');
  const env = { ANSIBLE_INJECT_FACT_VARS: 'true' };
  const { stdout, stderr } = await ansible.run('python', [runner], { input: show(runs), env });
  expect(
    stdout
      .split(/^PROJECT /m)
      .slice(1)
      .map(findError),
    stderr,
  ).to.deep.equal(runs.map(() => undefined));
  return folders.map((folder) =>
    hosts.flatMap((host) => {
      const log = join(folder, 'hosts', host, 'calls');
      const lines = existsSync(log) ? readFileSync(log, 'utf8').trim().split('\n') : [];
      return lines.map((line) => ({ ...(JSON.parse(line) as RealCall), host }));
    }),
  );
}

function describeFiles(calls: Calls): string {
  const files = new Map<string, readonly unknown[]>();
  for (const { host, module, args } of calls) {
    const place = `${host} ${show(args.dest ?? args.path)}`;
    if (module === 'copy') files.set(place, [args.content]);
    if (module === 'lineinfile')
      files.set(place, [...new Set([...(files.get(place) ?? []), args.line])]);
  }
  return show([...files].map(show).sort());
}

function judge([old = [], full = [], listed = []]: readonly Calls[], verdict: Verdict): void {
  const [inOld, inFull, inListed] = [old, full, listed].map((calls) => new Set(calls.map(show)));
  for (const call of full.map(show))
    if (!inOld?.has(call) && !inListed?.has(call)) verdict.fail('a changed call is not made', call);
  for (const call of listed.map(show))
    if (!inFull?.has(call)) verdict.fail('a call is not that of a full run', call);
  if (describeFiles([...old, ...listed]) !== describeFiles([...old, ...full]))
    verdict.fail('a file is not that of a full run', describeFiles([...old, ...listed]));
}

interface Review {
  readonly runs: readonly { playbook: string; limit: string | null; command: string[] }[];
}

export function testRunLaw(ansible: Ansible): void {
  const [first, count] = [Number(process.env.SEED ?? 1), Number(process.env.RUN_PROJECTS ?? 8)];
  it(`the affected runs do what site.yml does, in ${count} edits from SEED=${first} on ansible-core ${ansible.version}`, async function () {
    const verdicts = startVerdicts(join(projectRoot, 'build/failures/run-law', ansible.version));
    for (let seed = first; seed < first + count; seed++) {
      const [draft, verdict] = [buildProject(seed), verdicts.about(seed)];
      const old = render(draft);
      edit(draft);
      const current = render(draft);
      const repository = testRepository(old);
      repository.write(current);
      const system = { ...repository.system(), env: describeMachine(ansible) };
      const { stdout } = await runCommandLine(system, [
        'diff',
        '-i',
        'inventory.yaml',
        '--tasks',
        '--json',
      ]);
      // The full run may not have `prepare.yml`.
      const runs = (JSON.parse(stdout) as Review).runs.filter(
        ({ playbook }) => playbook !== 'prepare.yml',
      );
      for (const { playbook, limit } of runs)
        verdict.count(
          `${playbook === 'site.yml' ? 'site.yml' : 'an import'} ${limit ? 'with' : 'without'} a limit`,
        );
      const commands = [['-i', 'hosts.ini', 'site.yml']];
      const listed = { files: current, commands: runs.map(({ command }) => command.slice(1)) };
      judge(
        await play(ansible, [{ files: old, commands }, { files: current, commands }, listed]),
        verdict,
      );
      verdicts.keep(seed, old, current);
    }
    for (const [what, times] of verdicts.counts)
      console.log(`${String(times).padStart(12)}  ${what}`);
    expect(verdicts.describeFailures().join('\n')).to.equal('');
    expect([...verdicts.counts.keys()]).to.include('an import with a limit');
  });
}

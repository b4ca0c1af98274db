/** The law of `lint`: removing all that it calls unused or without effect changes nothing that real plays see. */
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import fc from 'fast-check';
import { ansibleVersions, projectRoot, type Ansible } from '../support/ansible.js';
import { useConfirmations, type Confirm } from '../support/confirmed.js';
import { importServers } from '../support/import.js';
import {
  createProject,
  listFindings,
  type Place,
  type ReportedFinding,
} from '../support/lint-findings.js';
import type { Files } from '../support/repository.js';

const script = join(projectRoot, 'test/support/run-plays.py');
const [server] = await importServers(1);
const seed = fc.readConfigureGlobal().seed ?? Date.now();

const names = ['app_a', 'app_b', 'app_m'];
const variables = fc.subarray([...names, 'app_unread'], { minLength: 1, maxLength: 3 });
const few = fc.oneof(fc.constant([]), variables);
const sometimes = <T>(arbitrary: fc.Arbitrary<T>) =>
  fc.option(arbitrary, { freq: 2, nil: undefined });

/** The inventory has `web`, `db`, `prod`, `h1` and `h2`. Only a play or the other inventory can have the rest. */
const varsPath = fc
  .tuple(
    fc.constantFrom('inventory/', 'inventory/', ''),
    fc.constantFrom(
      ...['all', 'web', 'web', 'db', 'prod', 'kind_x', 'mail'].map((name) => `group_vars/${name}`),
      ...['h1', 'h2', 'h9'].map((name) => `host_vars/${name}`),
    ),
    fc.constantFrom('.yml', '.yml', '/a.yml', '/b.yml', '/c.conf'),
  )
  .map((parts) => parts.join(''));

const play = fc.record({
  hosts: fc.constantFrom('all', 'web', 'db', 'prod', 'localhost'),
  vars: few,
  load: fc.constantFrom('none', 'none', 'vars_files', 'templated', 'include_vars', 'lookup'),
  file: fc.nat(),
  hasRole: fc.boolean(),
  reads: fc.subarray(names, { minLength: 1 }),
});

const plan = fc.record({
  inline: fc.tuple(few, few, few, few, few),
  files: fc.array(fc.tuple(varsPath, variables), { minLength: 6, maxLength: 12 }),
  link: sometimes(fc.nat()),
  other: sometimes(fc.constantFrom('[web]\nh9\n', '[mail]\nh1\n', '[db]\nh2\n')),
  first: sometimes(
    fc.constantFrom(
      `group_by: {key: "kind_{{ 'x' }}"}`,
      'group_by: {key: db}',
      'add_host: {name: h9, groups: web}',
      'add_host: {name: h1, groups: "{{ item }}"}, loop: [mail]',
    ),
  ),
  plays: fc.array(play, { minLength: 1, maxLength: 3 }),
  roleVars: few,
  folder: fc.constantFrom('', '', 'plays/'),
  mergesMaps: fc.constantFrom(false, false, true),
});

type Plan = typeof plan extends fc.Arbitrary<infer T> ? T : never;

/** No two values are equal. */
function writeProject({
  inline,
  files,
  link,
  other,
  first,
  plays,
  roleVars,
  folder,
  mergesMaps,
}: Plan): Files {
  let count = 0;
  const assign = (keys: readonly string[], sign = ': '): string[] =>
    keys.map(
      (key) => `${key}${sign}${key === 'app_m' ? `{"k${++count % 2}": ${count}}` : ++count}\n`,
    );
  const paths = files.map(([path]) => path);
  const pick = (index: number): string => paths[index % paths.length] ?? '';
  const sections = ['all', 'web', 'db', 'prod', 'ungrouped'].map(
    (group, index) => `[${group}:vars]\n${assign(inline[index] ?? [], '=').join('')}`,
  );
  const written = plays.map((own, index) =>
    writePlay(own, index, `${folder && '../'}${pick(own.file)}`, assign(own.vars)),
  );
  return {
    'ansible.cfg': `[defaults]\nroles_path = roles\nhash_behaviour = ${mergesMaps ? 'merge' : 'replace'}\n`,
    'inventory/hosts': `[web]\nh1\nh2\n[db]\nh2\n[prod:children]\nweb\n${sections.join('')}`,
    ...(other !== undefined && { 'inventory/staging': other }),
    ...Object.fromEntries(files.map(([path, keys]) => [path, assign(keys).join('')])),
    ...(link !== undefined && {
      'inventory/group_vars/prod/z.yml': { linkTo: `../../../${pick(link)}` },
    }),
    'roles/app/defaults/main.yml': assign(names).join(''),
    'roles/app/vars/main.yml': assign(roleVars).join(''),
    [`${folder}site.yml`]: [
      ...(first === undefined
        ? []
        : [`- {hosts: all, gather_facts: false, tasks: [{${first}}]}\n`]),
      ...written,
    ].join(''),
  };
}

function writePlay(
  { hosts, load, hasRole, reads }: Plan['plays'][number],
  index: number,
  path: string,
  vars: readonly string[],
): string {
  const shown = reads.map((name) => `{{ ${name} | default('unset') | to_json(sort_keys=true) }}`);
  if (load === 'lookup') shown.push(`{{ lookup('file', '${path}') | from_yaml | to_json }}`);
  const name = load === 'templated' ? path.replace(/[^/]+$/, "{{ '$&' }}") : path;
  return `- hosts: ${hosts}
  gather_facts: false
  vars: {${vars.map((line) => line.trim()).join(', ')}}
  vars_files: [${load === 'vars_files' || load === 'templated' ? `"${name}"` : ''}]
  roles: [${hasRole ? 'app' : ''}]
  tasks:
${load === 'include_vars' ? `    - include_vars: ${path}\n` : ''}    - debug: {msg: "SAW ${index} {{ inventory_hostname }} ${shown.join(' ')}"}
`;
}

/** A hint about a file or a play says that it may be in use. */
function isRemovable({ code, severity }: ReportedFinding): boolean {
  return (
    code === 'import/unused-value' ||
    (severity === 'warning' &&
      ['import/unused-vars-file', 'lint/unread-variable', 'lint/overridden-by-play'].includes(code))
  );
}

/** Overwrites one key and its value with spaces, so that the others on its line stay where they are. */
function blankEntry(folder: string, { file = '', line = 0, column = 0 }: Place): void {
  const lines = readFileSync(join(folder, file), 'utf8').split('\n');
  const text = lines[line - 1] ?? '';
  // Another finding may have removed the entry already.
  const entry = /^(?:\w+(?:: |=)(?:\{.*?\}|\d+),?| )/.exec(text.slice(column - 1))?.[0];
  if (entry === undefined) expect.fail(`no key at ${file}:${line}:${column}`);
  const rest = text.slice(column - 1 + entry.length);
  lines[line - 1] = text.slice(0, column - 1) + ' '.repeat(entry.length) + rest;
  writeFileSync(join(folder, file), lines.join('\n'));
}

function remove(folder: string, findings: readonly ReportedFinding[]): void {
  const isFile = ({ code }: ReportedFinding): boolean => code === 'import/unused-vars-file';
  for (const finding of findings.filter((one) => !isFile(one)))
    for (const place of [
      finding,
      ...finding.related.filter(({ message }) => message.startsWith('also')),
    ])
      blankEntry(folder, place);
  for (const { file = '' } of findings.filter(isFile))
    rmSync(join(folder, file), { recursive: true, force: true });
}

/** What the plays print, for each folder and its arguments. */
async function runPlays(
  ansible: Ansible,
  runs: readonly (readonly [string, readonly string[]])[],
): Promise<string[][]> {
  const { stdout } = await ansible.run('python', [script], {
    input: JSON.stringify(runs),
    cwd: runs[0]?.[0] ?? '',
  });
  return stdout
    .split(/^PROJECT .*/m)
    .slice(1)
    .map((output) => (output.match(/SAW .*|^fatal: \[\w+\]/gm) ?? []).sort());
}

/** Returns the findings that it has removed. */
async function checkRemoval(
  files: Files,
  playbook: string,
  confirm: Confirm,
): Promise<readonly ReportedFinding[]> {
  const [ansible] = await ansibleVersions();
  if (ansible === undefined) throw new Error('no Ansible');
  const [before, after] = [createProject(files), createProject(files)];
  const system = server.systemIn(after);
  const env = { ...system.env, ANSIBLE_CONFIG: undefined };
  const findings = (await listFindings({ ...system, env }, ['inventory/hosts'])).filter(
    isRemovable,
  );
  remove(after, findings);
  const sources = ['inventory/hosts', 'inventory/staging'].filter((source) => source in files);
  const runsIn = (folder: string) =>
    sources.map((source) => [folder, ['-i', source, playbook]] as const);
  const places = findings.map(({ code, file, line, column, related }) => ({
    code,
    file,
    line,
    column,
    related,
  }));
  await confirm(ansible, [{ files, playbook, places }], async () => {
    const seen = await runPlays(ansible, [...runsIn(before), ...runsIn(after)]);
    const context = `SEED=${seed}\n${JSON.stringify({ files, findings }, null, 1)}`;
    expect(seen[0]?.join(), context).to.include('SAW');
    expect(seen.slice(sources.length), context).to.deep.equal(seen.slice(0, sources.length));
  });
  return findings;
}

describe('what lint calls unused', function () {
  const confirm = useConfirmations('lint-removal', [new URL(import.meta.url), script]);

  it('can be removed without changing what plays see', async () => {
    const plans = fc.sample(plan, { seed, numRuns: Number(process.env.LINT_PROJECTS ?? 30) });
    const removed: ReportedFinding[] = [];
    for (const one of plans)
      removed.push(...(await checkRemoval(writeProject(one), `${one.folder}site.yml`, confirm)));
    expect(removed.map(({ code }) => code)).to.include.members([
      'import/unused-value',
      'import/unused-vars-file',
      'lint/unread-variable',
    ]);
  });

  it('can be removed from a line whose other key is read', async () => {
    const files = {
      'inventory/hosts': 'h1\n',
      'site.yml': `- hosts: all
  gather_facts: false
  vars: {app_a: 1, app_m: {"k0": 2}}
  tasks:
    - debug: {msg: "SAW {{ app_a | default('unset') }} {{ app_b | default('unset') }}"}
`,
    };
    const removed = await checkRemoval(files, 'site.yml', confirm);
    expect(removed.map(({ line, column }) => [line, column])).to.deep.equal([[3, 20]]);
  });
});

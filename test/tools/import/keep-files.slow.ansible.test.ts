/**
 * The law of an import that keeps the variables files. A generated project has nested groups, priorities, inline values,
 * variables files beside the inventory and the playbooks, and a second source. It is imported and ejected again. No
 * file changes, and real plays see the same variables and groups, also after `group_by` and `add_host`.
 *
 * Each value names the place that sets it, so the same definition must win. `IMPORT_RUNS` sets the number of projects.
 */
import { expect } from 'chai';
import fc from 'fast-check';
import { stringify } from 'yaml';
import { ansibleVersions, tool, type Ansible } from '../../support/ansible.js';
import { runCommandLine } from '../../support/command-line.js';
import { readTree } from '../../support/tools/eject.js';
import { importServers } from '../../support/import.js';
import { enabledPlugins, withCollection, writeFolder } from '../../support/plugin.js';

const servers = await importServers();
const ansibles = await ansibleVersions();
const runs = Number(process.env.IMPORT_RUNS ?? 3);

const hosts = ['h1', 'h2', 'h3', 'lone'];
const groups = ['aa', 'bb', 'cc', 'dd'];
const names = ['text', 'map', 'rare'];

const someNames = fc.subarray(names);
const fewNames = fc.subarray(names, { maxLength: 1 });
const ownerOfFiles = { inline: someNames, file: fewNames, playFile: fewNames };
const someGroup = fc.constantFrom(...groups, 'joined');
const projects = fc.record({
  isIni: fc.boolean(),
  all: fc.record(ownerOfFiles),
  ungrouped: someNames,
  joined: someNames,
  joins: fc.record({ host: fc.constantFrom(...hosts), group: someGroup }),
  second: fc.record({
    isFirst: fc.boolean(),
    host: fc.constantFrom(...hosts),
    group: someGroup,
    inline: fewNames,
  }),
  groups: fc.array(
    fc.record({
      ...ownerOfFiles,
      hosts: fc.subarray(hosts.slice(0, -1)),
      children: fc.subarray(groups),
      priority: fc.constantFrom(1, 1, -1, 5, 10),
    }),
    { minLength: groups.length, maxLength: groups.length },
  ),
  hosts: fc.array(fc.record({ inline: fewNames, file: fewNames }), {
    minLength: hosts.length,
    maxLength: hosts.length,
  }),
});

type Project = typeof projects extends fc.Arbitrary<infer T> ? T : never;

it('a plain import, and eject after it, change nothing that a play sees', async function () {
  let count = 0;
  const check = async (project: Project): Promise<void> => {
    // The cores take turns in converting.
    const index = count++ % servers.length;
    const server = servers[index] ?? servers[0];
    const cwd = writeFolder(filesOf(project));
    const files = readTree(cwd);
    const source = project.isIni ? 'inv/hosts' : 'inv/hosts.yml';
    const run = (line: string) => runCommandLine(server.systemIn(cwd), line.split(' '), tool);
    const imported = await run(`import -i ${source} -o inv/inventory.yaml`);
    expect(imported.stdout, imported.stderr).to.include('still needed');
    const ejected = await run('eject inv/inventory.yaml --output inv/left.yml');
    expect(ejected.exitCode, ejected.stderr).to.equal(0);
    const plugin = { ...withCollection, ANSIBLE_INVENTORY_ENABLED: `${enabledPlugins[0]},ini` };
    for (const ansible of ansibles) {
      const play = (path: string, env = {}) =>
        playIn(ansible, cwd, project.second.isFirst ? ['inv/more', path] : [path, 'inv/more'], env);
      const before = await play(source);
      expect(await play('inv/inventory.yaml'), `script, ${ansible.label}`).to.deep.equal(before);
      if (ansible !== ansibles[index]) continue;
      expect(await play('inv/inventory.yaml', plugin), 'plugin').to.deep.equal(before);
      expect(await play('inv/left.yml'), 'ejected').to.deep.equal(before);
    }
    expect(readTree(cwd)).to.include(files);
  };
  await fc.assert(fc.asyncProperty(projects, check), { numRuns: runs, endOnFailure: true });
});

function valueOf(name: string, place: string): unknown {
  return name === 'map' ? { [place]: 1, common: place } : place;
}

function varsOf(chosen: readonly string[], place: string): Record<string, unknown> {
  return Object.fromEntries(chosen.map((name) => [name, valueOf(name, place)]));
}

/** `all` and the other groups. Children sort after their parents, so there is no cycle. */
function listGroups(project: Project) {
  const named = project.groups.map((group, index) => {
    const name = groups[index] ?? '';
    return { ...group, name, children: group.children.filter((child) => child > name) };
  });
  const plain = { hosts: [], children: [], priority: 1, file: [], playFile: [] };
  return [
    { ...plain, ...project.all, name: 'all', hosts },
    { ...plain, name: 'ungrouped', inline: project.ungrouped },
    ...named,
  ];
}

/** The plays run in `.`, which has no variables of its own, and then in `play`, where hosts join a group. */
function playbooksOf({ joins: { host, group } }: Project): Record<string, string> {
  const values = names.map((name) => `{{ ${name} | default('unset') }}`).join(' ');
  const probe = (stage: string) => ({
    hosts: 'all,localhost',
    gather_facts: false,
    tasks: [{ debug: { msg: `<${stage} {{ inventory_hostname }} {{ group_names }} ${values}>` } }],
  });
  const tasks = [{ group_by: { key: group } }, { add_host: { name: 'added', groups: group } }];
  return {
    'site.yml': stringify([probe('top')]),
    'play/site.yml': stringify([
      probe('play'),
      { hosts: host, gather_facts: false, tasks },
      probe('joined'),
    ]),
  };
}

/** An INI file with a host of its own, which also puts a listed host into a group and gives that group values. */
function secondSourceOf({ second: { host, group, inline } }: Project): string {
  const values = assign(varsOf(inline, 'second')).join('\n');
  return `[${group}]\nother\n${host}\n[${group}:vars]\n${values}\n`;
}

function assign(vars: object, quote = ''): string[] {
  return Object.entries(vars).map(
    ([name, value]) => `${name}=${quote}${JSON.stringify(value)}${quote}`,
  );
}

function filesOf(project: Project): Record<string, string> {
  const files: Record<string, string> = {
    ...playbooksOf(project),
    'inv/more': secondSourceOf(project),
  };
  const write = (path: string, chosen: readonly string[]): void => {
    if (chosen.length > 0) files[path] = stringify(varsOf(chosen, path.replaceAll(/\W/g, '_')));
  };
  write('inv/group_vars/joined.yml', ['unrelated', ...project.joined]);
  for (const { name, file, playFile } of listGroups(project)) {
    write(`inv/group_vars/${name}.yml`, file);
    write(`play/group_vars/${name}.yml`, playFile);
  }
  for (const [index, { file }] of project.hosts.entries())
    write(`inv/host_vars/${hosts[index]}.yml`, file);
  const hostVars = (host: string) =>
    varsOf(project.hosts[hosts.indexOf(host)]?.inline ?? [], `inline_${host}`);
  const sections = listGroups(project).map((group) => ({
    name: group.name,
    hosts: Object.fromEntries(
      group.hosts.map((host) => [host, group.name === 'all' ? hostVars(host) : {}]),
    ),
    children: Object.fromEntries(group.children.map((child) => [child, {}])),
    vars: {
      ...varsOf(group.inline, `inline_${group.name}`),
      ansible_group_priority: group.priority,
    },
  }));
  if (!project.isIni) {
    const tree = Object.fromEntries(sections.map(({ name, ...body }) => [name, body]));
    return { ...files, 'inv/hosts.yml': stringify(tree) };
  }
  const lines = sections.flatMap((section) => [
    `[${section.name}]`,
    ...Object.entries(section.hosts).map(([host, vars]) => [host, ...assign(vars, "'")].join(' ')),
    `[${section.name}:children]`,
    ...Object.keys(section.children),
    `[${section.name}:vars]`,
    ...assign(section.vars),
  ]);
  return { ...files, 'inv/hosts': `${lines.join('\n')}\n` };
}

/** One line for each host in each play. */
async function playIn(
  ansible: Ansible,
  cwd: string,
  sources: readonly string[],
  env: Record<string, string>,
): Promise<readonly string[]> {
  const args = [...sources.flatMap((source) => ['-i', source]), 'site.yml', 'play/site.yml'];
  const { code, stdout, stderr } = await ansible.run('ansible-playbook', args, { cwd, env });
  expect(code, stdout + stderr).to.equal(0);
  const lines = stdout.match(/<(?:top|play|joined) .*>/g) ?? [];
  // Each of the three plays also has `other` and `localhost`, and the last one has `added`.
  expect(lines, stderr).to.have.length(3 * (hosts.length + 2) + 1);
  return lines.toSorted();
}

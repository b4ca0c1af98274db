/**
 * The law of `--keep-files`. A generated project has nested groups, priorities, inline values, and variables files
 * beside the inventory and the playbooks. It is imported and ejected again. No file changes, and real Ansible gives
 * each host the same variables and groups through the script, the plugin and the ejected file.
 *
 * Each value names the place that sets it. Ansible's answer for the sources thus shows whether the import must
 * refuse: only if an inline group value wins somewhere, and `group_vars` set its name for a host of that group.
 * `IMPORT_RUNS` sets the number of projects.
 */
import { expect } from 'chai';
import fc from 'fast-check';
import { stringify } from 'yaml';
import { ansibleVersions, tool, type Ansible } from '../../support/ansible.js';
import { runCommandLine } from '../../support/command-line.js';
import { readTree } from '../../support/eject.js';
import { importServers } from '../../support/import.js';
import { enabledPlugins, withCollection, writeFolder } from '../../support/plugin.js';

const servers = await importServers();
const ansibles = await ansibleVersions();
const runs = Number(process.env.IMPORT_RUNS ?? 3);

const hosts = ['h1', 'h2', 'h3', 'lone'];
const groups = ['aa', 'bb', 'cc', 'dd'];
/** Ansible starts in `.`, which has no variables of its own. */
const playbookFolders = ['.', 'play'];

/** Most names stand only inline or only in files, so that most projects can be converted. */
const namesFrom = (usual: readonly string[]) =>
  fc
    .tuple(fc.subarray([...usual]), fc.nat(5))
    .map(([names, draw]) => (draw === 1 ? [...names, 'both'] : names));
const inlineNames = namesFrom(['i', 'imap']);
const fileNames = namesFrom(['f', 'fmap']);
const hostNames = fc.subarray(['i', 'f', 'imap', 'both'], { maxLength: 2 });
const ownerOfFiles = { inline: inlineNames, file: fileNames, playFile: fileNames };
const projects = fc.record({
  isIni: fc.boolean(),
  all: fc.record(ownerOfFiles),
  groups: fc.array(
    fc.record({
      ...ownerOfFiles,
      hosts: fc.subarray(hosts.slice(0, -1)),
      children: fc.subarray(groups),
      priority: fc.constantFrom(1, 1, -1, 5, 10),
    }),
    { minLength: groups.length, maxLength: groups.length },
  ),
  hosts: fc.array(fc.record({ inline: hostNames, file: hostNames }), {
    minLength: hosts.length,
    maxLength: hosts.length,
  }),
});

type Project = typeof projects extends fc.Arbitrary<infer T> ? T : never;

interface Listing {
  readonly hostvars: Record<string, Record<string, unknown>>;
  readonly groups: Record<string, { hosts: string[]; children: string[] }>;
}

it('import and eject with --keep-files change nothing that Ansible sees', async function () {
  this.timeout(120_000 * runs);
  let count = 0;
  const check = async (project: Project): Promise<void> => {
    // The cores take turns.
    const index = count++ % servers.length;
    const [server, ansible] = [servers[index], ansibles[index]];
    if (server === undefined || ansible === undefined) throw new Error('no Ansible');
    const cwd = writeFolder(filesOf(project));
    const files = readTree(cwd);
    const source = project.isIni ? 'inv/hosts' : 'inv/hosts.yml';
    const list = (path: string, env = {}) =>
      Promise.all(playbookFolders.map((folder) => listIn(ansible, cwd, [path, folder], env)));
    const run = (line: string) => runCommandLine(server.systemIn(cwd), line.split(' '), tool);
    const before = await list(source);
    const imported = await run(`import --keep-files -i ${source} -o inv/inventory.yaml`);
    if (mustRefuse(project, before)) {
      expect(imported.stderr).to.include('import/inline-conflict');
      expect(readTree(cwd)).to.deep.equal(files);
      return;
    }
    expect(imported.exitCode, imported.stderr).to.equal(0);
    const ejected = await run('eject inv/inventory.yaml --keep-files --output inv/left.yml');
    expect(ejected.exitCode, ejected.stderr).to.equal(0);
    const plugin = { ...withCollection, ANSIBLE_INVENTORY_ENABLED: enabledPlugins[0] };
    expect(await list('inv/inventory.yaml'), 'script').to.deep.equal(before);
    expect(await list('inv/inventory.yaml', plugin), 'plugin').to.deep.equal(before);
    expect(await list('inv/left.yml'), 'ejected').to.deep.equal(before);
    expect(readTree(cwd)).to.include(files);
  };
  await fc.assert(fc.asyncProperty(projects, check), { numRuns: runs, endOnFailure: true });
});

function valueOf(name: string, place: string): unknown {
  return name.endsWith('map') ? { [place]: 1, common: place } : place;
}

function varsOf(names: readonly string[], place: string): Record<string, unknown> {
  return Object.fromEntries(names.map((name) => [name, valueOf(name, place)]));
}

/** `all` and the other groups. Children sort after their parents, so there is no cycle. */
function listGroups(project: Project) {
  const named = project.groups.map((group, index) => {
    const name = groups[index] ?? '';
    return { ...group, name, children: group.children.filter((child) => child > name) };
  });
  return [{ ...project.all, name: 'all', hosts, children: [], priority: 1 }, ...named];
}

function filesOf(project: Project): Record<string, string> {
  const files: Record<string, string> = { 'play/site.yml': '- hosts: all\n' };
  const write = (path: string, names: readonly string[]): void => {
    if (names.length > 0) files[path] = stringify(varsOf(names, path.replaceAll(/\W/g, '_')));
  };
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
  const assign = (vars: object, quote = ''): string[] =>
    Object.entries(vars).map(([name, value]) => `${name}=${quote}${JSON.stringify(value)}${quote}`);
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

/** `listings` are those of the sources, one for each folder of playbooks. */
function mustRefuse(project: Project, listings: readonly Listing[]): boolean {
  const all = listGroups(project);
  const hostsOf = (name: string): readonly string[] => {
    const group = all.find((candidate) => candidate.name === name);
    return [...(group?.hosts ?? []), ...(group?.children ?? []).flatMap(hostsOf)];
  };
  const hostsWithFile = all
    .filter(({ file, playFile }) => [...file, ...playFile].includes('both'))
    .flatMap(({ name }) => hostsOf(name));
  const winners = listings.flatMap(({ hostvars }) =>
    Object.values(hostvars).map(({ both }) => both),
  );
  return all.some(
    ({ name }) =>
      winners.includes(`inline_${name}`) &&
      hostsOf(name).some((host) => hostsWithFile.includes(host)),
  );
}

/** What `ansible-inventory --list` prints, without our own variables and the marks of unsafe text. */
async function listIn(
  ansible: Ansible,
  cwd: string,
  [source, folder]: readonly [string, string],
  env: Record<string, string>,
): Promise<Listing> {
  const args = ['-i', source, '--playbook-dir', folder, '--list'];
  const { code, stdout, stderr } = await ansible.run('ansible-inventory', args, { cwd, env });
  expect(code, stderr).to.equal(0);
  const { _meta: meta, ...printed } = JSON.parse(stdout, (key, value: Record<string, unknown>) =>
    key.startsWith('inventory_') ? undefined : (value.__ansible_unsafe ?? value),
  ) as Partial<Listing['groups']> & { _meta: Pick<Listing, 'hostvars'> };
  return {
    hostvars: Object.fromEntries(hosts.map((host) => [host, meta.hostvars[host] ?? {}])),
    groups: Object.fromEntries(
      [...groups, 'ungrouped'].map((name) => {
        const { hosts: members = [], children = [] } = printed[name] ?? {};
        return [name, { hosts: members, children: children.toSorted() }];
      }),
    ),
  };
}

/**
 * By default, the playbooks in `examples/` write to an adjacent folder named `made`. The tests
 * first check that the destination of every task starts with a variable that points there, and then
 * run each playbook without variables.
 */
import { expect } from 'chai';
import { load } from 'js-yaml';
import { cpSync, existsSync, readFileSync, readdirSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';
import { ansibleVersions, projectRoot, temporaryFolder, type Ansible } from '../support/ansible.js';

type Values = Readonly<Record<string, unknown>>;

const examples = join(projectRoot, 'examples');

/** The allowed destination. */
const scratch = /^\{\{ (?:made|apply_prefix) \}\}(?:\/|$)/;

/**
 * The arguments that name a destination, for each module. Empty if the module does not write to a
 * path.
 */
const writesTo: Readonly<Record<string, readonly string[]>> = {
  assert: [],
  command: [],
  copy: ['dest'],
  debug: [],
  file: ['path'],
  import_role: ['services_root'],
  include_tasks: [],
  include_vars: [],
  slurp: [],
  template: ['dest'],
};

/** Safe commands: they only write to paths in their arguments, or to the state of the example. */
const commands: Readonly<Record<string, (words: readonly string[], options: Values) => boolean>> = {
  'inventory-script': ([, command], { chdir }) =>
    command === 'apply' && chdir === '{{ inventory_dir }}',
};

/** Lists the playbooks and task files. Those of `stack` belong to services, and only run on a real host. */
function playFiles(): readonly string[] {
  return readdirSync(examples, { recursive: true, withFileTypes: true })
    .map((entry) => join(entry.parentPath, entry.name))
    .filter(
      (path) =>
        path.endsWith('.yml') &&
        !/\/(?:(?:made|stack|vars|defaults)\/|\.git(?:hub|lab))/.test(path),
    )
    .sort();
}

/** All tasks of a list of plays, blocks or tasks. */
function tasksIn(items: unknown): readonly Values[] {
  if (!Array.isArray(items)) return [];
  return (items as readonly Values[]).flatMap((item) => {
    const parts = ['tasks', 'pre_tasks', 'post_tasks', 'handlers', 'block', 'rescue', 'always'];
    const nested = parts.filter((part) => part in item);
    if (nested.length > 0) return nested.flatMap((part) => tasksIn(item[part]));
    return 'hosts' in item ? [] : [item];
  });
}

/** Returns the reason why a task might write elsewhere, or undefined if it is safe. */
function faultOf(task: Values): string | undefined {
  const name = String(task.name);
  const key = Object.keys(task).find((each) => each.includes('.')) ?? '';
  const module = key.replace('ansible.builtin.', '');
  const options = (module === 'import_role' ? task.vars : task[key]) as Values;
  if (module === 'command') {
    const words = options.argv as readonly string[];
    const isHarmless = commands[words[0] ?? '']?.(words, options) ?? false;
    return isHarmless ? undefined : `${name}: runs ${words.join(' ')}`;
  }
  const targets = writesTo[module];
  if (targets === undefined) return `${name}: what does the module ${module} write to?`;
  const astray = targets.find((target) => !scratch.test(String(options[target])));
  return astray === undefined ? undefined : `${name}: ${astray} is ${String(options[astray])}`;
}

/** Playbooks, each with an inventory that it is run with. */
const plays: readonly (readonly [string, string])[] = [
  ['apply/site.yml', 'apply/inventory.yaml'],
  ['company/database.yml', 'company/web/staging/inventory.yaml'],
  ['company/summary.yml', 'company/web/staging/inventory.yaml'],
  ['environments/summary.yml', 'environments/production/inventory.yaml'],
  ['environments/summary.yml', 'environments/staging/inventory.yaml'],
  ['fleet/summary.yml', 'fleet/inventory.yaml'],
  ['inventory/summary.yml', 'inventory/richt.yaml'],
  ['spreadsheet/summary.yml', 'spreadsheet/inventory.yaml'],
  ['upstream/web.yml', 'upstream/web/inventory.yaml'],
  ['upstream/network.yml', 'upstream/network/inventory.yaml'],
  ['upstream/web.yml', 'upstream/web/inventory.yaml'],
];

describe('the example playbooks', () => {
  for (const path of playFiles())
    it(`write only to their scratch folder: ${relative(examples, path)}`, () => {
      const tasks = tasksIn(load(readFileSync(path, 'utf8')));
      expect(tasks.map(faultOf).filter((fault) => fault !== undefined)).to.deep.equal([]);
    });

  it('and their roles contain tasks to check', () => {
    const tasks = playFiles().flatMap((path) => tasksIn(load(readFileSync(path, 'utf8'))));
    expect(tasks).to.have.length.greaterThan(10);
  });

  it('are all run', () => {
    const books = playFiles().filter((path) => !path.includes('/roles/'));
    expect(books.map((path) => relative(examples, path))).to.deep.equal(
      [...new Set(plays.map(([book]) => book))].sort(),
    );
  });

  const dangers: readonly (readonly [string, Values])[] = [
    ['a path on the host', { 'ansible.builtin.copy': { dest: '/etc/motd', content: 'x' } }],
    ['a path with a different prefix', { 'ansible.builtin.file': { path: '{{ made }}x' } }],
    ['a component’s own path', { 'ansible.builtin.template': { dest: '{{ item.path }}' } }],
    ['a command', { 'ansible.builtin.command': { argv: ['rm', '-r', '{{ made }}'] } }],
    ['a module that is not known', { 'ansible.builtin.user': { name: 'anna' } }],
    ['packages for everybody', { 'ansible.builtin.apt': { name: 'vmango' } }],
  ];
  for (const [title, task] of dangers)
    it(`would fail this check with ${title}`, () => {
      expect(faultOf({ name: 'x', ...task })).to.be.a('string');
    });
});

// This uses the oldest core; the other tests of the examples run the same plays on the newest.
for (const ansible of (await ansibleVersions()).slice(0, 1)) {
  describe(`without variables, on ${ansible.label},`, function () {
    const root = join(temporaryFolder('scratch'), 'examples');
    const filesIn = (folder: string): ReadonlySet<string> =>
      new Set(
        readdirSync(folder, { recursive: true, withFileTypes: true })
          .filter((entry) => entry.isFile())
          .map((entry) => relative(root, join(entry.parentPath, entry.name))),
      );

    before(() => {
      cpSync(examples, root, {
        recursive: true,
        filter: (path) => !/^(made$|\..*\.state\.json)/.test(basename(path)),
      });
    });

    for (const [index, [book, inventory]] of plays.entries())
      it(`${book} on ${inventory} changes nothing outside its scratch folder (${index + 1})`, async () => {
        const folder = dirname(book);
        const before = filesIn(root);
        const flags = folder === 'company' ? ['--vault-id', 'staging@demo-vault-client.sh'] : [];
        const output = await play(ansible, root, [book, inventory], flags);
        const outputFolder = join(root, folder, 'made');
        for (const path of pathsIn(output))
          expect(path, path).to.satisfy(
            (each: string) => each === outputFolder || each.startsWith(`${outputFolder}/`),
          );
        const fresh = [...filesIn(root)].filter((path) => !before.has(path));
        const outside = fresh.filter((path) => !path.startsWith(`${folder}/made/`));
        expect(outside).to.deep.equal(
          book === 'upstream/network.yml' ? ['upstream/network/.inventory.state.json'] : [],
        );
      });

    it('apply writes complete files to the scratch folder, and skips packages and units', () => {
      for (const host of ['gena', 'lanst']) {
        const outputFolder = join(root, 'apply', 'made', host);
        expect(existsSync(join(outputFolder, 'etc/vmango/vmango.conf'))).to.equal(true);
        expect(existsSync(join(outputFolder, 'etc/systemd/system/vmango-web.service'))).to.equal(
          true,
        );
      }
    });

    it('apply writes to the host itself if a variable enables that', async () => {
      const extra = ['apply_prefix=/', 'apply_package_manager=none', 'apply_service_manager=none'];
      const flags = extra.flatMap((each) => ['-e', each]);
      const output = await play(
        ansible,
        root,
        ['apply/site.yml', 'apply/inventory.yaml'],
        ['--check', '--limit', 'lanst', '-e', 'ansible_become=false', ...flags],
      );
      const paths = pathsIn(output);
      expect(paths).to.include('/etc/vmango/token');
      expect(paths.filter((path) => path.startsWith(root))).to.deep.equal([]);
    });

    it('apply writes nothing if that variable is empty', async () => {
      const { code, stdout } = await ansible.run(
        'ansible-playbook',
        ['-i', 'inventory.yaml', 'site.yml', '-e', 'apply_prefix='],
        { cwd: join(root, 'apply') },
      );
      expect(code).to.equal(2);
      expect(stdout)
        .to.include('apply_prefix must be an absolute path')
        .and.to.not.match(/changed=[1-9]/);
    });
  });
}

/** Runs a playbook and returns its output, including all module arguments and results. */
async function play(
  ansible: Ansible,
  root: string,
  [book, inventory]: readonly [string, string],
  flags: readonly string[] = [],
): Promise<string> {
  const cwd = join(root, dirname(book));
  const args = ['-vvv', '-i', join(root, inventory), basename(book), ...flags];
  const { code, stdout, stderr } = await ansible.run('ansible-playbook', args, { cwd });
  expect({ code, stderr }, stdout.slice(-3000)).to.deep.equal({ code: 0, stderr: '' });
  return stdout;
}

/**
 * Extracts the written paths from module arguments and results, and from the steps of services.
 */
function pathsIn(output: string): readonly string[] {
  const paths = [...output.matchAll(/=> (\{\n[\s\S]*?\n\})/g)].flatMap(([, text = '']) => {
    const result = JSON.parse(text) as Values & {
      readonly invocation?: { readonly module_args?: Values };
    };
    const { dest, path } = result;
    const moduleArgs = result.invocation?.module_args;
    const step = /^(?:write|remove) (\S+)/.exec(String(result.msg))?.[1];
    return [dest, path, moduleArgs?.dest, moduleArgs?.path, step];
  });
  return paths.filter((path) => typeof path === 'string');
}

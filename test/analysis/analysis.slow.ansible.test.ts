/** The laws of the analysis for an inventory that real Ansible reads, and when it is started. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { expect } from 'chai';
import fc from 'fast-check';
import { createAnalysis, type Analysis } from '../../src/analysis/analysis.js';
import { openFiles } from '../../src/ansible/files/files.js';
import { createParsedTexts } from '../../src/ansible/files/parsed-texts.js';
import { foldValue } from '../../src/ansible/layers/fold.js';
import { layersOf } from '../../src/ansible/layers/host-layers.js';
import { viewAsPlay } from '../../src/ansible/layers/play-view.js';
import type { System } from '../../src/base/platform/system.js';
import { parseDocument } from '../../src/formats/yaml/read/parse.js';
import { everything } from '../../src/inventory/resolve/select.js';
import { plainText } from '../../src/query/show/look-up-value.js';
import {
  applyEdit,
  ask,
  edit,
  question,
  type Edit,
  type EditedProject,
  type Question,
} from '../support/analysis/analysis.js';
import { temporaryFolder } from '../support/ansible.js';
import { importServers } from '../support/import.js';
import { propertyRuns } from '../support/property-runs.js';
import { writeFiles, type Files } from '../support/repository.js';
import { roleProject } from '../support/role-projects.js';
import { vaultText } from '../support/vault.js';

const [server] = await importServers(1);

function create(files: Files): string {
  const folder = temporaryFolder('analysis');
  writeFiles(folder, files);
  return folder;
}

interface Counts {
  starts: number;
  readonly parsed: string[];
}

function start(cwd: string, counts: Counts = { starts: 0, parsed: [] }): Analysis {
  const real = server.systemIn(cwd);
  const system: System = {
    ...real,
    env: { ...real.env, ANSIBLE_CONFIG: undefined },
    run(program, args, options) {
      counts.starts++;
      return real.run(program, args, options);
    },
  };
  const texts = createParsedTexts((source, ...rest) => {
    counts.parsed.push(source.name);
    return parseDocument(source, ...rest);
  });
  return createAnalysis(system, openFiles(system, texts));
}

const open = (analysis: Analysis, vault: readonly string[] = []) =>
  analysis.open(
    {
      sources: [join(analysis.files.system.cwd, 'inventory/hosts.ini')],
      typed: [],
      origin: 'named',
      config: undefined,
    },
    { playbookDir: undefined, vault, runsSources: false },
  );

/** The edits take their files from `other`. */
async function checkEdits(
  files: Files,
  other: Files,
  edits: readonly (readonly [Edit, Question])[],
): Promise<void> {
  const folder = create(files);
  let project: EditedProject = { folder, analysis: start(folder), unsaved: new Map() };
  for (const [index, [change, asked]] of edits.entries()) {
    await ask(await open(project.analysis), asked);
    const names = Object.keys(other).filter((name) => index % 2 === 0 || name.includes('_vars/'));
    const name = names[change.file % names.length] ?? 'site.yml';
    // Ansible sees neither an unsaved source nor an unsaved error. The table below has these cases.
    const isSaved = change.isSaved || name.endsWith('hosts.ini');
    const kind = change.kind === 'broken' && name.includes('_vars/') ? 'other' : change.kind;
    project = applyEdit(project, { [name]: other[name] ?? '' }, { file: 0, kind, isSaved });
  }
  const answers = [];
  for (const [, asked] of edits) answers.push(await ask(await open(project.analysis), asked));
  for (const [path, text] of project.unsaved)
    writeFiles(folder, { [path.slice(folder.length + 1)]: text });
  const fresh = await open(start(folder));
  for (const [index, [, asked]] of edits.entries())
    expect(answers[index]).to.deep.equal(await ask(fresh, asked));
}

describe('an analysis of an INI inventory', function () {
  it('does not keep the analyses of earlier edits alive', async () => {
    const folder = create({
      'inventory/hosts.ini': 'web1\n',
      'inventory/group_vars/all.yml': 'port: 0\n',
    });
    let analysis = start(folder);
    await open(analysis);
    const earlier: WeakRef<object>[] = [];
    for (let port = 1; port <= 10; port++) {
      analysis = analysis.change(join(folder, 'inventory/group_vars/all.yml'), `port: ${port}\n`);
      const { hosts, inventory } = (await open(analysis)).value.select(everything).value;
      expect(hosts.flatMap((host) => layersOf(host, inventory))).to.not.be.empty;
      earlier.push(new WeakRef(analysis.files));
    }
    await nextTurn();
    setFlagsFromString('--expose-gc');
    (runInNewContext('gc') as () => void)();
    expect(earlier.filter((files) => files.deref() !== undefined).length).to.be.below(5);
    expect(earlier.at(-1)?.deref()).to.equal(analysis.files);
  });

  it('gives the same answers whatever was asked before', async () => {
    const questions = fc.array(question, { minLength: 3, maxLength: 3 });
    await fc.assert(
      fc.asyncProperty(roleProject, questions, async (files, list) => {
        const folder = create(files);
        const shared = start(folder);
        for (const asked of list)
          expect(await ask(await open(shared), asked)).to.deep.equal(
            await ask(await open(start(folder)), asked),
          );
      }),
      propertyRuns(2),
    );
  });

  it('answers after any edits as a new one does once they are saved', async () => {
    const steps = fc.array(fc.tuple(edit, question), { minLength: 8, maxLength: 8 });
    await fc.assert(fc.asyncProperty(roleProject, roleProject, steps, checkEdits), propertyRuns(4));
  });

  for (const kind of ['other', 'template', 'broken', 'removed'] as const)
    it(`answers as a new one does after a link to the roles is edited: ${kind}`, async () => {
      const link = { 'sub/roles': { linkTo: '../roles' } };
      const files = {
        ...(kind !== 'other' && link),
        'inventory/hosts.ini': 'h1\n',
        'roles/r0/defaults/main.yml': 'v0: 1\n',
        'roles/r0/tasks/main.yml': '- debug: {var: v0}\n',
        'site.yml': '- import_playbook: sub/play.yml\n',
        'sub/play.yml': '- {hosts: all, roles: [r0]}\n',
      };
      const asked: Question = {
        command: 'explain',
        host: 'h1',
        name: 'v0',
        playbook: ['site.yml'],
      };
      await checkEdits(files, link, [[{ file: 0, kind, isSaved: false }, asked]]);
    });

  const project = {
    'ansible.cfg': '[defaults]\n',
    'password.txt': 'pw\n',
    'site.yml': '- hosts: all\n',
    'inventory/hosts.ini': '[web]\nweb1\n[web:vars]\nport=1\n',
    'inventory/group_vars/all.yml': 'other: 1\n',
    'inventory/group_vars/web.yml': 'port: 2\n',
    'group_vars/all.yml': vaultText('token: abc\n', 'pw'),
  };
  const web = 'inventory/group_vars/web.yml';
  const own = 'inventory/host_vars/web1.yml';
  const ini = '[web]\nweb1 port=4\n';
  const unsavedWarning = /^`\S+` has unsaved changes/;

  /** The value of `port`, or else the error, and the warnings. */
  async function look(analysis: Analysis): Promise<readonly [string, string]> {
    const { value: inventory } = await open(analysis, ['--vault-password-file=password.txt']);
    const { value, diagnostics } = viewAsPlay(inventory, inventory.select(everything).value);
    const layers = value.hosts.flatMap((host) => layersOf(host, value.inventory));
    const port = foldValue(layers, 'port');
    expect(layers.map(({ kind }) => kind)).to.not.include('unattributed');
    return [
      port === undefined ? 'none' : plainText(port, true).trim(),
      diagnostics.map(({ message }) => message).join('\n'),
    ];
  }

  for (const [how, name, text, port, starts, parsed, warning = /^$/] of [
    ['edited', 'site.yml', '- hosts: web\n', '2', 0, []],
    ['saved', 'site.yml', '- hosts: web\n', '2', 0, []],
    ['edited', web, 'port: 3\n', '3', 0, [web]],
    ['saved', web, 'port: 3\n', '3', 0, [web]],
    ['edited', web, 'a: 3\n', '1', 0, [web]],
    ['removed', web, '', '1', 0, []],
    ['edited', own, 'port: 5\n', '5', 0, [own]],
    ['saved', own, 'port: 5\n', '5', 0, [own]],
    ['edited', web, 'port: [\n', '1', 0, undefined, /web.yml` has an error/],
    ['saved', web, 'port: [\n', 'none', 1, undefined],
    ['saved', web, vaultText('port: 6\n', 'pw'), '6', 1, [web]],
    ['edited', 'inventory/hosts.ini', ini, '2', 0, [], unsavedWarning],
    ['saved', 'inventory/hosts.ini', ini, '4', 1, []],
    ['edited', 'ansible.cfg', '[defaults]\nvars_plugins_enabled =\n', '2', 0, [], unsavedWarning],
    ['saved', 'ansible.cfg', '[defaults]\nforks = 2\n', '2', 1, []],
  ] as const)
    it(`has ${port} after ${name} is ${how} to ${JSON.stringify(text.slice(0, 14))}; more starts: ${starts}`, async () => {
      const folder = create(project);
      const counts: Counts = { starts: 0, parsed: [] };
      const first = start(folder, counts);
      expect(await look(first)).to.deep.equal(['2', '']);
      expect(counts.starts).to.equal(1);
      counts.parsed.length = 0;
      const path = join(folder, name);
      if (how === 'saved') writeFiles(folder, { [name]: text });
      if (how === 'removed') rmSync(path);
      const [value, warnings] = await look(first.change(path, how === 'edited' ? text : undefined));
      expect(value).to.equal(port);
      expect(warnings).to.match(warning);
      expect(counts.starts - 1).to.equal(starts);
      if (parsed !== undefined) expect(counts.parsed).to.deep.equal(parsed);
    });

  it('keeps a value that only Ansible can read, until an edit concerns it', async () => {
    const deep = `port: 8\ndeep: ${'['.repeat(120)}${']'.repeat(120)}\n`;
    const folder = create({ ...project, [web]: deep });
    const first = start(folder);
    const port = async (analysis: Analysis): Promise<string | undefined> => {
      const { hosts } = (await open(analysis)).value.select(everything).value;
      const variable = hosts[0]?.variables().find(({ name }) => name === 'port');
      return variable && plainText(variable.value, true).trim();
    };
    const edited = (name: string, text: string): Analysis => first.change(join(folder, name), text);
    expect(await port(first)).to.equal('8');
    expect(await port(edited('inventory/group_vars/all.yml', 'other: 2\n'))).to.equal('8');
    expect(await port(edited(own, 'port: 5\n'))).to.equal('5');
    expect(await port(edited(web, 'other: 3\n'))).to.equal('1');
  });

  it('shows an unsaved typed inventory beside an INI file, and asks again only for other groups', async () => {
    const write = (tag: string, port: number): string =>
      `plugin: inventory-script\ntags: {${tag}: {}}\nhosts: [{name: a, tags: [${tag}], vars: {size: ${port}}}]\n`;
    const folder = create({ ...project, 'own.yaml': write('db', 1) });
    const counts: Counts = { starts: 0, parsed: [] };
    const [path, first] = [join(folder, 'own.yaml'), start(folder, counts)];
    const sources = [path, join(folder, 'inventory/hosts.ini')];
    const describeHost = async (analysis: Analysis): Promise<string> => {
      const { value: inventory } = await analysis.open(
        { sources, typed: [path], origin: 'configured', config: undefined },
        { playbookDir: undefined, vault: [], runsSources: false },
      );
      expect(inventory.warnings).to.deep.equal([]);
      const variables = inventory.select(everything).value.hosts[0]?.variables() ?? [];
      const pairs = variables.map(({ name, value }) => `${name}=${plainText(value, true).trim()}`);
      return `${pairs.join(' ')}; starts: ${counts.starts}`;
    };
    expect(await describeHost(first)).to.equal('other=1 size=1; starts: 1');
    expect(await describeHost(first.change(path, write('db', 2)))).to.equal(
      'other=1 size=2; starts: 1',
    );
    expect(await describeHost(first.change(path, write('web', 2)))).to.equal(
      'other=1 port=2 size=2; starts: 2',
    );
  });

  it('asks again after a file that Ansible has rejected is repaired, and not before', async () => {
    const folder = create({ ...project, [web]: 'port: [\n' });
    const counts: Counts = { starts: 0, parsed: [] };
    const first = start(folder, counts);
    await look(first);
    const second = first.change(join(folder, 'site.yml'));
    expect(await look(second)).to.deep.equal(['none', '']);
    writeFiles(folder, { [web]: 'port: 7\n' });
    expect(await look(second.change(join(folder, web)))).to.deep.equal(['7', '']);
    expect(counts.starts).to.equal(2);
  });
});

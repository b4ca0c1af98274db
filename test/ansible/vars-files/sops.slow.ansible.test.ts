/** An encrypted value of a SOPS file is set, secret and unknown. `sops.release.test.ts` confirms the rules with the real tools. */
import { expect } from 'chai';
import { overlay } from '../../../src/base/platform/system.js';
import { runCommandLine } from '../../support/command-line.js';
import { importServers } from '../../support/import.js';
import { testRepository, type Files, type TestRepository } from '../../support/repository.js';
import {
  enabling,
  encrypted,
  isForSops,
  loadingPlay,
  loadingRules,
  ruleHosts,
  sopsFile,
  sopsLast,
} from '../../support/sops.js';

const servers = await importServers();
const [oldest] = servers;
const newest = servers.at(-1) ?? oldest;

function createProject(files: Files): TestRepository {
  return testRepository({ 'ansible.cfg': sopsLast, 'hosts.ini': ruleHosts, ...files });
}

/** No output may have a decrypted value, ciphertext or the records of SOPS. */
async function answer(
  { root }: TestRepository,
  line: string,
  code = 0,
  server = newest,
): Promise<string> {
  const system = line.includes('--run-sources') ? server.realSystemIn(root) : server.systemIn(root);
  const env = { ...system.env, ANSIBLE_CONFIG: undefined };
  const output = await runCommandLine(overlay(system, { env }), line.split(' '));
  const text = output.stdout + output.stderr;
  expect(output.exitCode, text).to.equal(code);
  expect(text).to.not.match(/plum|AES256_GCM|lastmodified/);
  return text;
}

const site = `- hosts: web
  gather_facts: false
  tasks:
    - assert: {that: cluster | length == 8}
    - {name: Announce, debug: {msg: "{{ cluster }}"}, when: announces}
    - copy: {content: "id={{ cluster }}", dest: /etc/app}
`;
const secrets = { cluster: encrypted('str'), announces: encrypted('bool') };

describe('the vars plugin of SOPS', () => {
  for (const { title, config, files, winner } of loadingRules)
    it(title, async () => {
      const textOf = (path: string): string =>
        isForSops(path) ? sopsFile({ origin: encrypted('str') }) : `origin: ${path}\n`;
      const texts = Object.fromEntries(files.map((path) => [path, textOf(path)]));
      const project = createProject({ ...texts, 'ansible.cfg': config });
      const text = await answer(project, 'explain web1 origin');
      expect(/^ +wins .*/m.exec(text)?.[0], text).to.include(`${winner}:`);
      expect(text).to.not.include('was not run');
    });

  it('is named in a warning if it runs with the inventory', async () => {
    const config = `${sopsLast}[community.sops]\nvars_stage = inventory\n`;
    const project = createProject({ 'ansible.cfg': config });
    expect(await answer(project, 'explain web1')).to.include('`community.sops.sops` was not run');
  });
});

describe('a value that SOPS has encrypted', () => {
  for (const path of ['group_vars/all.sops.yml', 'group_vars/web/secrets.sops.json'])
    describe(`in ${path}`, () => {
      const file = sopsFile({ ...secrets, zone_unencrypted: 'north' });
      for (const [line, code, expected] of [
        ['explain web1', 0, /^cluster = \(encrypted\)[^]*^zone_unencrypted = "north"/m],
        ['explain cluster', 0, /cluster = \(encrypted\)/],
        ['get web1 cluster', 1, /`cluster` is set, but SOPS has encrypted it/],
        ['get web1 cluster --evaluate --reveal', 1, /encrypted with SOPS/],
        ['get web1 sops', 1, /report\/no-value/],
        ['hosts --vars --evaluate', 0, /cluster/],
        ['tasks web1', 0, /\? Announce/],
        ['render web1 /etc/app', 0, /id=⟦cluster⟧/],
        ['lint --strict', 0, /no findings/],
        ['report -i hosts.ini -o -', 0, /announces/],
      ] as const)
        it(`is set and unknown in ${line}`, async () => {
          const project = createProject({ 'site.yml': site, [path]: file });
          expect(await answer(project, line, code)).to.match(expected);
        });

      it('passes the gate when it replaces a plain value, which stays hidden', async () => {
        const plain = 'group_vars/web/main.yml';
        const project = createProject({
          'site.yml': site,
          [plain]: 'cluster: plum1234\nannounces: true\n',
        });
        project.write({ [plain]: undefined, [path]: file });
        const text = await answer(project, 'diff HEAD --tasks --fail-on failure');
        expect(text).to.include('cluster').and.not.include('no longer runs');
      });

      it('is the only change that a review lists', async () => {
        const project = createProject({ 'site.yml': site, [path]: sopsFile(secrets) });
        const edited = { ...secrets, cluster: encrypted('str', 'BBBB') };
        project.write({ [path]: sopsFile(edited, '2025-01-02T03:04:05Z') });
        const text = await answer(project, 'diff HEAD --tasks --markdown', 1);
        expect(new Set(text.match(/(?<= from )\w+/g))).to.deep.equal(new Set(['cluster']));
      });
    });

  it('has its recorded type in a condition', async () => {
    const file = sopsFile({ ...secrets, announces: encrypted('int') });
    const project = createProject({ 'site.yml': site, 'group_vars/all.sops.yml': file });
    expect(await answer(project, 'lint')).to.include('gives a number from `announces`');
  });

  it('has its recorded type for a typed inventory', async () => {
    const file = sopsFile({ listen: encrypted('int'), debugs: encrypted('int') });
    const project = testRepository({
      'ansible.cfg': sopsLast.replace('hosts.ini', 'inventory.yaml'),
      'inventory.yaml': 'variables: {listen: port, debugs: boolean}\nhosts: [{name: web1}]\n',
      'host_vars/web1.sops.yml': file,
    });
    const text = await answer(project, 'validate', 1);
    expect(text).to.match(/`debugs`.*an integer that SOPS has encrypted/);
    expect(text).to.not.include('`listen`');
  });

  it('is no item of a list if it is a comment', async () => {
    const file = sopsFile({ peers: [encrypted('comment'), encrypted('str')] });
    const project = createProject({ 'group_vars/all.sops.yml': file });
    expect(await answer(project, 'explain web1')).to.include('peers = [(encrypted)]');
  });

  it('is not the one that lint advises to remove if it wins', async () => {
    const project = createProject({
      'site.yml': site,
      'group_vars/web/a.sops.yml': sopsFile(secrets),
      'group_vars/web/b.yml': 'cluster: abcd1234\n',
    });
    const findings = (await answer(project, 'lint')).match(/^\S+(?=:\d+:\d+: .*unused-value)/gm);
    expect(findings).to.deep.equal(['group_vars/web/b.yml']);
  });

  it('stays hidden, at its place, after the plugin has decrypted it', async () => {
    const plugin = `from pathlib import Path
from ansible.plugins.vars import BaseVarsPlugin

class VarsModule(BaseVarsPlugin):
    def get_vars(self, loader, path, entities):
        file = Path(path, "group_vars/all.sops.yml")
        if not file.exists() or entities[0].name != "all":
            return {}
        return {"cluster": "plum2222" if "BBBB" in file.read_text() else "plum1111"}
`;
    const path = 'group_vars/all.sops.yml';
    const project = createProject({
      'ansible.cfg': enabling('host_group_vars,community.sops.sops', 'collections_path = own\n'),
      'own/ansible_collections/community/sops/plugins/vars/sops.py': plugin,
      'site.yml': '- {hosts: web, tasks: [debug: {msg: "{{ cluster }}"}]}\n',
      [path]: sopsFile({ cluster: encrypted('str') }),
    });
    project.write({ [path]: sopsFile({ cluster: encrypted('str', 'BBBB') }) });
    const run = (line: string, code = 0): Promise<string> =>
      answer(project, `${line} -i hosts.ini --run-sources`, code);
    expect(await run('explain web1')).to.match(/cluster = "<redacted>" +group_vars\/all\.sops/);
    expect(await run('diff --tasks --markdown', 1)).to.include('cluster');
    expect(await run('report -o -')).to.include('cluster');
  });
});

describe('community.sops.load_vars', () => {
  const createLoading = (): TestRepository =>
    createProject({
      'site.yml': loadingPlay,
      'vars/loaded.sops.yml': sopsFile({ of_play: encrypted('str'), of_file: encrypted('str') }),
    });

  it('ranks as include_vars', async () => {
    const project = createLoading();
    expect(await answer(project, 'tasks web1')).to.include('⟦of_play⟧ ⟦of_file⟧ ⟦box.of_file⟧');
    expect(await answer(project, 'lint --strict')).to.include('no findings');
  });

  it('loses to the variables of a play if it is told to set facts', async () => {
    const project = createLoading();
    project.write({
      'site.yml': loadingPlay.replace('{file:', '{return_method: facts-only, file:'),
    });
    expect(await answer(project, 'tasks web1')).to.include('plain ⟦of_file⟧');
  });

  it('loses to the variables of a play on an older core', async () => {
    const text = await answer(createLoading(), 'tasks web1', 0, oldest);
    expect(text).to.include('plain ⟦of_file⟧ ⟦box.of_file⟧');
  });
});

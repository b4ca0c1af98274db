/** `get` and `explain` against real plays on random projects. `PLAY_PROJECTS` sets their number. */
import { chmodSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import fc from 'fast-check';
import { nodeSystem } from '../../../src/base/platform/system.js';
import { ansibleVersions, temporaryFolder } from '../../support/ansible.js';
import { runCommandLine } from '../../support/command-line.js';
import { useConfirmations } from '../../support/confirmed.js';
import { hostNames, playProject, variableNames } from '../../support/play-projects.js';
import { playRunner, runPlays } from '../../support/seen-values.js';
import { writeFiles } from '../../support/repository.js';
import { listAnywhere } from '../../support/tool.js';

const count = Number(process.env.PLAY_PROJECTS ?? 24);
const where = ['-i', 'inventory', '--playbook-dir', 'playbooks'];

type Values = Record<string, unknown>;

async function predict(cwd: string, env: Record<string, string>, host: string): Promise<Values> {
  const system = {
    ...nodeSystem,
    cwd,
    env: { ...env, ANSIBLE_INVENTORY: 'inventory/inventory.yaml,more/hosts' },
  };
  const { stdout } = await runCommandLine(system, ['explain', host, '--json', ...where]);
  const { leaves } = JSON.parse(stdout) as { leaves: { path: string; value: unknown }[] };
  const explained: Values = {};
  for (const { path, value } of leaves) {
    const keys = path.replace('api-token', 'api_token').split('.');
    const parent = keys.slice(0, -1).reduce((map, key) => (map[key] ??= {}) as Values, explained);
    parent[keys.at(-1) ?? ''] = value;
  }
  const values: Values = {};
  for (const name of variableNames) {
    const got = await runCommandLine(system, ['get', host, name, '--json', ...where]);
    values[name] = got.stderr.includes('has no variable') ? 'UNSET' : JSON.parse(got.stdout);
    const label = `explain ${host} ${name} in ${cwd}`;
    expect(name in explained ? explained[name] : 'UNSET', label).to.deep.equal(values[name]);
  }
  return values;
}

describe('get and explain give the values of a real play', function () {
  const projects = fc.sample(playProject, count);
  const confirm = useConfirmations('vars-files', [new URL(import.meta.url), playRunner]);

  for (const [behaviour, share] of [
    ['replace', projects.filter((_, index) => index % 2 > 0)],
    ['merge', projects.filter((_, index) => index % 2 === 0)],
  ] as const)
    it(`with hash_behaviour = ${behaviour}`, async () => {
      const env = { ANSIBLE_HASH_BEHAVIOUR: behaviour };
      const predicted = new Map<
        { env: Values; files: Values; list: string; hosts: Values },
        string
      >();
      for (const files of share) {
        const folder = temporaryFolder('project');
        writeFiles(folder, files);
        chmodSync(join(folder, 'inventory/inventory.yaml'), 0o755);
        const hosts: Values = {};
        for (const host of hostNames) hosts[host] = await predict(folder, env, host);
        const list = await listAnywhere(folder, 'inventory/inventory.yaml');
        predicted.set({ env, files, list, hosts }, folder);
      }
      const args = ['-i', 'inventory/inventory.yaml', '-i', 'more/hosts', 'playbooks/site.yml'];
      const versions = await ansibleVersions();
      expect(versions).to.not.be.empty;
      for (const ansible of versions)
        await confirm(ansible, [...predicted.keys()], async (open) => {
          const folders = open.map((each) => predicted.get(each) ?? '');
          const plays = await runPlays(ansible, folders, args, env);
          for (const [index, { hosts, files }] of open.entries()) {
            const label = `${ansible.label}\n${JSON.stringify(files, null, 1)}\n${plays[index]?.output}`;
            expect(hosts, label).to.deep.equal(plays[index]?.seen);
          }
        });
    });
});

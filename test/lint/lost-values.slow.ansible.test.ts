/** Real plays confirm what `lint` says about values that do not arrive. */
import { expect } from 'chai';
import { nodeSystem } from '../../src/base/platform/system.js';
import { ansibleVersions, isAtLeast, type Ansible } from '../support/ansible.js';
import { createProject, expectFindings, listFindings } from '../support/lint-findings.js';

const versions = await ansibleVersions();

async function lint(
  { environment, programs }: Ansible,
  cwd: string,
  expected: readonly string[],
): Promise<void> {
  const env = {
    ...environment,
    ANSIBLE_CONFIG: undefined,
    PATH: `${programs}:${process.env.PATH ?? ''}`,
  };
  expectFindings(await listFindings({ ...nodeSystem, cwd, env }, ['hosts']), expected);
}

for (const ansible of versions)
  describe(`lint of values that do not arrive, with ${ansible.label}`, function () {
    it('reports what a play does not get, each once', async () => {
      const cwd = createProject({
        hosts: '[web]\nw1 a=1\nw1 a=2\n[web:vars]\nansible_connection=local\nmotto=!vault |\n',
        'group_vars/web.yml': 'environment: live\nbecome: true\nbecome_method: unknown\n',
        'site.yml': `- hosts: web
  gather_facts: false
  tasks:
    - assert: {that: ["a == 2", "motto == '!vault |'", "environment == []", "groups.web == ['w1']"]}
    - raw: 'true'
`,
        'missing.yml':
          '- {hosts: web, gather_facts: false, vars_files: [gone.yml], tasks: [{debug: }]}\n',
      });
      const run = (playbook: string) =>
        ansible.run('ansible-playbook', ['-i', 'hosts', playbook], { cwd });
      expect((await run('site.yml')).code).to.equal(0);
      const { code, stdout, stderr } = await run('missing.yml');
      const skips = isAtLeast(ansible, 2, 16);
      expect([code === 0, !(stdout + stderr).includes('gone.yml')]).to.deep.equal([skips, skips]);
      await lint(ansible, cwd, [
        'hosts:3 warning lint/duplicate-host: `a`',
        'hosts:6 warning lint/vault-in-ini: `motto`',
        'missing.yml:1 warning lint/missing-vars-file: `gone.yml`',
        'group_vars/web.yml:1 warning lint/replaced-by-ansible: `environment`',
        'group_vars/web.yml:2 warning lint/missing-prefix: `ansible_become`',
        'group_vars/web.yml:3 warning lint/missing-prefix: `ansible_become_method`',
      ]);
    });

    for (const [value, expected] of [
      [
        'always',
        [
          'hosts:2 warning import/ansible-warning: `my-web` has invalid characters, which Ansible replaces',
        ],
      ],
      ['silently', []],
      ['ignore', []],
    ] as const)
      it(`follows force_valid_group_names = ${value}`, async () => {
        const config = `[defaults]\nforce_valid_group_names = ${value}\n`;
        await lint(
          ansible,
          createProject({ hosts: 'w0\n[my-web]\nw1\n', 'ansible.cfg': config }),
          expected,
        );
      });
  });

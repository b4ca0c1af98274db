/** Where the roles of services differ from a plain playbook, or meet components. `law.slow.ansible.test.ts` has the rest. */
import { expect } from 'chai';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ansibleVersions, exampleVersions, projectRoot } from '../../support/ansible.js';
import { rejectedFile, rivalHandlers, sharedHandler } from '../../support/services/role-fleets.js';
import { deploy, event, runPlay, writeRoleProject } from '../../support/service-roles.js';
import { edit } from '../../support/services/services.js';

const secrets = readFileSync(join(projectRoot, 'test/fixtures/services/secrets.yaml'), 'utf8');
const encrypted = secrets.slice(secrets.indexOf('$ANSIBLE_VAULT')).replaceAll(' ', '');

const withTemplate = {
  services: {
    early: { order: 1, roles: ['early'], post_tasks: 'post.yml' },
    late: {
      order: 2,
      configs: {
        main: {
          path: '/PROJECT/late.conf',
          sensitive: true,
          template: {
            inline: "{{ word | default('unset') }} {{ fact | default('unset') }} s3cret",
          },
        },
      },
    },
  },
  hosts: { h1: ['early', 'late'] },
  files: {
    'roles/early/vars/other.yml': { word: 'loaded' },
    'roles/early/tasks/main.yml': [
      { include_vars: 'other.yml' },
      { set_fact: { fact: 'set' } },
      event('config', { tags: ['config', 'other'] }),
      event('install', { tags: 'install' }),
    ],
    'post.yml': [event('post'), event('post config', { tags: 'config' })],
  },
};

for (const ansible of await exampleVersions())
  describe(`the roles of services, with ${ansible.label}`, function () {
    it('run a handler that the host has through a dependency, whoever loaded it last', async () => {
      const { code, byHost } = await runPlay(ansible, writeRoleProject(sharedHandler), [deploy]);
      expect([code, byHost]).to.deep.equal([0, { h1: ['site', 'reload'], h3: ['site'] }]);
    });

    it('are refused if a notification would reach a role that the host lacks', async () => {
      const cwd = writeRoleProject(rivalHandlers({ h1: ['first', 'last'], h2: ['second'] }));
      const { code, output, events } = await runPlay(ansible, cwd, [deploy]);
      expect(output).to.include(
        'last: the roles `one` and `two` both have a handler named `restart`, and on h1,',
      );
      expect([code, events]).to.deep.equal([2, []]);
    });

    it('are refused before any change if they include a role that Ansible cannot find', async () => {
      const cwd = writeRoleProject({
        ...withTemplate,
        files: {
          ...withTemplate.files,
          'post.yml': [{ block: [{ include_tasks: 'inner.yml' }] }],
          'inner.yml': [{ 'ansible.builtin.include_role': { name: 'early' } }],
        },
      });
      const { code, output, events } = await runPlay(ansible, cwd, [deploy]);
      expect(output).to.match(/inner.yml includes the role `early`, .* `roles_path`/);
      expect([code, events]).to.deep.equal([2, []]);
    });

    it('run their tagged tasks with --tags, and no components', async () => {
      const cwd = writeRoleProject(withTemplate);
      const args = [deploy, '--tags', 'config,install', '--skip-tags', 'install,always'];
      const { code, byHost } = await runPlay(ansible, cwd, args);
      expect([code, byHost]).to.deep.equal([0, { h1: ['config', 'post config'] }]);
      expect(existsSync(join(cwd, 'late.conf'))).to.equal(false);
    });

    it('do not change the templates of later services, which no output shows', async () => {
      const cwd = writeRoleProject(withTemplate);
      const { code, output } = await runPlay(ansible, cwd, [deploy, '-vvv', '--diff']);
      expect(code, output).to.equal(0);
      expect(readFileSync(join(cwd, 'late.conf'), 'utf8')).to.equal('unset unset s3cret');
      expect(output).to.not.include('s3cret');
    });
  });

for (const ansible of await ansibleVersions())
  describe(`the roles of services, also on old cores, with ${ansible.label}`, function () {
    it('run their handlers after a failed check, and no later batch starts', async () => {
      const args = [deploy, '-e', 'services_serial=2', '--force-handlers'];
      const { code, byHost } = await runPlay(ansible, writeRoleProject(rejectedFile), args);
      expect([code, byHost.h1, byHost.h3]).to.deep.equal([2, ['role', 'restart'], undefined]);
      expect(byHost.h2?.slice(0, 3)).to.deep.equal(['role', 'restart', 'post']);
    });

    it('get their `vars`, of which only the templates of the inventory are evaluated', async () => {
      const vars = {
        own: '{{ port }} {{ folder }}',
        foreign: 'a ${other.text}',
        nested: [{ own: '{{ port }}!', foreign: '${other.list}' }],
        record: '{{ remark }}',
        types: [1, true, null, '010', 'yes', 'é😀'],
        token: 'ENCRYPTED',
      };
      const cwd = writeRoleProject({
        services: { app: { order: 1, roles: [{ role: 'app', vars }, 'other'] } },
        hosts: {},
        inventory: {
          upstreams: { other: { source: 'other' } },
          tags: { app: { services: { app: {} }, vars: { port: 80 } } },
          host_sources: {
            list: { type: 'csv', file: 'hosts.csv', fields: { name: 'string', remark: 'string' } },
          },
          hosts: [
            {
              each: 'list',
              name: '${list.name}',
              tags: ['app'],
              vars: { remark: '${list.remark}' },
            },
          ],
        },
        files: {
          'hosts.csv': 'name,remark\nh1,{{ 2 * 3 }}\n',
          'other/inventory.yaml':
            'hosts: []\nexports: {text: {value: "{{ 6 * 7 }}"}, list: {value: ["{{ 7 * 8 }}"]}}',
          password: 'open-sesame\n',
          'roles/app/defaults/main.yml': { folder: '/srv', own: 'default' },
          'roles/app/meta/argument_specs.yml': {
            argument_specs: { main: { options: { own: {} } } },
          },
          'roles/app/tasks/main.yml': [
            event('{{ role_name }} {{ own }}, {{ foreign }}, {{ record }}, {{ token | length }}'),
            event('is {{ nested }} {{ types }}'),
          ],
          'roles/other/tasks/main.yml': [event("{{ own | default('private') }}")],
        },
      });
      edit(join(cwd, 'inventory.yaml'), '"ENCRYPTED"', `!vault ${JSON.stringify(encrypted)}`);
      const result = await runPlay(ansible, cwd, [
        deploy,
        '--vault-password-file=password',
        '-vvv',
      ]);
      expect(result.byHost.h1, result.output).to.deep.equal([
        'app 80 /srv, a {{ 6 * 7 }}, {{ 2 * 3 }}, 12',
        "is [{'own': '80!', 'foreign': ['{{ 7 * 8 }}']}] [1, True, None, '010', 'yes', 'é😀']",
        'private',
      ]);
      expect(result.output).to.not.include('s3cret');
    });
  });

/** The rarer cases of roles in services, and of the flags of `deploy`, on local hosts. */
import { expect } from 'chai';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ansibleVersions, isAtLeast } from '../../support/ansible.js';
import { rejectedFile, rivalHandlers, sharedHandler } from '../../support/services/role-fleets.js';
import {
  deploy,
  event,
  notifying,
  ownPlay,
  runPlay,
  writeRoleProject,
  type RoleProject,
} from '../../support/service-roles.js';
import { write } from '../../support/services/services.js';

const free = { ANSIBLE_STRATEGY: 'free' };

const oneRole = (tasks: readonly object[], files: object = {}): RoleProject => ({
  services: { app: { order: 1, roles: ['app'] } },
  hosts: { h1: ['app'] },
  files: { 'roles/app/tasks/main.yml': tasks, ...files },
});

const withFacts: RoleProject = {
  services: {
    app: {
      order: 1,
      configs: {
        main: {
          path: '/PROJECT/app.conf',
          template: {
            inline:
              "{{ ansible_facts.system | default('-') }} {{ ansible_local.site | default('-') }} {{ ansible_facts.mounts is defined }}",
          },
        },
      },
    },
    more: { order: 2, pre_tasks: 'more.yml' },
  },
  hosts: { h1: ['app', 'more'] },
  files: { 'more.yml': [event('more')], 'facts/site.fact': '12' },
};

for (const ansible of await ansibleVersions())
  describe(`the roles of services, with ${ansible.label}`, function () {
    const run = (project: RoleProject, args: readonly string[] = [deploy], env = {}) =>
      runPlay(ansible, writeRoleProject(project), args, env);

    for (const [title, args, env] of [
      ['in a play of its own', [ownPlay], {}],
      ['under the strategy `free`', [deploy], free],
    ] as const)
      it(`run the handler of a shared dependency ${title}`, async () => {
        const hosts = { h1: ['proxy', 'site'], h2: ['cache'] };
        const { code, byHost } = await run({ ...sharedHandler, hosts }, args, env);
        expect([code, byHost]).to.deep.equal([0, { h1: ['site', 'reload'] }]);
      });

    it('accept duplicates if the last is of a role that the host has', async () => {
      const project = rivalHandlers({ h1: ['first', 'last'], h2: ['second', 'third'] });
      const { code, byHost } = await run(project);
      expect([code, byHost]).to.deep.equal([0, { h1: ['last', 'restart one'] }]);
    });

    const twoHosts = { h1: ['first', 'last'], h2: ['second'] };
    const lacked = 'would reach the one that this host lacks';
    const withVars = (port: number) => [{ role: 'one', vars: { port } }];
    for (const [title, project, args, env, message] of [
      [
        'a batch may lack the service that loads the right handler last',
        rivalHandlers({ ...twoHosts, h3: ['third'] }),
        ['-e', 'services_serial=2'],
        {},
        lacked,
      ],
      ['a listener hides that of the host', rivalHandlers(twoHosts, 'all'), [], {}, lacked],
      [
        'the last handler has the `vars` of another host',
        {
          ...rivalHandlers(twoHosts),
          services: {
            first: { order: 1, roles: withVars(1) },
            second: { order: 2, roles: withVars(2) },
            last: { order: 3, pre_tasks: 'notify.yml' },
          },
        },
        [],
        {},
        'the role `one` has the handler `restart` with different `vars`',
      ],
      [
        'the strategy mixes handlers',
        rivalHandlers({ h1: ['first'], h2: ['second'] }),
        [],
        free,
        'the strategy `free` mixes them',
      ],
      [
        'a role imports a missing one',
        oneRole([event('app'), { import_role: { name: 'none' } }]),
        [],
        {},
        '`roles_path`',
      ],
      [
        'a value of `vars` is not known yet',
        {
          ...oneRole([event('app')], {
            'other/inventory.yaml': 'hosts: []\nexports: {later: {type: string}}',
          }),
          services: {
            app: { order: 1, roles: [{ role: 'app', vars: { a: ['${other.later}'] } }] },
          },
          inventory: { upstreams: { other: { source: 'other' } } },
        },
        ['--tags', 'config'],
        {},
        'app, role_vars.app.a: `other.later` is not known yet',
      ],
    ] as const)
      it(`are refused if ${title}`, async () => {
        const { code, output, events } = await run(project, [deploy, ...args], env);
        expect(output).to.include(message);
        expect([code, events]).to.deep.equal([2, []]);
      });

    it('warn of a missing role that only a condition leads to', async () => {
      const tasks = [{ include_role: { name: 'none' }, when: false }, event('app')];
      const { code, output, byHost } = await run(oneRole(tasks));
      expect(output.replace(/\s+/g, ' ')).to.include('includes the role `none`');
      expect([code, byHost]).to.deep.equal([0, { h1: ['app'] }]);
    });

    it('include a role from `roles_path`, and run its handlers', async () => {
      const project = oneRole([{ include_role: 'name=inner tasks_from=other' }], {
        'ansible.cfg': '[defaults]\nroles_path = roles\n',
        'roles/inner/tasks/other.yml': [notifying('inner', 'restart')],
        'roles/inner/handlers/main.yml': [event('restart', { name: 'restart' })],
      });
      expect((await run(project)).byHost).to.deep.equal({ h1: ['inner', 'restart'] });
    });

    it('run with equal `vars` in each service, and with no listener of another host', async () => {
      const roles = (word: string) => [{ role: 'app', vars: { word } }];
      const { byHost } = await run({
        services: {
          first: { order: 1, roles: roles('a') },
          second: { order: 2, roles: [...roles('a'), ...roles('b')] },
          third: { order: 3, roles: roles('c') },
        },
        hosts: { h1: ['first', 'second'], h2: ['third'] },
        files: {
          'roles/app/tasks/main.yml': [notifying('role {{ word }}', 'topic')],
          'roles/app/handlers/main.yml': [event('listener {{ word }}', { listen: 'topic' })],
        },
      });
      expect(byHost.h1?.filter((text) => text.startsWith('role'))).to.deep.equal([
        'role a',
        'role a',
        'role b',
      ]);
      expect(byHost.h2).to.deep.equal(['role c', 'listener c']);
    });

    const failed = { h1: ['role', 'restart'], h2: ['role', 'restart', 'post'] };
    for (const [title, args, play, expected] of [
      ['in batches', [deploy, '-e', 'services_serial=2'], {}, failed],
      ['with `any_errors_fatal`', [ownPlay, '-l', 'h1,h2'], { any_errors_fatal: true }, failed],
      ['without batches', [deploy], {}, { ...failed, h2: [...failed.h2, 'later'], h3: failed.h2 }],
    ] as const)
      it(`run their handlers after a failed check, ${title}`, async () => {
        const { code, byHost } = await run({ ...rejectedFile, play }, args);
        expect([code, byHost]).to.deep.equal([2, expected]);
      });

    it('start no batch after a failed role, even with --force-handlers', async () => {
      const tasks = [event('app', { failed_when: "inventory_hostname == 'h1'" })];
      const hosts = { h1: ['app'], h2: ['app'], h3: ['app'] };
      const args = [deploy, '-e', 'services_serial=2', '--force-handlers'];
      const { code, byHost } = await run({ ...oneRole(tasks), hosts }, args);
      expect([code, byHost.h3]).to.deep.equal([2, undefined]);
    });

    it('go on to the next batch with --force-handlers after `end_host`', async () => {
      const tasks = [{ meta: 'end_host', when: "inventory_hostname == 'h1'" }, event('app')];
      const hosts = { h1: ['app'], h2: ['app'], h3: ['app'] };
      const args = [deploy, '-e', 'services_serial=2', '--force-handlers'];
      const { code, byHost } = await run({ ...oneRole(tasks), hosts }, args);
      expect([code, byHost]).to.deep.equal([0, { h2: ['app'], h3: ['app'] }]);
    });

    for (const [args, facts] of [
      [['--skip-tags', 'always'], '- - False'],
      [['--skip-tags', 'tagged'], '- - False'],
      [['--start-at-task', 'Check the names in services_only'], 'Linux - True'],
      [['--start-at-task', 'Gather facts'], 'Linux - True'],
      [['--start-at-task', 'Render the templates and check the host'], 'Linux - True'],
    ] as const)
      it(`are deployed with ${args.join(' ')}`, async () => {
        const cwd = writeRoleProject(withFacts);
        const env = { ANSIBLE_GATHERING: 'implicit' };
        const { code, output, byHost } = await runPlay(ansible, cwd, [deploy, ...args], env);
        expect([code, byHost], output).to.deep.equal([0, { h1: ['more'] }]);
        expect(readFileSync(join(cwd, 'app.conf'), 'utf8')).to.equal(facts);
      });

    if (!isAtLeast(ansible, 2, 18))
      it('get the facts that `fact_path` and `gather_subset` select', async () => {
        const cwd = writeRoleProject(withFacts);
        const settings = `fact_path = ${cwd}/facts\ngather_subset = !all`;
        write(join(cwd, 'ansible.cfg'), `[defaults]\n${settings}\n`);
        await runPlay(ansible, cwd, [deploy], { ANSIBLE_GATHERING: 'implicit' });
        expect(readFileSync(join(cwd, 'app.conf'), 'utf8')).to.equal('Linux 12 False');
      });
  });

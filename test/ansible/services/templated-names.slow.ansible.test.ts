/** Handlers of services whose roles or notifications are named by templates. */
import { expect } from 'chai';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { ansibleVersions, exampleVersions } from '../../support/ansible.js';
import { useRoleConfirmations } from '../../support/confirmed-roles.js';
import { rivalHandlers } from '../../support/services/role-fleets.js';
import {
  deploy,
  event,
  notifying,
  runPlay,
  type RoleProject,
} from '../../support/service-roles.js';

const rolesPath = { 'ansible.cfg': '[defaults]\nroles_path = roles\n' };
const looped = (...loop: string[]) => [{ include_role: { name: '{{ item }}' }, loop }];
/** Only the run can tell this name. */
const computed = (name: string) => [
  { set_fact: { chosen: name } },
  { include_role: { name: '{{ chosen }}' } },
];
const handler = (role: string, name = role) => ({
  [`roles/${role}/handlers/main.yml`]: [event(name, { name })],
});

/** `h1` has the role `one`, and `h2` then loads `two`, whose handler has the same name. */
function withRivals(files: object, services: object = {}): RoleProject {
  const project = rivalHandlers({ h1: ['first', 'last'], h2: ['second'] });
  return {
    ...project,
    services: { ...project.services, ...services },
    files: { ...project.files, ...rolesPath, ...files },
  };
}

const including = (tasks: (role: string) => object[]): RoleProject =>
  withRivals(
    { 'first.yml': tasks('one'), 'second.yml': tasks('two') },
    { first: { order: 1, pre_tasks: 'first.yml' }, second: { order: 2, pre_tasks: 'second.yml' } },
  );

const withParameter = (target: string): RoleProject =>
  withRivals(
    {
      'roles/site/defaults/main.yml': { target: 'restart' },
      'roles/site/tasks/main.yml': [
        notifying('site', '{{ target | lower }}'),
        { include_tasks: 'skipped.yml', when: false },
      ],
      'roles/site/tasks/skipped.yml': [
        notifying('page', "ren{{ lookup('pipe', 'touch ' ~ inventory_dir ~ '/ran') }}"),
      ],
      ...handler('site', 'renew'),
    },
    { last: { order: 4, roles: [{ role: 'site', vars: { target } }] } },
  );

const confirm = useRoleConfirmations('service-names', import.meta.url);

for (const ansible of await ansibleVersions())
  describe(`templated names in services, with ${ansible.label}`, function () {
    it('run the handlers that the host has, whoever loaded them last, and no others', async () => {
      const project = {
        services: {
          gateway: { order: 1, roles: ['gateway'], post_tasks: 'post.yml' },
          mirror: { order: 2, roles: ['mirror'] },
          pages: { order: 3, pre_tasks: 'pages.yml', post_tasks: 'after.yml' },
        },
        hosts: { h1: ['gateway', 'pages'], h2: ['mirror'] },
        files: {
          ...rolesPath,
          ...handler('a'),
          ...handler('b'),
          'roles/c/handlers/main.yml': [
            event('c', { name: 'c' }),
            { name: 'end', listen: 'c', meta: 'end_host' },
          ],
          'after.yml': [event('after `end_host`')],
          ...handler('foreign'),
          'roles/gateway/tasks/main.yml': [
            ...looped('a'),
            ...computed('b'),
            { ...looped('foreign')[0], when: false },
          ],
          'post.yml': computed('c'),
          'roles/mirror/tasks/main.yml': [
            ...looped('a'),
            ...['b', 'c', 'foreign'].flatMap(computed),
          ],
          'pages.yml': [notifying('pages', ['a', 'b', 'c', 'foreign'])],
        },
      };
      await confirm(ansible, project, async (cwd) => {
        const { code, output, byHost } = await runPlay(ansible, cwd, [deploy]);
        expect([code, Object.keys(byHost)], output).to.deep.equal([0, ['h1']]);
        expect(byHost.h1).to.have.members(['pages', 'a', 'b', 'c']);
      });
    });

    it('are no reason to refuse rival handlers that they do not reach, and run no lookup', async () => {
      await confirm(ansible, withParameter("{{ 'RENEW' }}"), async (cwd) => {
        const { code, output, byHost } = await runPlay(ansible, cwd, [deploy]);
        expect([code, byHost], output).to.deep.equal([0, { h1: ['site', 'renew'] }]);
        expect(existsSync(join(cwd, 'ran'))).to.equal(false);
      });
    });

    it('fail the host if only the run shows that its handler is hidden', async () => {
      await confirm(ansible, including(computed), async (cwd) => {
        const { code, output } = await runPlay(ansible, cwd, [deploy]);
        expect(output, output).to.include('the handler `restart` of the role `one` cannot run');
        expect(output).to.not.include('event h1 restart');
        expect(code).to.equal(2);
      });
    });
  });

for (const ansible of await exampleVersions())
  describe(`a hidden handler is refused before any change, with ${ansible.label}`, function () {
    const templatedHandler = (role: string) => ({
      [`roles/${role}/defaults/main.yml`]: { [`${role}_verb`]: 'restart' },
      [`roles/${role}/handlers/main.yml`]: [event(role, { name: `{{ ${role}_verb }}` })],
    });

    for (const [title, project, message] of [
      ['a loop includes the roles', including(looped), '`notify: restart` would'],
      ['a parameter names it', withParameter('RESTART'), '`notify: restart` would'],
      [
        'the names of the handlers are templates',
        withRivals({ ...templatedHandler('one'), ...templatedHandler('two') }),
        '`notify: restart` would',
      ],
      [
        'a notification that cannot be evaluated may name it',
        withRivals({ 'notify.yml': [{ set_fact: { a: 'start' } }, notifying('', 're{{ a }}')] }),
        '`notify: re{{ a }}` may',
      ],
    ] as const)
      it(`if ${title}`, async () => {
        await confirm(ansible, project, async (cwd) => {
          const { code, output, events } = await runPlay(ansible, cwd, [deploy]);
          expect(output).to.include(`on h1, ${message} reach the one that this host lacks`);
          expect([code, events]).to.deep.equal([2, []]);
        });
      });
  });

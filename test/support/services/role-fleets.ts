/** Fleets that several tests of the roles of services share. */
import { event, notifying, type RoleProject } from '../service-roles.js';

/** `site` notifies a handler that `h1` has through `proxy`, but that `cache` loads last. */
export const sharedHandler: RoleProject = {
  services: {
    proxy: { order: 1, roles: ['proxy'] },
    cache: { order: 2, roles: ['cache'] },
    site: { order: 3, roles: ['site'] },
  },
  hosts: { h1: ['proxy', 'site'], h2: ['cache'], h3: ['site'] },
  files: {
    'roles/nginx/handlers/main.yml': [event('reload', { name: 'reload' })],
    'roles/proxy/meta/main.yml': { dependencies: ['nginx'] },
    'roles/cache/meta/main.yml': { dependencies: ['nginx'] },
    'roles/site/tasks/main.yml': [notifying('site', 'reload')],
  },
};

/** The roles `one` and `two` each have a handler `restart`, which the service `last` notifies. */
export function rivalHandlers(hosts: RoleProject['hosts'], notified = 'restart'): RoleProject {
  const handlers = (role: string) => [event(`restart ${role}`, { name: 'restart', listen: 'all' })];
  return {
    services: {
      first: { order: 1, roles: ['one'] },
      second: { order: 2, roles: ['two'] },
      third: { order: 3, roles: ['one'] },
      last: { order: 4, pre_tasks: 'notify.yml' },
    },
    hosts,
    files: {
      'roles/one/handlers/main.yml': handlers('one'),
      'roles/two/handlers/main.yml': handlers('two'),
      'notify.yml': [notifying('last', notified)],
    },
  };
}

/** The file of `web` fails its check on `h1`. */
export const rejectedFile: RoleProject = {
  services: {
    web: {
      order: 1,
      roles: ['web'],
      post_tasks: 'post.yml',
      configs: {
        main: {
          path: '/PROJECT/web.conf',
          template: { inline: '{{ inventory_hostname }}' },
          validate: 'grep -v h1 %s',
        },
      },
    },
    later: { order: 2, pre_tasks: 'later.yml' },
  },
  hosts: { h1: ['web', 'later'], h2: ['web', 'later'], h3: ['web'] },
  files: {
    'roles/web/tasks/main.yml': [notifying('role', 'restart')],
    'roles/web/handlers/main.yml': [event('restart', { name: 'restart' })],
    'post.yml': [event('post')],
    'later.yml': [event('later')],
  },
};

/** Projects whose services run roles on local hosts. Their tasks only print events, or write below the project. */
import { join } from 'node:path';
import type { Ansible, RunResult } from './ansible.js';
import { installCollection, write, writeProject } from './services/services.js';

export const deploy = 'inventory_script.core.deploy';
export const ownPlay = 'own.yml';

export interface RoleProject {
  /** `/PROJECT/` stands for the folder of the project. */
  readonly services: Readonly<Record<string, object>>;
  /** The services of each host. A name with `-` in front is absent. */
  readonly hosts: Readonly<Record<string, readonly string[]>>;
  /** Text is written as it is, anything else as JSON. */
  readonly files?: Readonly<Record<string, unknown>>;
  readonly inventory?: object;
  /** Keywords for the play in `own.yml`. */
  readonly play?: object;
}

/** A task that prints an event. */
export function event(text: string, keywords: object = {}): object {
  return { debug: { msg: `event {{ inventory_hostname }} ${text}` }, ...keywords };
}

export function notifying(text: string, notify: string | readonly string[]): object {
  return event(text, { changed_when: true, notify });
}

export function writeRoleProject({ services, hosts, files, inventory, play }: RoleProject): string {
  const assign = (name: string): readonly [string, object] =>
    name.startsWith('-') ? [name.slice(1), { state: 'absent' }] : [name, {}];
  const tags = Object.entries(hosts).map(
    ([host, names]) => [`of_${host}`, { services: Object.fromEntries(names.map(assign)) }] as const,
  );
  const text = JSON.stringify({
    plugin: 'inventory-script',
    vars: {
      ansible_become: false,
      services_package_manager: 'none',
      services_service_manager: 'none',
    },
    tags: Object.fromEntries(tags),
    services,
    host_defaults: { transport: { type: 'local' } },
    hosts: Object.keys(hosts).map((name) => ({ name, tags: [`of_${name}`] })),
    ...inventory,
  });
  const all = {
    [ownPlay]: [{ hosts: 'all', roles: ['inventory_script.core.services'], ...play }],
    ...files,
  };
  const cwd = writeProject(
    '',
    Object.fromEntries(
      Object.entries(all).map(([name, data]) => [
        name,
        typeof data === 'string' ? data : JSON.stringify(data),
      ]),
    ),
  );
  const header = '#!/usr/bin/env inventory-script\n';
  write(join(cwd, 'inventory.yaml'), header + text.replaceAll('/PROJECT/', `${cwd}/`));
  return cwd;
}

export interface PlayResult {
  readonly code: RunResult['code'];
  readonly output: string;
  /** In the order in which they were printed. */
  readonly events: readonly { readonly host: string; readonly text: string }[];
  /** Omits the hosts without events. */
  readonly byHost: Readonly<Record<string, readonly string[]>>;
}

export async function runPlay(
  ansible: Ansible,
  cwd: string,
  args: readonly string[],
  env: Readonly<Record<string, string>> = {},
): Promise<PlayResult> {
  const { code, stdout, stderr } = await ansible.run(
    'ansible-playbook',
    ['-i', 'inventory.yaml', ...args],
    {
      cwd,
      env: { ANSIBLE_COLLECTIONS_PATH: installCollection(), ANSIBLE_GATHERING: 'explicit', ...env },
    },
  );
  const events = Array.from(
    stdout.matchAll(/^ +"msg": "event (\w+) (.*)"$/gm),
    ([, host = '', text = '']) => ({ host, text }),
  );
  const byHost: Record<string, string[]> = {};
  for (const { host, text } of events) (byHost[host] ??= []).push(text);
  return { code, output: stdout + stderr, events, byHost };
}

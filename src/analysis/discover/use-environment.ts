/**
 * If a command is given no inventory, a search may find the environment that the user must mean. This changes the
 * request of the command as if the user had named it, and prints a notice such as "using `staging/hosts`, the only
 * inventory here".
 */
import { dirname } from 'node:path';
import { hasInventorySetting } from '../../ansible/environments/configured-sources.js';
import { describeEnvironment, type Environment } from '../../ansible/environments/environment.js';
import { notifyOfOtherInventory } from '../../ansible/environments/find-environment.js';
import type { FoundProject } from '../../ansible/environments/find-project.js';
import { notify } from '../../base/platform/notices.js';
import type { System } from '../../base/platform/system.js';
import { displayName, runFolder } from '../../base/source/display-name.js';
import { counted } from '../../base/text/counted.js';
import { startWithConfig } from '../../formats/ansible-config/read-config.js';

/** The parts of a request that name the inventory. `files` are the values of `-i`. */
interface Naming {
  readonly system: System;
  readonly files: readonly string[];
  readonly file: string | undefined;
}

/**
 * Returns the request with the environment that the search has singled out (`meant`), and prints the notice. Undefined
 * if the search has singled out none, or if it cannot be used.
 */
export function useMeant<Request extends Naming>(
  request: Request,
  { system, meant }: FoundProject,
): Request | undefined {
  if (meant === undefined) return undefined;
  // `system.project` is set if the search has looked upward, and found the project above the working directory.
  if (system.project === undefined)
    return useEnvironment(request, meant, ', the only inventory here');
  const reason = ` of the project in \`${displayName(system, system.project)}\``;
  const changedRequest = useEnvironment({ ...request, system }, meant, reason);
  const [source = ''] = meant.sources;
  // No setting names this inventory, so warn if Ansible's settings would lead to another one.
  if (meant.origin === 'found' && dirname(source) === system.project)
    notifyOfOtherInventory(system, source);
  return changedRequest;
}

/**
 * Makes the request use an environment, with its `ansible.cfg`. `reason` ends the notice. Returns undefined if Ansible
 * would not use the settings of the environment.
 */
export function useEnvironment<Request extends Naming>(
  request: Request,
  { sources, origin, config }: Environment,
  reason: string,
): Request | undefined {
  const { system } = request;
  const isConfigHere = config === undefined || dirname(config) === runFolder(system);
  // The environment needs the `ansible.cfg` of another folder, but `ANSIBLE_CONFIG` would win over that file.
  if (!isConfigHere && system.env.ANSIBLE_CONFIG !== undefined) return undefined;
  const systemWithConfig = isConfigHere ? system : startWithConfig(system, config);
  // An environment that an `ansible.cfg` names is of no use if that file does not take effect, because other settings
  // are in use or Ansible distrusts its folder.
  if (origin === 'configured' && !hasInventorySetting(systemWithConfig)) return undefined;
  const name = describeEnvironment(system, { sources: sources.slice(0, 1) });
  const more = sources.length > 1 ? ` with ${counted(sources.length - 1, 'more source')}` : '';
  notify(system, `using \`${name}\`${more}${reason}`);
  // The settings name a configured environment themselves, so it needs no `-i`.
  const files = origin === 'configured' ? [] : sources.map((path) => displayName(system, path));
  return { ...request, system: systemWithConfig, files, file: files[0] };
}

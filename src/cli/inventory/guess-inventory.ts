/** Names an inventory for a command that only reads, after the usual places had none. */
import { dirname } from 'node:path';
import { describeEnvironment, type Environment } from '../../ansible/environments/environment.js';
import { notify } from '../../base/platform/notices.js';
import type { System } from '../../base/platform/system.js';
import { displayName, runFolder } from '../../base/source/display-name.js';
import { counted } from '../../base/text/counted.js';
import { readAnsibleConfig, startWithConfig } from '../../formats/ansible-config/read-config.js';
import { settings } from '../../formats/ansible-config/settings.js';
import {
  findOnlyEnvironment,
  listEnvironmentsBelow,
} from '../../tools/discover/environments-below.js';
import { notifyOfOtherInventory } from '../../tools/discover/find-environment.js';
import { findProjectAbove } from '../../tools/discover/project-above.js';

/** `below` takes the only inventory below the working directory. If there is none, `around` also looks upward. */
export type Guess = 'below' | 'around';

interface Naming {
  readonly system: System;
  readonly files: readonly string[];
  readonly file: string | undefined;
}

/** Returns the request as if the user had named the inventory, and says which it is. Undefined if that is not certain. */
export function guessInventory<Request extends Naming>(
  request: Request,
  guess: Guess,
): Request | undefined {
  const { system } = request;
  if (hasInventorySetting(system)) return undefined;
  const only = findOnlyEnvironment(system, system.cwd);
  if (only !== undefined) return use(request, only, ', the only inventory here');
  if (guess === 'below' || listEnvironmentsBelow(system, system.cwd).length > 0) return undefined;
  return useProjectAbove(request);
}

function useProjectAbove<Request extends Naming>(request: Request): Request | undefined {
  const { system, environment } = findProjectAbove(request.system) ?? {};
  if (system === undefined || environment === undefined) return undefined;
  const reason = ` of the project in \`${displayName(system, system.project)}\``;
  const named = use({ ...request, system }, environment, reason);
  if (environment.origin === 'found' && dirname(environment.sources[0] ?? '') === system.project)
    notifyOfOtherInventory(system, environment.sources[0] ?? '');
  return named;
}

function use<Request extends Naming>(
  request: Request,
  { sources, origin, config }: Environment,
  reason: string,
): Request | undefined {
  const { system } = request;
  const isOwn = config === undefined || dirname(config) === runFolder(system);
  if (!isOwn && system.env.ANSIBLE_CONFIG !== undefined) return undefined;
  const own = isOwn ? system : startWithConfig(system, config);
  // Other settings may be in use, or Ansible may distrust the folder of these.
  if (origin === 'configured' && !hasInventorySetting(own)) return undefined;
  const name = describeEnvironment(system, { sources: sources.slice(0, 1) });
  const more = sources.length > 1 ? ` with ${counted(sources.length - 1, 'more source')}` : '';
  notify(system, `using \`${name}\`${more}${reason}`);
  const files = origin === 'configured' ? [] : sources.map((path) => displayName(system, path));
  return { ...request, system: own, files, file: files[0] };
}

export function hasInventorySetting(system: System): boolean {
  return readAnsibleConfig(system).get(settings.DEFAULT_HOST_LIST) !== undefined;
}

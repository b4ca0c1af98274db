/**
 * Finds the environments of a project that have a host.
 * Loads late: most runs name their inventory.
 */
import { openAnalysis, type OpenOptions } from '../../analysis/analysis.js';
import {
  findPlaybookFolder,
  hasInventorySetting,
} from '../../ansible/environments/configured-sources.js';
import { isMixed, type Environment } from '../../ansible/environments/environment.js';
import type { FoundProject } from '../../ansible/environments/find-project.js';
import { withDisabled } from '../../inventory/model/disabled-hosts.js';
import { validatePath } from '../../inventory/pipeline.js';

/** Empty if any environment cannot be read whole, or if the default one is missing, since that may have the host too. */
export async function listInventoriesWith(
  { system, environments, isComplete }: FoundProject,
  host: string,
  options: OpenOptions,
): Promise<readonly Environment[]> {
  if (
    !isComplete ||
    hasInventorySetting(system) ||
    environments.some(({ isOnlyDynamic }) => isOnlyDynamic)
  )
    return [];
  const analysis = openAnalysis(system);
  const listHosts = async (environment: Environment): Promise<readonly string[] | undefined> => {
    const [typed, other] = environment.typed;
    // This way reads no state.
    if (typed !== undefined && other === undefined && !isMixed(environment)) {
      const { valid, loaded } = validatePath(system, typed);
      return valid ? withDisabled(loaded.inventory).hosts.map(({ name }) => name) : undefined;
    }
    const playbookDir = options.playbookDir ?? findPlaybookFolder(analysis.files, environment);
    const { value } = await analysis.open(environment, {
      ...options,
      playbookDir,
      needsAllSources: true,
    });
    return value.isSound && value.unreadSources.length === 0 ? value.listHosts() : undefined;
  };
  const matches: Environment[] = [];
  for (const environment of environments) {
    const hosts = await listHosts(environment);
    if (hosts === undefined) return [];
    if (hosts.includes(host)) matches.push(environment);
  }
  return matches;
}

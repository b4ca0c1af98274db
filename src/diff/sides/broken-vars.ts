/**
 * Finds the files of `group_vars` and `host_vars` that a change breaks or mends. Ansible gives up on an ordinary inventory
 * with such a file, so the gate lets it read the side without them, and reports them like any file that does not load.
 */
import { findPlaybookFolder } from '../../ansible/environments/configured-sources.js';
import { readSettings } from '../../ansible/ordinary/ask-ansible.js';
import { listReadable } from '../../ansible/ordinary/copy-revision.js';
import { findLoadFault } from '../../analysis/playbooks/refusals/load-faults.js';
import { mapBoth, otherOf, type Both } from '../both.js';
import type { LoadOptions, SideOrigin } from './side.js';

/** The end of a path, which is the same in two copies of a project. */
const belowVarsFolder = /[/\\](?:group|host)_vars[/\\].*/s;

/** The paths of the files that are broken on one side alone. Empty unless both sides have the inventory. */
export function listBrokenOnOneSide(
  origins: Both<SideOrigin>,
  options: LoadOptions,
): Both<readonly string[]> {
  if (!origins.old.environment || !origins.new.environment) return { old: [], new: [] };
  const broken = mapBoth(origins, (origin) => listBroken(origin, options));
  const endOf = (path: string): string | undefined => belowVarsFolder.exec(path)?.[0];
  return mapBoth(broken, (paths, key) => {
    const onOtherSide = new Set(broken[otherOf(key)].map(endOf));
    return paths.filter((path) => !onOtherSide.has(endOf(path)));
  });
}

function listBroken(
  { analysis, environment }: SideOrigin,
  { open }: LoadOptions,
): readonly string[] {
  if (environment === undefined) return [];
  const files = analysis.files.withConfig(environment.config);
  const playbookDir = open.playbookDir ?? findPlaybookFolder(analysis.files, environment);
  const play = readSettings(files, { ...open, playbookDir, sources: environment.sources });
  return listReadable(files.system, { sources: [], runsSources: false, play }).filter(
    (path) => files.system.kindOf(path) === 'file' && findLoadFault(files, path, 'map'),
  );
}

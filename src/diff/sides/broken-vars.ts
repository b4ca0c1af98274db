/**
 * Finds the files in `group_vars` and `host_vars` that Ansible cannot load, such as those with invalid YAML. Ansible
 * gives up on an ordinary inventory with such a file. To compare the rest anyway, `diff` loads that side again with
 * these files emptied.
 */
import { findPlaybookFolder } from '../../ansible/environments/configured-sources.js';
import { readSettings } from '../../ansible/ordinary/ask-ansible.js';
import { listReadable } from '../../ansible/ordinary/copy-revision.js';
import { findLoadFault } from '../../analysis/playbooks/refusals/load-faults.js';
import { mapBoth, otherOf, type Both } from '../model/both.js';
import type { LoadOptions, SideOrigin } from './side.js';

/** Matches the end of a path, such as `/group_vars/web.yml`, which is the same in two copies of a project. */
const belowVarsFolder = /[/\\](?:group|host)_vars[/\\].*/s;

interface BrokenFile {
  readonly path: string;
  /** False if the change breaks or mends it. */
  readonly isOnBothSides: boolean;
}

/** Lists the broken files of each side. Both lists are empty unless both sides have the inventory. */
export function listBrokenFiles(
  origins: Both<SideOrigin>,
  options: LoadOptions,
): Both<readonly BrokenFile[]> {
  if (!origins.old.environment || !origins.new.environment) return { old: [], new: [] };
  const broken = mapBoth(origins, (origin) => listBroken(origin, options));
  const endOf = (path: string): string | undefined => belowVarsFolder.exec(path)?.[0];
  return mapBoth(broken, (paths, key) => {
    const onOtherSide = new Set(broken[otherOf(key)].map(endOf));
    return paths.map((path) => ({ path, isOnBothSides: onOtherSide.has(endOf(path)) }));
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

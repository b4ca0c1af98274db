/**
 * The warning for a change after which `ansible.cfg` does not lead Ansible to the inventory, so that its plays find no
 * host. An example is a change that deletes the line `inventory = hosts`, but keeps the file `hosts`. `lint` cannot
 * report that, because a project may well leave the inventory to `-i`.
 */
import { describeEnvironment } from '../../ansible/environments/environment.js';
import { isNamedBy } from '../../ansible/environments/inventory-setting.js';
import { readLeniently } from '../../ansible/environments/source-format.js';
import { displayName, runFolder } from '../../base/source/display-name.js';
import type { Span } from '../../base/source/source.js';
import {
  readSettingsFile,
  startWithConfig,
  type ConfigFile,
} from '../../formats/ansible-config/read-config.js';
import { settings } from '../../formats/ansible-config/settings.js';
import { mapBoth, type Both } from '../model/both.js';
import type { Comparison } from '../model/comparison.js';
import type { DescribedWarning } from '../model/gate-warning.js';
import { isKeptOutOfGit } from './private-sources.js';
import { systemOf, type SideOrigin } from './side.js';
import { readConfiguredLevels } from '../../lint/settings.js';
import type { SideOptions } from './choice.js';
import { movePath } from './move-path.js';

const code = 'lint/lost-inventory';

/** Adds the warning for `--fail-on warning`, unless the settings of the new side turn it off or into a hint. */
export function warnOfLostInventory(
  origins: Both<SideOrigin>,
  comparison: Comparison,
  { play }: Pick<SideOptions, 'play'>,
): Comparison {
  const warning = play.failOn === 'warning' ? findLostInventory(origins) : undefined;
  if (warning === undefined) return comparison;
  const system = systemOf(origins.new);
  const { path } = warning.span.source;
  const level = readConfiguredLevels(
    system.kindOf(path) ? startWithConfig(system, path) : system,
  ).levelOf(code);
  if (level === 'hint' || level === 'off') return comparison;
  return { ...comparison, warnings: [warning, ...(comparison.warnings ?? [])] };
}

/**
 * Returns the warning if an `ansible.cfg` names the inventory on the old side, and the change has broken that link.
 * There are three cases, which are numbered below.
 */
export function findLostInventory(origins: Both<SideOrigin>): DescribedWarning | undefined {
  const { old, new: current } = origins;
  if (old.environment?.origin !== 'configured') return undefined;
  const oldConfig = old.analysis.files.withConfig(old.environment.config).config();
  const oldSetting = oldConfig.get(settings.DEFAULT_HOST_LIST);
  // The setting must come from the file, and not from an environment variable.
  if (oldSetting === undefined || oldSetting.origin !== oldConfig.file?.path) return undefined;
  const system = systemOf(current);
  // Two copies of a project have different roots.
  const roots = mapBoth(origins, (origin) => runFolder(systemOf(origin)));
  const toNewSide = (path: string): string => movePath(path, roots.old, roots.new);
  const path = toNewSide(oldSetting.origin);
  if (!system.kindOf(path) && mayLackConfig(current, path)) return undefined;
  const newConfig = readSettingsFile(system, path);
  const newSources = newConfig.get(settings.DEFAULT_HOST_LIST)?.value ?? [];
  const exists = (source: string): boolean => system.kindOf(source) !== undefined;
  const oldSources = oldSetting.value
    .filter((source) => systemOf(old).kindOf(source))
    .map(toNewSide);
  // The sources that are still there, but that the setting has ceased to name.
  const dropped = oldSources.filter(
    (source) => exists(source) && !isNamedBy(system, newSources, source),
  );
  // The named sources that are missing. One that Git would not track may well exist where Ansible runs.
  const nonexistent = newSources.filter(
    (source) => !exists(source) && !isKeptOutOfGit(current, source),
  );
  const quote = (paths: readonly string[]): string =>
    `\`${describeEnvironment(system, { sources: paths })}\``;
  const file = `\`${displayName(system, path)}\``;
  const warn = (description: string): DescribedWarning => ({
    code,
    span: locateSetting(current, path, newConfig.file),
    description,
  });
  // 1. The setting or its file is removed.
  if (dropped.length > 0 && newSources.length === 0)
    return warn(
      `${file} ${newConfig.file ? 'no longer names' : 'is removed, and it named'} the inventory ${quote(dropped)}, which is still there. Without -i, Ansible finds none of its hosts.`,
    );
  // 2. The setting now names another source, which does not exist, as after a typo.
  const addedNonexistent = nonexistent.filter(
    (source) => !oldSetting.value.map(toNewSide).includes(source),
  );
  if (dropped.length > 0 && addedNonexistent.length > 0)
    return warn(
      `${file} names ${quote(addedNonexistent)}, which does not exist, in place of the inventory ${quote(dropped)}, which is still there.`,
    );
  // 3. The inventory is moved or removed, and the setting still names it.
  const namesOnlyMissing = nonexistent.length === newSources.length;
  if (namesOnlyMissing && nonexistent.some((source) => oldSources.includes(source)))
    return warn(
      `${file} still names the inventory ${quote(nonexistent)}, which is no longer there.`,
    );
  return undefined;
}

/** A missing `ansible.cfg` is no loss if Git would not track it, or if one at another path names the inventory. */
function mayLackConfig(side: SideOrigin, path: string): boolean {
  const config = side.environment?.origin === 'configured' ? side.environment.config : undefined;
  return isKeptOutOfGit(side, path) || (config !== undefined && config !== path);
}

/** The place of the key `inventory` in the `ansible.cfg` at `path`, or else the start of that file. */
function locateSetting({ analysis }: SideOrigin, path: string, file?: ConfigFile): Span {
  const { system } = analysis.files;
  const source = { path, name: displayName(system, path), text: readLeniently(system, path).text };
  return { source, ...(file?.locate('defaults', 'inventory') ?? { start: 0, end: 0 }) };
}

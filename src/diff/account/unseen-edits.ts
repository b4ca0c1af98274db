/**
 * Finds the edits that change a run, but no value and no call: a file that the settings name, and an executable bit.
 * Examples are the file of `ssh_args = -F ssh.cfg`, and `chmod -x` on a password script.
 */
import { openFileUses } from '../../analysis/file-users/file-users.js';
import type { Project } from '../../analysis/playbooks/model.js';
import { once } from '../../base/data/memo.js';
import { isWithin } from '../../base/source/relative-path.js';
import { hasShebang } from '../../base/text/shebang.js';
import { mapBoth, type Both } from '../model/both.js';
import type { UncomparedFile } from '../model/model.js';
import { differs, type ChangedFile } from '../plays/changed-files.js';
import type { SideOrigin } from '../sides/side.js';
import { listNamedBySettings } from './named-by-settings.js';
import type { Claims } from './unclaimed-files.js';
import type { FileReason } from '../model/reasons.js';
import { nameEdit } from './name-edit.js';
import type { Files } from '../../ansible/files/files.js';
import { itemAt } from '../../base/data/arrays.js';
import { lastOfEach } from '../../base/data/distinct.js';
import { unite } from '../model/lists.js';
import { readText } from '../model/read-text.js';

interface UnseenSearch {
  readonly files: Both<Files>;
  /** One for each inventory, and at least one. */
  readonly coverages: readonly { readonly origins: Both<SideOrigin>; readonly claims: Claims }[];
  /** The changed files that nothing is known to use. */
  readonly unclaimed: readonly ChangedFile[];
  readonly listProjects: () => readonly Project[];
  readonly hosts: readonly string[];
}

export function listUnseenEdits(search: UnseenSearch): readonly UncomparedFile[] {
  const { files, coverages, hosts } = search;
  const sides = itemAt(coverages, 0).origins;
  const isNamed = createSettingsTest(search);
  const isUsed = createUseTest(search);
  const describe = (file: ChangedFile, reason: FileReason): UncomparedFile => ({
    ...nameEdit(files, file),
    kind: 'settings',
    hosts,
    reason,
  });
  const named = search.unclaimed.filter((file) => isNamed(file) && differs(files, file));
  const paths = new Set(named.map((file) => file.new));
  const all = coverages.flatMap(({ claims }) => claims.all);
  // The files whose executable bit changes, unless they are listed already, or the bit has no effect.
  const ofModes = lastOfEach(all, (file) => file.new).flatMap((file) => {
    const bits = mapBoth(sides, ({ isExecutable }, key) => isExecutable(file[key]));
    if (bits.old === undefined || bits.new === undefined || bits.old === bits.new) return [];
    if (paths.has(file.new) || !(isNamed(file) || isUsed(file))) return [];
    return describe(file, { kind: 'new-mode', isExecutable: bits.new });
  });
  return [...named.map((file) => describe(file, { kind: 'named-by-settings' })), ...ofModes];
}

/** Returns a test for the files that `ansible.cfg` names on either side. A removed file is named only on the old one. */
function createSettingsTest({ coverages }: UnseenSearch): (file: ChangedFile) => boolean {
  const listOn = (key: keyof ChangedFile): ReadonlySet<string> => {
    const configured = unite(coverages, ({ origins }) =>
      origins[key].analysis.files.withConfig(origins[key].environment?.config),
    );
    return new Set(configured.flatMap((files) => [...listNamedBySettings(files)]));
  };
  const named = once(() => ({ old: listOn('old'), new: listOn('new') }));
  return (file) => named().old.has(file.old) || named().new.has(file.new);
}

/**
 * Returns a test for the files whose mode has an effect: a script among the sources, and a file that a task copies or
 * renders. The mode of a playbook or of a file of tasks or variables has none.
 */
function createUseTest({ coverages, listProjects }: UnseenSearch): (file: ChangedFile) => boolean {
  const uses = once(() => listProjects().map((project) => openFileUses(project, [])));
  return ({ new: path }) =>
    coverages.some(({ origins }) => {
      const { environment, analysis } = origins.new;
      const { files } = analysis;
      const isSource = environment?.sources.some((place) => isWithin(place, path));
      if (isSource && hasShebang(readText(files, path))) return true;
      return uses().some((findUse) => findUse(files.system.realPath(path))?.kind === 'content');
    });
}

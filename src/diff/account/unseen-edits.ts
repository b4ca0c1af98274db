/**
 * Finds two kinds of edits that can change a run although no variable and no task differs:
 *
 * - A file that `ansible.cfg` names is edited, such as `ssh.cfg` for `ssh_args = -F ssh.cfg`.
 * - The executable bit of a file changes, as with `chmod -x` on a password script.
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
import { readText } from '../../ansible/files/read-text.js';

interface UnseenSearch {
  readonly files: Both<Files>;
  /**
   * One for each inventory, and at least one. `origins` says where its sides are read from, and `claims.all` has all
   * files that may have changed.
   */
  readonly coverages: readonly { readonly origins: Both<SideOrigin>; readonly claims: Claims }[];
  /** The changed files that nothing is known to use. */
  readonly unclaimed: readonly ChangedFile[];
  readonly listProjects: () => readonly Project[];
  readonly hosts: readonly string[];
}

export function listUnseenEdits(search: UnseenSearch): readonly UncomparedFile[] {
  const { files, coverages, hosts } = search;
  const sides = itemAt(coverages, 0).origins;
  const isNamedBySettings = createSettingsTest(search);
  const doesModeMatter = createModeTest(search);
  const describe = (file: ChangedFile, reason: FileReason): UncomparedFile => ({
    ...nameEdit(files, file),
    kind: 'settings',
    hosts,
    reason,
  });
  const editedSettingsFiles = search.unclaimed.filter(
    (file) => isNamedBySettings(file) && differs(files, file),
  );
  const listedPaths = new Set(editedSettingsFiles.map((file) => file.new));
  const changedFiles = coverages.flatMap(({ claims }) => claims.all);
  // The files whose executable bit changes, unless they are listed already, or the bit has no effect.
  const modeChanges = lastOfEach(changedFiles, (file) => file.new).flatMap((file) => {
    const bits = mapBoth(sides, ({ isExecutable }, key) => isExecutable(file[key]));
    if (bits.old === undefined || bits.new === undefined || bits.old === bits.new) return [];
    if (listedPaths.has(file.new) || !(isNamedBySettings(file) || doesModeMatter(file))) return [];
    return describe(file, { kind: 'new-mode', isExecutable: bits.new });
  });
  return [
    ...editedSettingsFiles.map((file) => describe(file, { kind: 'named-by-settings' })),
    ...modeChanges,
  ];
}

/**
 * Returns a test for the files that `ansible.cfg` names on either side. A removed file is named only on the old side.
 */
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
 * Returns a test for the files whose mode has an effect: an inventory script, and a file that a task copies or renders.
 * The mode of a playbook or of a file of tasks or variables has none.
 */
function createModeTest({ coverages, listProjects }: UnseenSearch): (file: ChangedFile) => boolean {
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

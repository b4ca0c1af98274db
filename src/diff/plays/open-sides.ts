/**
 * Opens the project, with its playbooks and roles, around the loaded inventory of each side of `diff`. If the change
 * renames a playbook, such as `web.yml` to `site.yml`, the projects are opened a second time with that knowledge, so
 * that both paths count as one file.
 */
import type { System } from '../../base/platform/system.js';
import { runFolder } from '../../base/source/display-name.js';
import { isWithin } from '../../base/source/relative-path.js';
import { mapBoth, type Both } from '../model/both.js';
import type { LoadedSide, SideOrigin } from '../sides/side.js';
import { openPlaySides, type OpenSide, type PlaySide } from './play-side.js';
import { findRenamedPlaybooks } from './renamed-playbooks.js';
import { isOnBothSides } from '../inventory/pair-lists.js';

interface SidePaths {
  /** The playbooks that the user has named. */
  readonly playbooks: readonly string[];
  /** The paths that Git shows as changed. */
  readonly inGit: readonly string[];
}

/** Undefined if a side lacks the inventory. */
export function openLoadedSides(
  system: System,
  loaded: Both<LoadedSide>,
  origins: Both<SideOrigin>,
  { playbooks, inGit }: SidePaths,
): Both<PlaySide> | undefined {
  const opened = mapBoth(loaded, (side, key) => openSide(side, origins[key]));
  if (!isOnBothSides(opened)) return undefined;
  const sides = openPlaySides(system, opened, playbooks);
  const renamed = findRenamedPlaybooks(sides, inGit);
  return renamed.length === 0 ? sides : openPlaySides(system, sides, playbooks, renamed);
}

/** Collects what is needed to open the project of one side. Undefined if the side has no inventory. */
function openSide(
  { side, inventory, unreadSources: unread, replacedFiles = [] }: LoadedSide,
  { tree, isInstalled, repository, privateSources, analysis, environment }: SideOrigin,
): OpenSide | undefined {
  // `replacedFiles` were not read either: made-up hosts stand in for them.
  const unreadSources = [...unread.map(({ span }) => span.source.path), ...replacedFiles];
  // Sources that are kept out of Git (`privateSources`) may lie outside the repository. The project is then looked for
  // in `home`, the folder in which Ansible is run.
  const isOutside = privateSources && repository && !isWithin(repository.root, side.folder);
  const home = isOutside === true ? runFolder(analysis.files.system) : undefined;
  // The folder of a nested project that has no inventory of its own, and uses this one.
  const borrower = environment?.borrower;
  return (
    inventory && {
      side,
      inventory,
      files: inventory.files,
      tree,
      isInstalled,
      unreadSources,
      home,
      borrower,
    }
  );
}

/**
 * Opens the projects around two loaded inventories. If the change renames a playbook, they are opened a second time
 * with that knowledge, so that both of its paths count as one file.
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

function openSide(
  { side, inventory, unreadSources: unread, replacedFiles = [] }: LoadedSide,
  { tree, isInstalled, repository, privateSources, analysis, environment }: SideOrigin,
): OpenSide | undefined {
  const unreadSources = [...unread.map(({ span }) => span.source.path), ...replacedFiles];
  // Sources that are kept out of Git may lie outside the repository. The project is then where Ansible is run.
  const isOutside = privateSources && repository && !isWithin(repository.root, side.folder);
  const home = isOutside === true ? runFolder(analysis.files.system) : undefined;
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

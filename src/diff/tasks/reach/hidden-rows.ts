/**
 * Handles a changed file of variables that one side cannot read, such as `group_vars/all.yml` after it was encrypted.
 * The file *hides* the values that the other side sets in it, so every task that reads one would seem to change. Such
 * tasks are not evaluated. One entry of the review names the file and its hosts, and stands for them.
 *
 * A *row* is one task of a playbook with its old and new side. Its *causes* are the changed variables, groups and files
 * that reach it, as a bit mask that `origins.list` decodes.
 */
import { isPlay } from '../../../analysis/file-users/file-users.js';
import { memo, once, oncePerObject } from '../../../base/data/memo.js';
import { type Row, stepsOfRow } from './align-stops.js';
import type { Causes } from './causes.js';
import type { Edits } from './edits.js';

export interface HiddenFiles {
  /** Finds the name of a file that hides one of the variables among the causes. */
  readonly findFile: (causes: Causes) => string | undefined;
  /** Whether the entry of such a file stands for a row on a host, so that the row need not be evaluated. */
  readonly covers: (row: Row, host: string, causes: Causes) => boolean;
}

export const openHiddenFiles = oncePerObject(({ files, origins }: Edits): HiddenFiles => {
  // `hidden` has the names that a file hides. Its `users` are the plays that load it, or its group or host.
  const hidingFiles = files
    .filter(({ hidden = [] }) => hidden.length > 0)
    .map(({ name, hidden, users, listHosts }) => ({
      name,
      isOfInventory: !users.every(isPlay),
      variables: new Set(hidden),
      hosts: once(() => new Set(listHosts())),
    }));
  const byCauses = new Map<Causes, typeof hidingFiles>();
  const listFilesHiding = (causes: Causes): typeof hidingFiles =>
    memo(byCauses, causes, () =>
      hidingFiles.filter(({ variables }) =>
        origins.list(causes).some(({ kind, name }) => kind === 'variable' && variables.has(name)),
      ),
    );
  return {
    findFile: (causes) => listFilesHiding(causes)[0]?.name,
    covers: (row, host, causes) =>
      hidingFiles.length > 0 &&
      // Both sides must have the task, or its call may have moved. A role or file that was not read is no task.
      stepsOfRow(row) !== undefined &&
      // Any host may read the values of the inventory, but only the hosts of a play read those of that play.
      listFilesHiding(causes).some(
        ({ isOfInventory, hosts }) => isOfInventory || hosts().has(host),
      ),
  };
});

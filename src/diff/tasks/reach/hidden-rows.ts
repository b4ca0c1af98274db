/**
 * A file of variables that one side cannot read *hides* the values that the other side sets in it. One entry names that
 * file and its hosts, and stands for every difference that such a value may cause.
 */
import { isPlay } from '../../../analysis/file-users/file-users.js';
import { memo, once, oncePerObject } from '../../../base/data/memo.js';
import type { Row } from './align-stops.js';
import type { Causes } from './causes.js';
import type { Edits } from './edits.js';

export interface HiddenFiles {
  /** Finds the name of a file that hides one of the variables among the causes. */
  readonly findFile: (causes: Causes) => string | undefined;
  /**
   * Whether the entry of such a file stands for a row on a host, so that the row is not evaluated. Any host may read
   * the values of the inventory, but only some those of a play. A row that only one side has is evaluated, since its call may have moved,
   * and so is a role or file that was not read.
   */
  readonly covers: (row: Row, host: string, causes: Causes) => boolean;
}

export const openHiddenFiles = oncePerObject(({ files, origins }: Edits): HiddenFiles => {
  const hidingFiles = files
    .filter(({ hidden = [] }) => hidden.length > 0)
    .map(({ name, hidden, users, listHosts }) => ({
      name,
      isOfInventory: !users.every(isPlay),
      variables: new Set(hidden),
      hosts: once(() => new Set(listHosts())),
    }));
  const byCauses = new Map<Causes, typeof hidingFiles>();
  const listFiles = (causes: Causes): typeof hidingFiles =>
    memo(byCauses, causes, () =>
      hidingFiles.filter(({ variables }) =>
        origins.list(causes).some(({ kind, name }) => kind === 'variable' && variables.has(name)),
      ),
    );
  return {
    findFile: (causes) => listFiles(causes)[0]?.name,
    covers: (row, host, causes) =>
      hidingFiles.length > 0 &&
      row.old?.kind === 'step' &&
      row.new?.kind === 'step' &&
      listFiles(causes).some(({ isOfInventory, hosts }) => isOfInventory || hosts().has(host)),
  };
});

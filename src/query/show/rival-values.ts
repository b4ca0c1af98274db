/**
 * The commands merge no two typed inventories, but Ansible does, and the later one wins. This finds out whether that matters for a value.
 * Loads late: most environments have one typed inventory at most.
 */
import type { Files } from '../../ansible/files/files.js';
import { openTyped } from '../../ansible/layers/open-inventory.js';
import { viewAsPlay } from '../../ansible/layers/play-view.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { displayName } from '../../base/source/display-name.js';
import { nowhere } from '../../base/source/source.js';
import { fileWord } from '../../base/text/shell-word.js';
import { validatePath } from '../../inventory/pipeline.js';
import { variableName } from '../../inventory/model/safe-name.js';
import { valuesByAnsibleName } from '../../inventory/resolve/received-values.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import { everything } from '../../inventory/resolve/select.js';
import { identical } from '../../inventory/resolve/unify.js';

export interface RivalRequest {
  /** The paths of the typed inventories that Ansible reads after the one that is shown. */
  readonly later: readonly string[];
  readonly host: string;
  /** A variable, or a part of one. */
  readonly path: string;
  readonly playbookDir: string | undefined;
}

/** An error if the last of the inventories that give the host this variable has another value than `shown`. */
export function findRivalValue(
  files: Files,
  shown: ResolvedInventory,
  { later, host, path, playbookDir }: RivalRequest,
): Diagnostic | undefined {
  const [name = path] = path.split(/[.[]/);
  const read = ({ hosts: [selected], inventory: { ansible } }: ResolvedInventory) =>
    selected && valuesByAnsibleName(selected, ansible).get(variableName(name, ansible));
  for (const other of later.toReversed()) {
    const { valid, loaded, resolved } = validatePath(files.system, other, {
      ...everything,
      hosts: [host],
    });
    const value =
      valid && read(viewAsPlay(openTyped(files, loaded), resolved, { playbookDir }).value);
    if (!value) continue;
    const own = read(shown);
    if (own && identical(own, value)) return undefined;
    const file = displayName(files.system, other);
    return diagnostic(
      'report/no-value',
      nowhere,
      `\`${file}\` gives \`${host}\` another value of \`${name}\`, and Ansible reads it later, but only one typed inventory is read here`,
      {
        help: `ask that one with \`-i ${fileWord(file)}\`, or include both files in one inventory`,
      },
    );
  }
  return undefined;
}

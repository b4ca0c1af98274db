/** The note that `--host` and `show` print if a host gets more variables than they do. */
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { fileWord, shellWord } from '../../base/text/shell-word.js';
import { escapeControls } from '../../base/text/terminal.js';
import type { LoadedInventory } from '../../inventory/pipeline.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolve.js';

/** Empty if neither a variables file nor `defaults` adds to one of the hosts. */
export function describeMoreValues(
  system: System,
  loaded: LoadedInventory,
  resolved: ResolvedInventory,
): string {
  const name = loaded.openBeside()?.findHostWithMore(resolved)?.host.name;
  if (name === undefined) return '';
  const file = fileWord(displayName(system, loaded.workspace.path));
  const note = `this leaves out the values in group_vars, host_vars and defaults; to see all variables of a host, run: inventory-script explain -i ${file} ${shellWord(name)}`;
  return `inventory-script: ${escapeControls(note)}\n`;
}

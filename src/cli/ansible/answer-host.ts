/** The answer to `--host NAME` for a loaded inventory. */
import { emitHost } from '../../ansible/output/list.js';
import type { Outcome } from '../../base/diagnostics/diagnostic.js';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { formatLocation } from '../../base/source/position.js';
import { escapeControls } from '../../base/text/terminal.js';
import {
  describeDisabled,
  listLeftOut,
  locateDisabling,
} from '../../inventory/model/disabled-hosts.js';
import { inReadingOrder, type LoadedInventory } from '../../inventory/pipeline.js';
import { helpForPattern } from '../../inventory/resolve/pattern-help.js';
import { everything, suggestHost } from '../../inventory/resolve/select.js';
import { describeMoreValues } from '../terminal/more-values.js';
import type { CommandResult } from '../terminal/output.js';
import { failure } from '../terminal/report-failure.js';
import type { HostRequest } from './hot-arguments.js';
import { resolveForAnsible } from './resolve-for-ansible.js';
import { stopsPlays, withMistakeAsError } from '../../base/diagnostics/likely-mistakes.js';

export function answerHost(
  system: System,
  { host: name, compact }: HostRequest,
  outcome: Outcome<LoadedInventory>,
): CommandResult {
  const { value: loaded, diagnostics } = outcome;
  if (!loaded.inventory.hosts.some((host) => host.name === name))
    return diagnostics.some(stopsPlays)
      ? failure(system, inReadingOrder(loaded, diagnostics.map(withMistakeAsError)))
      : answerAbsentHost(system, name, loaded);

  const resolution = resolveForAnsible(outcome, { ...everything, hosts: [name] });
  if (!resolution.ok) return failure(system, resolution.error);
  const resolved = resolution.value.value;
  const [host] = resolved.hosts;
  if (host === undefined) return answerAbsentHost(system, name, loaded);
  const stderr = describeMoreValues(system, loaded, resolved);
  return { exitCode: 0, stdout: emitHost(resolved, host, compact), stderr };
}

/**
 * Answers with an empty map, which Ansible expects for a host that a script does not know. The reason goes to
 * standard error, for a person who typed the command.
 */
function answerAbsentHost(system: System, name: string, loaded: LoadedInventory): CommandResult {
  const reason = escapeControls(explainAbsence(system, name, loaded));
  return { exitCode: 0, stdout: '{}\n', stderr: `inventory-script: ${reason}\n` };
}

function explainAbsence(system: System, name: string, loaded: LoadedInventory): string {
  const disabled = listLeftOut(loaded.inventory).find((host) => host.name === name);
  if (disabled !== undefined)
    return `${describeDisabled(disabled)} (${formatLocation(locateDisabling(disabled).span)}); add --include-disabled to get its variables`;
  const help = helpForPattern(name) ?? suggestHost(name, loaded.inventory);
  const file = displayName(system, loaded.workspace.path);
  return `unknown host ${JSON.stringify(name)} in ${file}${help === undefined ? '' : `; ${help.replaceAll('`', '')}`}`;
}

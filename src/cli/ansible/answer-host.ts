/** The answer to `--host NAME` for a loaded inventory. */
import { emitHost } from '../../ansible/output/list.js';
import { hasErrors, type Diagnostic, type Outcome } from '../../base/diagnostics/diagnostic.js';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { formatLocation } from '../../base/source/position.js';
import { escapeControls } from '../../base/text/terminal.js';
import {
  describeDisabled,
  listLeftOut,
  locateDisabling,
} from '../../inventory/model/disabled-hosts.js';
import { inReadingOrder, resolveHosts, type LoadedInventory } from '../../inventory/pipeline.js';
import { helpForPattern } from '../../inventory/resolve/pattern-help.js';
import { everything, suggestHost } from '../../inventory/resolve/select.js';
import type { CommandResult } from '../terminal/output.js';
import { failure } from '../terminal/report-failure.js';
import type { HostRequest } from './hot-arguments.js';
import { refuseUnknownValues } from './unknown-values.js';

export function answerHost(
  system: System,
  { host: name, compact }: HostRequest,
  { value: loaded, diagnostics }: Outcome<LoadedInventory>,
): CommandResult {
  const refuse = (faults: readonly Diagnostic[]): CommandResult =>
    failure(system, inReadingOrder(loaded, faults));
  if (!loaded.inventory.hosts.some((host) => host.name === name))
    return hasErrors(diagnostics) ? refuse(diagnostics) : answerAbsentHost(system, name, loaded);

  const resolution = resolveHosts(loaded, { ...everything, hosts: [name] });
  const allDiagnostics = [...diagnostics, ...resolution.diagnostics];
  const unknownValues = refuseUnknownValues(resolution.value);
  if (hasErrors(allDiagnostics) || unknownValues.length > 0)
    return refuse([...allDiagnostics, ...unknownValues]);

  const [host] = resolution.value.hosts;
  if (host === undefined) return answerAbsentHost(system, name, loaded);
  return { exitCode: 0, stdout: emitHost(resolution.value, host, compact), stderr: '' };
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

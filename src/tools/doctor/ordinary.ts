/** Checks an ordinary inventory: whether Ansible can read its sources and variables files. */
import type { OpenInventory } from '../../ansible/layers/open-inventory.js';
import { viewAsPlay } from '../../ansible/layers/play-view.js';
import type { Severity } from '../../base/diagnostics/codes.js';
import type { Diagnostic, Outcome } from '../../base/diagnostics/diagnostic.js';
import { positionAt } from '../../base/source/position.js';
import { counted } from '../../base/text/counted.js';
import { everything } from '../../inventory/resolve/select.js';
import { ok, type CheckLevel, type CheckResult } from './finding.js';
import { inspectSocketPaths } from './socket-paths.js';
import { inspectVarsFiles } from './vars-files.js';

/** `unreadLevel` is the level for a source that is missing or was not run. */
export function inspectOrdinary(
  name: string,
  { value: inventory, diagnostics: read }: Outcome<OpenInventory>,
  unreadLevel: Severity,
): readonly CheckResult[] {
  const { files, isSound, unreadSources } = inventory;
  const selected = inventory.select(everything);
  const diagnostics = new Set([...read, ...selected.diagnostics]);
  const findings = [...new Set([...unreadSources, ...diagnostics])].map((each) =>
    toFinding(unreadSources.includes(each) ? { ...each, severity: unreadLevel } : each),
  );
  const hosts = inventory.listHosts().length;
  const size: CheckResult =
    hosts > 0
      ? ok('inventory', `Ansible reads \`${name}\`: ${counted(hosts, 'host')}`)
      : { subject: 'inventory', level: 'warning', message: `\`${name}\` has no hosts` };
  return [
    ...(isSound && unreadSources.length === 0 ? [size] : []),
    ...findings,
    ...inspectVarsFiles(files.system, inventory.readSettings(undefined)),
    // An ejected inventory has the paths of its jumps as variables.
    ...inspectSocketPaths(files, viewAsPlay(inventory, selected.value).value),
  ];
}

function toFinding({ code, severity, span, message, help }: Diagnostic): CheckResult {
  const { source, start } = span;
  const line = start > 0 ? `:${String(positionAt(source, start).line)}` : '';
  const isPlaced = source.name === '' || (line === '' && message.includes(source.name));
  // A file without its password is no fault of the set-up.
  const isNote = severity === 'hint' || code === 'ansible/unread-vars-file';
  const level: CheckLevel = isNote ? 'note' : severity;
  return {
    subject: 'inventory',
    level,
    message: isPlaced ? message : `${source.name}${line}: ${message}`,
    ...(help === undefined ? {} : { remedy: help }),
  };
}

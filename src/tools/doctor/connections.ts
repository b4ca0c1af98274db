/**
 * Finds connection settings in `group_vars` and `host_vars` that do not act as they seem to: an alias
 * wins over the inventory, and the jump through a host ignores them.
 */
import { memo } from '../../base/data/memo.js';
import {
  findConnection,
  isConnectionVariable,
  type Connection,
  type Setting,
} from '../../inventory/model/connection.js';
import { jumpHostOf, ownJump } from '../../inventory/model/jumps.js';
import { fixedText } from '../../inventory/resolve/connection-settings.js';
import { listFiles } from '../../inventory/resolve/host-files.js';
import { hostDescriber } from '../../inventory/resolve/host-list.js';
import { valuesByAnsibleName } from '../../inventory/resolve/received-values.js';
import type { ResolvedHost, ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import { identical } from '../../inventory/resolve/unify.js';
import { positionAt } from '../../base/source/position.js';
import type { Node } from '../../formats/yaml/node.js';
import type { CheckResult } from './finding.js';
import { subjectOf } from './repeated-vars.js';

interface Variable {
  readonly name: string;
  readonly value: Node;
}

/** A setting whose value a file changes. */
interface Change {
  readonly host: string;
  readonly setting: Setting;
  readonly inFile: Variable;
  readonly inInventory: Variable | undefined;
  readonly subject: CheckResult['subject'];
}

/** A jump uses none of these, wherever they are set. */
const notForJumps: ReadonlySet<Setting> = new Set(['password', 'key', 'controlPath']);

export function inspectConnections(
  resolved: ResolvedInventory,
  inPlay: ResolvedInventory,
): readonly CheckResult[] {
  const changes = findChanges(resolved, inPlay);
  const jumpHosts = new Set(
    resolved.hosts.map(({ host }) => {
      const jump = ownJump(host.definition);
      return jump && jumpHostOf(jump)?.name;
    }),
  );
  const aliases = new Map<string, { readonly change: Change; readonly hosts: string[] }>();
  const jumps: CheckResult[] = [];
  for (const change of changes) {
    const { host, inFile, inInventory } = change;
    if (inInventory !== undefined && inInventory.name !== inFile.name) {
      const key = `${describe(inFile)} ${inInventory.name}`;
      memo(aliases, key, () => ({ change, hosts: [] })).hosts.push(host);
    }
    if (jumpHosts.has(host) && isIgnoredByJump(change)) jumps.push(reportJump(change));
  }
  const describeHosts = hostDescriber(resolved.inventory.hosts);
  return [
    ...[...aliases.values()].map(({ change, hosts }) => reportAlias(change, describeHosts(hosts))),
    ...jumps,
  ];
}

function findChanges(resolved: ResolvedInventory, inPlay: ResolvedInventory): readonly Change[] {
  const byName = new Map(resolved.hosts.map((host) => [host.host.name, host]));
  const connect = (host: ResolvedHost): Connection<Variable> => {
    const values = valuesByAnsibleName(host, resolved.inventory.ansible);
    const read = (name: string): Variable | undefined => {
      const value = values.get(name);
      return value === undefined || value.kind === 'null' ? undefined : { name, value };
    };
    return findConnection(read, ({ value }) => fixedText(value));
  };
  return inPlay.hosts.flatMap((host) => {
    const own = byName.get(host.host.name);
    if (own === undefined || ![...(host.files?.names.values() ?? [])].some(isConnectionVariable))
      return [];
    const [before, after] = [connect(own), connect(host)];
    return (Object.keys(after.variables) as Setting[]).flatMap((setting): Change[] => {
      const [inInventory, inFile] = [before.get(setting), after.get(setting)];
      const file = listFiles(host.files).find(({ vars }) => vars.source === inFile?.value.source);
      if (inFile === undefined || file === undefined) return [];
      if (inInventory !== undefined && identical(inInventory.value, inFile.value)) return [];
      return [{ host: host.host.name, setting, inFile, inInventory, subject: subjectOf(file) }];
    });
  });
}

/** A jump reads a template of the inventory from `hostvars`, where the file has replaced it. */
function isIgnoredByJump({ setting, inFile, inInventory }: Change): boolean {
  const isReadInPlay =
    inInventory?.name === inFile.name && fixedText(inInventory.value) === undefined;
  return !notForJumps.has(setting) && !isReadInPlay;
}

function describe({ name, value: { source, start } }: Variable): string {
  return `\`${name}\` at ${source.name}:${positionAt(source, start).line}`;
}

function reportAlias({ subject, inFile, inInventory }: Change, hosts: string): CheckResult {
  return {
    subject,
    level: 'warning',
    message: `${describe(inFile)} overrides the inventory's \`${inInventory?.name ?? ''}\` for ${hosts}, because Ansible prefers this alias`,
    remedy: `move its value to \`${inInventory?.name ?? ''}\` in the inventory`,
  };
}

function reportJump({ subject, inFile, host }: Change): CheckResult {
  return {
    subject,
    level: 'warning',
    message: `${describe(inFile)} applies to connections to \`${host}\`, but not to jumps through it`,
    remedy: `move it to the transport or the \`vars\` of \`${host}\` in the inventory`,
  };
}

/**
 * Finds the variables that reach the hosts of another typed inventory if Ansible reads both (`-i a -i b`).
 * Ansible merges the groups of one name, so two things get across: what `defaults` and `group_variables` put on a group,
 * and the `group_vars` beside an inventory. The plugin stops what `group_variables` puts there. Messages contain names, never values.
 */
import { join } from 'node:path';
import { memo } from '../../base/data/memo.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { System } from '../../base/platform/system.js';
import { isWithin } from '../../base/source/relative-path.js';
import { startOf, type Span } from '../../base/source/source.js';
import { agreeing, someNames } from '../../base/text/some-names.js';
import { withoutSilenced } from '../../formats/yaml/ignore-comments.js';
import type { Node } from '../../formats/yaml/node.js';
import type { Resolution } from '../../inventory/pipeline.js';
import { enablesPlugin, hasPluginKey } from '../environments/plugin-use.js';
import {
  findCrossingVariables,
  findInlineVariables,
  type GroupVariables,
} from '../../inventory/resolve/inline-variables.js';
import { listFiles } from '../../inventory/resolve/host-files.js';
import { valuesByAnsibleName } from '../../inventory/resolve/received-values.js';
import type { ResolvedHost } from '../../inventory/resolve/resolved-host.js';
import { identical } from '../../inventory/resolve/unify.js';
import { openFiles } from '../files/files.js';
import { readPlaySettings } from '../vars-files/play-settings.js';
import { addLinks, rankGroups } from '../../inventory/vars-files/group-ranks.js';
import { openTyped, type OpenInventory } from './open-inventory.js';
import { viewAsPlay } from './play-view.js';
import { indexSecondNames } from '../../inventory/model/tag-groups.js';
import { listAllDefaults } from '../../inventory/resolve/defaults.js';
import { findDecidingLayer } from './fold.js';

/** One of the inventories that Ansible reads together. */
interface Member {
  /** The name of the inventory in messages. */
  readonly file: string;
  readonly resolution: Resolution;
  readonly inventory: OpenInventory;
  readonly hosts: ReadonlySet<string>;
  /** What the hosts of other inventories can get from each group. */
  readonly groupValues: GroupVariables;
}

/** The variables that a host gets from a group or a variables file of another inventory. */
interface Crossing {
  readonly owner: Member;
  /** The first of the group's `defaults`, the setting `group_variables`, or the start of the file. */
  readonly span: Span;
  /** The group that carries the variables. Undefined if they come from a file. */
  readonly group?: string;
  /** The names of the variables. Empty for a file that cannot be read. */
  readonly names: Iterable<string>;
}

/** The crossings from one group or file, over all hosts. */
interface Leak extends Crossing {
  readonly names: Set<string>;
  readonly hosts: Set<string>;
  readonly receivers: Set<Member>;
}

/** A host as it is with only its own inventory, and as it is if Ansible also reads the others. */
interface HostInBoth {
  readonly alone: ResolvedHost;
  readonly together: ResolvedHost;
  /** The groups that it has together with the others, including `all`. */
  readonly groups: readonly string[];
}

/** Reports each leak in the last inventory that it concerns. Both maps are keyed by inventory name. */
export function findLeakedVariables(
  system: System,
  inventories: ReadonlyMap<string, Resolution>,
  playbookDir: string | undefined,
): ReadonlyMap<string, readonly Diagnostic[]> {
  const files = openFiles(system);
  const usesPlugin =
    enablesPlugin(files.config()) &&
    [...inventories.values()].every(({ loaded }) =>
      hasPluginKey(loaded.workspace.documents[0]?.source.text ?? ''),
    );
  const members = [...inventories].map(([file, resolution]): Member => {
    const { loaded, resolved } = resolution;
    const inventory = openTyped(files, loaded, { whole: resolved });
    const groupValues = (usesPlugin ? findCrossingVariables : findInlineVariables)(resolved);
    return { file, resolution, inventory, hosts: new Set(inventory.listHosts()), groupValues };
  });
  const warnings = new Map<string, Diagnostic[]>();
  for (const leak of collectLeaks(members, playbookDir)) {
    const { owner, receivers } = leak;
    const last = members.findLast((member) => member === owner || receivers.has(member)) ?? owner;
    const comments = owner.resolution.silencing?.comments ?? [];
    for (const warning of withoutSilenced([report(leak)], (finding) => finding, comments))
      memo(warnings, last.file, () => []).push(warning);
  }
  return warnings;
}

function collectLeaks(members: readonly Member[], playbookDir: string | undefined): Iterable<Leak> {
  const leaks = new Map<string, Leak>();
  for (const receiver of members) {
    const others = members.filter((member) => member !== receiver);
    for (const host of viewHosts(receiver, others, playbookDir)) {
      const { name: hostName } = host.alone.host;
      // A host that both inventories list is meant to get the values of both.
      const owners = others.filter(({ hosts }) => !hosts.has(hostName));
      for (const crossing of findCrossings(host, receiver, owners)) {
        const key = `${crossing.span.source.path}\n${crossing.group ?? ''}`;
        const leak = memo(leaks, key, () => startLeak(crossing));
        for (const name of crossing.names) leak.names.add(name);
        leak.hosts.add(hostName);
        leak.receivers.add(receiver);
      }
    }
  }
  return leaks.values();
}

function startLeak(crossing: Crossing): Leak {
  return { ...crossing, names: new Set(), hosts: new Set(), receivers: new Set() };
}

/**
 * Resolves each host of an inventory alone and together with the others. The other inventories come last, because their
 * files win most often in that order.
 */
function viewHosts(
  { inventory, resolution: { loaded, resolved } }: Member,
  others: readonly Member[],
  playbookDir: string | undefined,
): readonly HostInBoth[] {
  const { files } = inventory;
  const paths = [inventory.path, ...others.map((other) => other.inventory.path)];
  const settings = readPlaySettings(files.system, paths, undefined, files.config());
  const addedLinks = others.flatMap((other) =>
    other.inventory.listGroups().map((group) => ({ ...group, hosts: [] })),
  );
  const withOthers = openTyped(files, loaded, { whole: resolved, settings });
  const together = viewAsPlay(withOthers, resolved, { playbookDir, addedLinks }).value.hosts;
  const groupsOf = rankGroups(addLinks(inventory.listGroups(), addedLinks));
  return viewAsPlay(inventory, resolved, { playbookDir }).value.hosts.map((alone, index) => ({
    alone,
    together: together[index] ?? alone,
    groups: ['all', ...groupsOf(alone.host.name).map(({ name }) => name)],
  }));
}

function* findCrossings(
  { alone, together, groups }: HostInBoth,
  receiver: Member,
  owners: readonly Member[],
): Generator<Crossing> {
  const { ansible } = receiver.resolution.loaded.inventory;
  const before = valuesByAnsibleName(alone, ansible);
  const after = valuesByAnsibleName(together, ansible);
  // A value on a group loses to every value that the host has already, except for a default that ranks no higher.
  const reaches = (group: string, name: string, value: Node): boolean => {
    const own = before.get(name);
    if (own === undefined) return true;
    const layer = findDecidingLayer(alone.files?.listLayers() ?? [], name);
    const isBeaten = layer?.isDefaults && groups.indexOf(layer.name ?? '') <= groups.indexOf(group);
    return isBeaten === true && !identical(own, value);
  };
  for (const owner of owners) {
    const { inventory } = owner.resolution.loaded;
    const secondNames = indexSecondNames(inventory);
    for (const group of groups) {
      if (groups.includes(secondNames.get(group) ?? '')) continue;
      const carried = [...(owner.groupValues.get(group) ?? [])];
      const names = carried.flatMap(([name, value]) => (reaches(group, name, value) ? name : []));
      const defaults = listAllDefaults(inventory).find((each) => each.group.name === group)?.vars;
      const entry = defaults?.entries.find(({ key }) => names.includes(key));
      const span = entry ?? inventory.ansible.groupVariables ?? defaults;
      if (span !== undefined && names.length > 0) yield { owner, span, group, names };
    }
  }
  // Inventories may share a file through links.
  const { system } = receiver.inventory.files;
  const readAlone = new Set(
    listFiles(alone.files).map(({ vars }) => system.realPath(vars.source.path)),
  );
  for (const { vars, unread } of listFiles(together.files)) {
    const { source } = vars;
    if (readAlone.has(system.realPath(source.path))) continue;
    const owner = owners.find((other) => hasFile(other, source.path));
    const names = vars.entries
      .map(({ key }) => key)
      .filter((name) => isChangedBy(source.path, before.get(name), after.get(name)));
    // With its text, the excerpt of the message would show the first value of the file.
    const span = startOf({ ...source, text: '' });
    if (owner !== undefined && (names.length > 0 || unread)) yield { owner, span, names };
  }
}

function hasFile({ inventory }: Member, path: string): boolean {
  const { inventoryFolders } = inventory.readSettings(undefined);
  return inventoryFolders.some((folder) => isWithin(join(folder, 'group_vars'), path));
}

function isChangedBy(path: string, before: Node | undefined, after: Node | undefined): boolean {
  if (after?.source.path !== path) return false;
  return before === undefined || !identical(before, after);
}

function report({ owner, span, group, names, hosts, receivers }: Leak): Diagnostic {
  const quoted = [...names].map((name) => `\`${name}\``);
  const origin =
    group === undefined ? `\`${span.source.name}\`` : `the group \`${group}\` of \`${owner.file}\``;
  const subject =
    quoted.length === 0
      ? `the variables in ${origin}, which was not read, also reach`
      : `${quoted.join(', ')} in ${origin} also ${agreeing(quoted, 'reaches', 'reach')}`;
  const target = `${someNames([...hosts])} of ${someNames([...receivers].map(({ file }) => file))}`;
  const { ansible, hasHostEntries } = owner.resolution.loaded.inventory;
  const ofGroup =
    span === ansible.groupVariables && hasHostEntries
      ? 'set up the plugin with `init --plugin`'
      : 'set such variables in the `vars` of each inventory';
  const cure = group === undefined ? 'move such values to the `vars` of each inventory' : ofGroup;
  return diagnostic('ansible/leaked-variable', span, `${subject} ${target}`, {
    help: `${cure}, or run a play for each inventory`,
  });
}

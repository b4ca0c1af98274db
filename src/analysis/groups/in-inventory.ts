/**
 * Lists the places at which an inventory defines a group or ties it to a parent or child, and the files in `group_vars`
 * for it. Each is a `GroupUse` for `explain --group`.
 */
import type { Source, Span } from '../../base/source/source.js';
import { entriesOf, nodeAt } from '../../formats/yaml/look-up.js';
import { readWrittenTerms } from '../../inventory/patterns/written-terms.js';
import type { Inventory } from '../../inventory/model/inventory.js';
import { serviceGroup } from '../../inventory/model/safe-name.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import { fileStart } from '../../ansible/ask/log-diagnostics.js';
import { Outline } from '../../ansible/ask/outline/outline.js';
import { scanSource } from '../../ansible/ask/outline/scan-source.js';
import { findKind } from '../../ansible/files/file-kind.js';
import { listOrdinaryFiles, type OpenInventory } from '../../ansible/layers/open-inventory.js';
import { openPlayFolders } from '../../ansible/vars-files/precedence.js';
import { itemsAt, textOf } from '../playbooks/fields.js';
import type { Project } from '../playbooks/model.js';
import type { GroupUse, GroupUseKind } from './model.js';
import { lastOfEach } from '../../base/data/distinct.js';
import { withRealFolder } from '../vars-use/vars-paths.js';
import { parseQuietly } from '../playbooks/read-yaml.js';

function use(kind: GroupUseKind, span: Span, name?: string): GroupUse {
  return { kind, span, how: 'name', name };
}

/** `names` are the names of one group, and that of its tag. */
export function listInInventory(
  inventory: OpenInventory,
  resolved: ResolvedInventory,
  names: readonly string[],
): readonly GroupUse[] {
  const sources = listOrdinaryFiles(inventory);
  const groups = new Set(inventory.listGroups().map(({ name }) => name));
  const plugins = sources.filter((source) => findKind(source) === 'dynamic');
  const scanned = sources.flatMap((source) =>
    plugins.includes(source) ? [] : (scanSource(source) ?? []),
  );
  // The outline says where each group is written. `false` leaves the names of variables as they are.
  const outline = new Outline(scanned, groups, false);
  return [
    ...(inventory.loaded ? listInTyped(inventory.loaded.inventory, names) : []),
    ...names.flatMap((name) => listInOutline(outline, name)),
    ...plugins.flatMap((source) => listInPlugin(inventory, source, names)),
    ...listInKeyedGroups(resolved, names),
  ];
}

/** The uses in a typed inventory, whose tags and services become groups. */
function listInTyped(
  { tags, services, ansible }: Inventory,
  names: readonly string[],
): readonly GroupUse[] {
  const isNamed = ({ name }: { readonly name: string }): boolean => names.includes(name);
  const inTags = [...tags.values()].flatMap((tag) => {
    // The terms of the tag's `match`, which picks its hosts, also by other groups.
    const terms = (tag.patterns ?? []).flatMap(({ texts }) => texts).flatMap(readWrittenTerms);
    // A tag may be amended by further entries. The tags that it `includes` are its parents.
    const entries = isNamed(tag) ? [tag, ...(tag.amended?.by ?? [])] : [];
    return [
      ...entries.map((entry) => use('definition', entry)),
      ...(isNamed(tag) ? tag.includes : []).map((parent) => use('parent', parent, parent.name)),
      ...tag.includes.filter(isNamed).map((span) => use('child', span, tag.name)),
      // A wildcard of `match` is compared only with the names of hosts.
      ...terms
        .filter(({ value }) => names.includes(value))
        .map(({ span }) => use('match', span, tag.name)),
    ];
  });
  const defining = [
    ...[...services.values()].filter(({ name }) => names.includes(serviceGroup(name))),
    ...ansible.groups.filter(isNamed),
  ];
  return [...inTags, ...defining.map((span) => use('definition', span))];
}

function listInKeyedGroups(
  { inventory }: ResolvedInventory,
  names: readonly string[],
): readonly GroupUse[] {
  return inventory.ansible.keyedGroups.flatMap(({ parentGroup }) =>
    parentGroup && names.includes(parentGroup.value) ? use('constructed', parentGroup.span) : [],
  );
}

/**
 * The uses in the INI and YAML files of an ordinary inventory. A mention of the group has a `role`, the `item` that is
 * written, and the parent `group` around it. For `web`:
 *
 *     prod:
 *       children:
 *         web:           role `definition` (`member` if nothing is below it), group `prod`: gives the parent `prod`
 *           hosts: …     role `hosts`: gives nothing
 *           children:    role `children`: gives the child `eu`
 *             eu:
 */
function listInOutline(outline: Outline, name: string): readonly GroupUse[] {
  return outline.of({ kind: 'group', name }).mentions.flatMap(({ role, item, group = 'all' }) => {
    if (role === 'definition' || role === 'member')
      return group === 'all' ? use('definition', item) : use('parent', item, group);
    const children = role === 'children' ? item.children : [];
    // An INI heading such as `[web:vars]` has the name of the group. In YAML, only the key above the sections has it.
    const isHeading = item.form === 'ini' && item.end > item.start;
    return [
      ...(isHeading ? [use('definition', item)] : []),
      ...children.map((child) => use('child', child, child.key)),
    ];
  });
}

/** The configuration of a plugin such as `constructed`. Its expressions are read like those of plays. */
function listInPlugin(
  { files }: OpenInventory,
  source: Source,
  names: readonly string[],
): readonly GroupUse[] {
  const root = parseQuietly(files, source);
  const defining = entriesOf(nodeAt(root, 'groups')).filter(({ key }) => names.includes(key));
  const parents = itemsAt(root, 'keyed_groups')
    .flatMap((item) => nodeAt(item, 'parent_group') ?? [])
    .filter((parent) => names.includes(textOf(parent) ?? ''));
  return [
    ...defining.map((key) => use('definition', key)),
    ...parents.map((parent) => use('constructed', parent)),
  ];
}

/** The files in `group_vars` beside the inventory, and beside each playbook. */
export function listVarsFiles(
  project: Project,
  inventory: OpenInventory,
  names: readonly string[],
): readonly GroupUse[] {
  const { system } = project.files;
  // `undefined` stands for reading the inventory without a playbook.
  const folders = new Set([undefined, ...project.plays.map(({ folder }) => folder.path)]);
  const paths = [...folders]
    .flatMap((folder) => openPlayFolders(system, inventory.readSettings(folder)).all)
    .filter(({ kind }) => kind === 'group_vars')
    .flatMap((folder) => names.flatMap((name) => folder.findFiles(name)));
  // A link has a name of its own to change, so only the links among folders are resolved.
  const distinct = lastOfEach(paths, (path) => withRealFolder(system, path));
  return distinct.map((path) => use('vars_file', fileStart(system, path)));
}

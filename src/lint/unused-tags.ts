/**
 * Finds the tags of a typed inventory that no host has, directly or through other tags, and the services that no host
 * gets. A service that is assigned with `state: absent` counts as used.
 *
 * Each tag becomes a group in Ansible, so a tag without hosts may still be needed: a play may name its group, or add
 * hosts to it with `group_by` or `add_host`. Such a host gets the `defaults` of the tag. With the setting
 * `ansible.group_variables`, it gets the `vars` too.
 *
 * A finding is `removable` if `--fix` may delete the definition, and otherwise `plain`.
 */
import { diagnostic, type Diagnostic } from '../base/diagnostics/diagnostic.js';
import type { Tag } from '../inventory/model/inventory.js';
import { readWrittenTerms } from '../inventory/patterns/written-terms.js';
import type { Resolution } from '../inventory/pipeline.js';
import { tagGroup, serviceGroup } from '../inventory/model/safe-name.js';
import { listWithIncluded } from '../inventory/resolve/whole-lists.js';
import { pathAt } from '../formats/yaml/path-at.js';
import { memo } from '../base/data/memo.js';
import { type Span, spanOf } from '../base/source/source.js';
import { someNames } from '../base/text/some-names.js';
import { plain, removable, type Finding, type RuleFinding } from './finding.js';
import {
  findGroupTarget,
  findTagTarget,
  hasHosts,
  inventoryOf,
  mayBeJoined,
  type GroupTarget,
  type Linted,
  inAnyInventory,
  listServicesOfHosts,
} from './linted.js';
import { holdsAnchor } from './removal-edits.js';
import { isReachedByData } from './data-reach.js';
import { groupedBy } from '../base/data/grouped-by.js';

export function findUnusedTags(linted: Linted): RuleFinding[] {
  if (!hasHosts(linted)) return [];
  const { tags, ansible } = inventoryOf(linted);
  // The groups that expressions in the inventory create, with their parents. The group of a tag may be among them.
  const { groups: constructedGroups } = linted.resolution.resolved;
  // These tests also ask the neighbours, which are the other inventories that read the same files.
  const isUnused = createUnusedTest(linted, listTagsOfHosts);
  const isInPattern = inAnyInventory(linted, listTagsInPatterns);
  const unused = [...tags.values()].filter(
    (tag) =>
      isUnused(tag) &&
      !isInPattern(tag) &&
      !constructedGroups.has(tagGroup(tag.name, ansible)) &&
      !mattersToAddedHosts(linted, tag),
  );
  const isAmended = inAnyInventory(linted, listAmendedTags);
  const includersOf = includersByName(unused);
  // A source that Ansible is set up to read together with this inventory.
  const [otherSource] = unused.length === 0 ? [] : linted.findOtherSources();
  /** Returns the help for a tag that `--fix` must not remove, and undefined if removing it is safe. */
  const findCaution = (tag: Tag, includers: readonly Tag[]): string | undefined => {
    if (otherSource !== undefined)
      return `remove it, unless another source such as \`${otherSource}\` adds hosts to its group`;
    if (isAmended(tag)) return 'add it to a host, or remove it together with its amendments';
    // The tag may pass `vars` on if it has some, includes other tags, or is included by one.
    const mayPassVars = tag.vars !== undefined || tag.includes.length + includers.length > 0;
    const wouldPassValues =
      (ansible.groupVariables !== undefined && mayPassVars) ||
      [tag, ...includers].some((related) => passesDefaults(linted, related));
    return wouldPassValues ? 'remove it, unless a play adds hosts to its group' : undefined;
  };
  return unused.map((tag) => {
    // A target is a place in the project that relies on the group, such as the `hosts` of a play.
    const target = findTagTarget(linted, tag);
    if (target !== undefined) return reportTargeted(linted, tag, target);
    const includers = [...(includersOf.get(tag.name) ?? [])];
    const suffix =
      includers.length === 0
        ? ''
        : `, and it is only included by unused tags: ${quoteNames(includers)}`;
    const message = `tag \`${tag.name}\` is unused: no host has it${suffix}`;
    const caution = findCaution(tag, includers);
    const warning = diagnostic('lint/unused-tag', tag, message, {
      help: caution ?? 'remove it, or add it to a host',
    });
    return caution ? plain(warning) : removable(warning, `Remove the tag \`${tag.name}\``);
  });
}

/** A tag that a pattern names is needed even without hosts, as `canary` is in `web:!canary` between two releases. */
function listTagsInPatterns({ loaded: { inventory } }: Resolution): readonly Tag[] {
  return [...inventory.tags.values()]
    .flatMap(({ patterns = [] }) =>
      patterns.flatMap(({ texts }) => texts.flatMap(readWrittenTerms)),
    )
    .flatMap(({ value }) => inventory.tags.get(value) ?? []);
}

/**
 * The tags that another definition amends. They cannot be removed alone, since an amendment without its tag is an
 * error.
 */
function listAmendedTags({ loaded }: Resolution): readonly Tag[] {
  return [...loaded.inventory.tags.values()].filter(({ amended }) => amended);
}

/** The tags of all hosts, also of disabled ones. Hosts with equal tags share one list, which is read only once. */
function listTagsOfHosts({ resolved }: Resolution): readonly Tag[] {
  const { hosts } = resolved.withDisabled ?? resolved;
  return [...new Set(hosts.map(({ tags }) => tags))].flat();
}

/**
 * Whether the tag matters to a host that `group_by` or `add_host` puts into its group. Such a host gets the `defaults`
 * of the tag. Under `group_variables`, it also gets the `vars` and the variables files.
 */
function mattersToAddedHosts(linted: Linted, tag: Tag): boolean {
  const inventory = inventoryOf(linted);
  if (passesDefaults(linted, tag)) return mayBeJoined(linted, tag);
  if (inventory.ansible.groupVariables === undefined || !mayBeJoined(linted, tag)) return false;
  return (
    listWithIncluded(inventory, tag).some(({ vars }) => vars) ||
    findTagTarget(linted, tag) !== undefined
  );
}

/** Whether any host in the group of the tag gets `defaults` through it. */
function passesDefaults(linted: Linted, tag: Tag): boolean {
  return listWithIncluded(inventoryOf(linted), tag).some(({ defaults }) => defaults !== undefined);
}

/**
 * Reports a tag without hosts whose group the project relies on at `span`, so that it cannot simply be removed.
 * `isCertain` is false if the name there is computed, and `isFile` is true if the place is only a file in `group_vars`.
 */
function reportTargeted(
  linted: Linted,
  tag: Tag,
  { span, isCertain, isFile }: GroupTarget,
): RuleFinding {
  const report = (note: string, help: string): Diagnostic =>
    diagnostic('lint/unused-tag', tag, `no host has the tag \`${tag.name}\``, {
      related: [{ span: spanOf(span), message: note }],
      help,
    });
  if (isCertain) {
    // A play may add hosts to the group, but they do not get the `vars` of the tag.
    const isJoinedInVain = tag.vars !== undefined && mayBeJoined(linted, tag);
    const help = isJoinedInVain
      ? 'set `ansible: {group_variables: true}`, so that the hosts which a play puts into its group get its values'
      : 'add it to a host, or remove it together with that use';
    return plain(report('its group is used here', help));
  }
  // An imported project may have many empty groups, so findings with the same `fold.key` are printed as one: one for
  // all groups that have only a file, and one for each computed name that may read groups.
  const describe = (names: readonly string[]): string => `no host has the tags ${someNames(names)}`;
  return {
    diagnostic: isFile
      ? report('its group has this file', 'add it to a host, or keep it for later ones')
      : report(
          'its group may be used here',
          'add it to a host, or remove it unless a play reads its group by a computed name',
        ),
    fold: { key: isFile ? 'file' : `${span.start} ${span.source.path}`, name: tag.name, describe },
  };
}

export function findUnusedServices(linted: Linted): Finding[] {
  if (!hasHosts(linted)) return [];
  const { tags, services } = inventoryOf(linted);
  const assignmentsByService = groupedBy(
    [...tags.values()].flatMap((tag) => tag.services.map((tagService) => ({ tag, tagService }))),
    ({ tagService }) => tagService.name,
  );
  return [...services.values()]
    .filter(createUnusedTest(linted, listServicesOfHosts))
    .map((service) => {
      const assignments = assignmentsByService.get(service.name) ?? [];
      const related = assignments.map(({ tag, tagService }) => ({
        span: tagService,
        message: `assigned by tag \`${tag.name}\``,
      }));
      const lead = `service \`${service.name}\` is unused`;
      const report = (reason: string, help: string): Diagnostic =>
        diagnostic('lint/unused-service', service, `${lead}: ${reason}`, { related, help });
      // There is no fix while unused tags assign the service, because they would then refer to a missing one.
      if (assignments.length > 0) {
        const noun = assignments.length === 1 ? 'tag' : 'any of the tags';
        const names = quoteNames(assignments.map(({ tag }) => tag));
        return plain(
          report(`no host has ${noun} ${names}`, 'remove it together with its assignments'),
        );
      }
      const warning = report('no tag assigns it', 'remove it, or assign it in a tag');
      return findGroupTarget(linted, serviceGroup(service.name))
        ? plain(warning)
        : removable(warning, `Remove the service \`${service.name}\``);
    });
}

/** Maps each tag name to the tags that include it. */
function includersByName(tags: readonly Tag[]): ReadonlyMap<string, ReadonlySet<Tag>> {
  const includers = new Map<string, Set<Tag>>();
  for (const tag of tags)
    for (const { name } of tag.includes) memo(includers, name, () => new Set()).add(tag);
  return includers;
}

/**
 * Returns a test for whether a tag or service is unused. It is used in each of these cases:
 * - `listUsed` gives it, for this inventory or for another that reads the same files.
 * - A host that is later added to the data of a host source may get it.
 * - An unknown inventory may read its file.
 * - It holds a YAML anchor, to which an alias may refer.
 */
function createUnusedTest(
  linted: Linted,
  listUsed: (resolution: Resolution) => readonly Span[],
): (definition: Span) => boolean {
  const isUsed = inAnyInventory(linted, listUsed);
  const { documents } = linted.resolution.loaded.workspace;
  return (definition) => {
    if (
      isUsed(definition) ||
      isReachedByData(linted, definition) ||
      linted.mayBeUsedElsewhere(definition)
    )
      return false;
    const root = documents.find(({ source }) => source.path === definition.source.path)?.root;
    const entry = root && pathAt(root, definition.start).at(-1)?.entry;
    return entry === undefined || !holdsAnchor(entry);
  };
}

function quoteNames(tags: readonly Tag[]): string {
  return tags.map(({ name }) => `\`${name}\``).join(', ');
}

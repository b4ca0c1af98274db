/**
 * Finds tags that no host has, directly or through other tags, and services that no host gets.
 * A service that is assigned with `state: absent` counts as used.
 */
import { diagnostic, type Diagnostic } from '../base/diagnostics/diagnostic.js';
import type { Tag, TagService } from '../inventory/model/inventory.js';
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
} from './linted.js';
import { holdsAnchor } from './removal-edits.js';
import { isReachedByData } from './data-reach.js';

export function findUnusedTags(linted: Linted): RuleFinding[] {
  if (!hasHosts(linted)) return [];
  const { tags, ansible } = inventoryOf(linted);
  const { groups } = linted.resolution.resolved;
  const inPatterns = new Set(
    [linted.resolution, ...linted.neighbours.resolutions]
      .flatMap(listTagsInPatterns)
      .map(linted.locationKey),
  );
  const unused = [...tags.values()].filter(
    (tag) =>
      isUnused(linted, tag) &&
      !inPatterns.has(linted.locationKey(tag)) &&
      !groups.has(tagGroup(tag.name, ansible)) &&
      !isUsedByJoins(linted, tag),
  );
  const amendedTags = listAmendedTags(linted);
  const includersOf = includersByName(unused);
  const [otherSource] = unused.length === 0 ? [] : linted.findOtherSources();
  return unused.map((tag) => {
    const includers = includersOf.get(tag.name) ?? [];
    const suffix =
      includers.length === 0
        ? ''
        : `, and it is only included by unused tags: ${includers.map(({ name }) => `\`${name}\``).join(', ')}`;
    const target = findTagTarget(linted, tag);
    if (target?.isCertain === true && tag.vars !== undefined && mayBeJoined(linted, tag))
      return plain(reportJoinedInVain(tag, target));
    if (target !== undefined) return foldByTarget(plain(reportTargeted(tag, target)), tag, target);
    const message = `tag \`${tag.name}\` is unused: no host has it${suffix}`;
    const report = (help: string): Diagnostic =>
      diagnostic('lint/unused-tag', tag, message, { help });
    if (otherSource !== undefined)
      return plain(
        report(
          `remove it, unless another source such as \`${otherSource}\` adds hosts to its group`,
        ),
      );
    if (amendedTags.has(linted.locationKey(tag)))
      return plain(report('add it to a host, or remove it together with its amendments'));
    if (
      [tag, ...includers].some((each) => passesDefaults(linted, each)) ||
      (ansible.groupVariables !== undefined &&
        (tag.vars !== undefined || tag.includes.length + includers.length > 0))
    )
      return plain(report('remove it, unless a play adds hosts to its group'));
    return removable(report('remove it, or add it to a host'), `Remove the tag \`${tag.name}\``);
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

/** The location keys of the tags that any known inventory amends. Without its tag, an amendment is an error. */
function listAmendedTags({ resolution, neighbours, locationKey }: Linted): ReadonlySet<string> {
  const tags = [resolution, ...neighbours.resolutions].flatMap(({ loaded }) => [
    ...loaded.inventory.tags.values(),
  ]);
  return new Set(tags.filter(({ amended }) => amended).map(locationKey));
}

/** Under `group_variables`, a host that a task puts into the group of a tag gets its values, and those of its files. */
function isUsedByJoins(linted: Linted, tag: Tag): boolean {
  const inventory = inventoryOf(linted);
  if (passesDefaults(linted, tag) && mayBeJoined(linted, tag)) return true;
  if (inventory.ansible.groupVariables === undefined || !mayBeJoined(linted, tag)) return false;
  return (
    listWithIncluded(inventory, tag).some(({ vars }) => vars !== undefined) ||
    findTagTarget(linted, tag) !== undefined
  );
}

/** Whether any host in the group of the tag gets `defaults` through it. */
function passesDefaults(linted: Linted, tag: Tag): boolean {
  return listWithIncluded(inventoryOf(linted), tag).some(({ defaults }) => defaults !== undefined);
}

function reportJoinedInVain(tag: Tag, { span }: GroupTarget): Diagnostic {
  return diagnostic('lint/unused-tag', tag, `no host has the tag \`${tag.name}\``, {
    related: [{ span: spanOf(span), message: 'its group is used here' }],
    help: 'set `ansible: {group_variables: true}`, so that the hosts which a play puts into its group get its values',
  });
}

/** A converted project may have many empty groups, which one computed name may read, or which have only a file. */
function foldByTarget(finding: Finding, { name }: Tag, target: GroupTarget): RuleFinding {
  const { span, isCertain, isFile } = target;
  if (isCertain) return finding;
  const key = isFile === true ? 'file' : `${span.start} ${span.source.path}`;
  const describe = (names: readonly string[]): string => `no host has the tags ${someNames(names)}`;
  return { ...finding, fold: { key, name, describe } };
}

function reportTargeted(tag: Tag, { span, isCertain, isFile }: GroupTarget): Diagnostic {
  if (isFile === true)
    return diagnostic('lint/unused-tag', tag, `no host has the tag \`${tag.name}\``, {
      related: [{ span, message: 'its group has this file' }],
      help: 'add it to a host, or keep it for later ones',
    });
  const message = isCertain ? 'its group is used here' : 'its group may be used here';
  return diagnostic('lint/unused-tag', tag, `no host has the tag \`${tag.name}\``, {
    related: [{ span: spanOf(span), message }],
    help: isCertain
      ? 'add it to a host, or remove it together with that use'
      : 'add it to a host, or remove it unless a play reads its group by a computed name',
  });
}

export function findUnusedServices(linted: Linted): Finding[] {
  if (!hasHosts(linted)) return [];
  const { tags, services } = inventoryOf(linted);
  const assignmentsByService = new Map<
    string,
    { readonly tag: Tag; readonly tagService: TagService }[]
  >();
  for (const tag of tags.values())
    for (const tagService of tag.services)
      append(assignmentsByService, tagService.name, { tag, tagService });
  return [...services.values()]
    .filter((service) => isUnused(linted, service))
    .map((service) => {
      const assignments = assignmentsByService.get(service.name) ?? [];
      const message =
        assignments.length === 0
          ? `service \`${service.name}\` is unused: no tag assigns it`
          : `service \`${service.name}\` is unused: no host has ${nameTags(assignments.map(({ tag }) => tag))}`;
      const warning = diagnostic('lint/unused-service', service, message, {
        related: assignments.map(({ tag, tagService }) => ({
          span: tagService,
          message: `assigned by tag \`${tag.name}\``,
        })),
        help:
          assignments.length === 0
            ? 'remove it, or assign it in a tag'
            : 'remove it together with its assignments',
      });
      const finding = removable(warning, `Remove the service \`${service.name}\``);
      // If unused tags assign the service, they must be removed first, or they would refer to a
      // missing service.
      const isTargeted = findGroupTarget(linted, serviceGroup(service.name)) !== undefined;
      return assignments.length === 0 && !isTargeted ? finding : { ...finding, fix: undefined };
    });
}

/** Maps each tag name to the tags that include it. */
function includersByName(tags: readonly Tag[]): ReadonlyMap<string, readonly Tag[]> {
  const includers = new Map<string, Tag[]>();
  for (const tag of tags)
    for (const name of new Set(tag.includes.map((included) => included.name)))
      append(includers, name, tag);
  return includers;
}

function append<T>(lists: Map<string, T[]>, key: string, item: T): void {
  memo(lists, key, () => []).push(item);
}

/** A definition also counts as used if an alias refers to a value inside it. */
function isUnused(linted: Linted, definition: Span): boolean {
  const { used, locationKey, mayBeUsedElsewhere, resolution } = linted;
  if (isReachedByData(linted, definition)) return false;
  if (used.has(locationKey(definition)) || mayBeUsedElsewhere(definition)) return false;
  const root = resolution.loaded.workspace.documents.find(
    ({ source }) => source.path === definition.source.path,
  )?.root;
  const entry = root && pathAt(root, definition.start).at(-1)?.entry;
  return entry === undefined || !holdsAnchor(entry);
}

function nameTags(tags: readonly Tag[]): string {
  const names = tags.map(({ name }) => `\`${name}\``);
  return names.length === 1 ? `tag ${names.join('')}` : `any of the tags ${names.join(', ')}`;
}

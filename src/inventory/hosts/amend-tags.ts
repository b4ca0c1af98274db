/**
 * Applies the entries of `tags` with `amends: true` to the tags that they name. An amendment adds to `hosts` and
 * `match`, and its `vars`, `defaults` and `transport` lie directly above the tag's own. Among themselves, amendments are like
 * tags of one order. The result is one tag, so only a reader that shows where a value is written needs its `amended`.
 * Loads late: only inventories that amend a tag need it.
 */
import { pushAll } from '../../base/data/arrays.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { diagnostic, type Diagnostic, type Outcome } from '../../base/diagnostics/diagnostic.js';
import { nearestName } from '../../formats/yaml/advice.js';
import type { FileDefinitions, Inventory, Tag } from '../model/inventory.js';
import { joinNameLists } from '../model/read.js';
import { isFixedByDefinition } from '../model/tag-entries.js';
import {
  findAmendmentClashes,
  findDefaultsClashes,
  mergeAmendedVars,
  reportAmendmentClash,
} from './amend-values.js';
import { byPeerRank } from './stack-layers.js';

/**
 * Returns the inventory with its tags amended. `isComplete` is false if a missing file may define more tags, so that an
 * unknown tag is no error.
 */
export function amendTags(
  inventory: Inventory,
  files: readonly FileDefinitions[],
  isComplete: boolean,
): Outcome<Inventory> {
  const amendments = files.flatMap((file) => file.tags.filter(({ amendment }) => amendment));
  const diagnostics = amendments.flatMap(checkFields);
  const tags = new Map(inventory.tags);
  for (const [name, ofTag] of groupedBy(amendments, (amendment) => amendment.name)) {
    const original = tags.get(name);
    if (original !== undefined) tags.set(name, amend(original, ofTag, diagnostics));
    else if (isComplete) for (const entry of ofTag) diagnostics.push(reportUnknown(entry, tags));
  }
  return { value: { ...inventory, tags }, diagnostics };
}

function amend(original: Tag, entries: readonly Tag[], diagnostics: Diagnostic[]): Tag {
  const amendments = entries.map((entry) => atOrderOf(original, entry));
  const layers = amendments.flatMap(({ vars }) => vars ?? []);
  const defaults = amendments.flatMap((entry) => entry.defaults ?? []);
  const transports = amendments.flatMap(({ transportLayer }) => transportLayer ?? []);
  pushAll(
    diagnostics,
    [...findAmendmentClashes(layers, transports), ...findDefaultsClashes(defaults)].map((clash) =>
      reportAmendmentClash(clash, `tag \`${original.name}\``),
    ),
  );
  const lists = [original, ...amendments].flatMap(({ hosts }) => hosts ?? []);
  const patterns = [original, ...amendments].flatMap((entry) => entry.patterns ?? []);
  return {
    ...original,
    vars: mergeAmendedVars(original.vars, layers, diagnostics),
    defaults: mergeAmendedVars(original.defaults, defaults, diagnostics),
    transportLayer: transports.toSorted(byPeerRank).at(-1) ?? original.transportLayer,
    hosts: lists.length === 0 ? undefined : joinNameLists(lists),
    patterns: patterns.length === 0 ? undefined : patterns,
    amended: { original, by: amendments },
  };
}

function atOrderOf({ order }: Tag, entry: Tag): Tag {
  const { transportLayer } = entry;
  return {
    ...entry,
    order,
    transportLayer: transportLayer && { ...transportLayer, order, amendsTag: true },
  };
}

function checkFields({ name, amendment }: Tag): Diagnostic[] {
  const refused = amendment?.entries.filter(({ key }) => isFixedByDefinition(key)) ?? [];
  return refused.map((field) =>
    diagnostic(
      'check/amended-tag',
      field,
      `an amendment cannot change the \`${field.key}\` of tag \`${name}\``,
      {
        help: 'set it where the tag is defined; an amendment can have `vars`, `defaults`, `transport`, `hosts` and `match`',
      },
    ),
  );
}

function reportUnknown(entry: Tag, tags: Inventory['tags']): Diagnostic {
  return diagnostic('check/amended-tag', entry, `there is no tag \`${entry.name}\` to amend`, {
    help:
      nearestName(entry.name, tags) ??
      'include the file that defines the tag, or remove `amends` to define it here',
  });
}

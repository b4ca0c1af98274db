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
import { findEntry } from '../../formats/yaml/node.js';
import type { FileDefinitions, Inventory, Tag } from '../model/inventory.js';
import { joinNameLists } from '../model/read.js';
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
  const diagnostics: Diagnostic[] = [];
  const tags = new Map(inventory.tags);
  for (const [name, ofTag] of groupedBy(amendments, (amendment) => amendment.name)) {
    const original = tags.get(name);
    if (original !== undefined) tags.set(name, amend(original, ofTag, diagnostics));
    else if (isComplete) for (const entry of ofTag) diagnostics.push(reportUnknown(entry, tags));
  }
  return { value: { ...inventory, tags }, diagnostics };
}

function amend(definition: Tag, entries: readonly Tag[], diagnostics: Diagnostic[]): Tag {
  const original = complete(definition, entries, diagnostics);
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

/** The definition with the fields that it leaves to an amendment. Only one entry may set each. */
function complete(definition: Tag, entries: readonly Tag[], diagnostics: Diagnostic[]): Tag {
  const chooseOwner = (field: string): Tag => {
    const setters = [definition, ...entries].flatMap((tag) => {
      const entry = tag.fields && findEntry(tag.fields, field);
      return entry ? { tag, entry } : [];
    });
    const [first] = setters;
    for (const { tag, entry } of setters)
      if (tag !== definition && (tag !== first?.tag || field === 'services'))
        diagnostics.push(
          diagnostic(
            'check/amended-tag',
            entry,
            `an amendment cannot change the \`${field}\` of tag \`${tag.name}\``,
            {
              help: 'set it only where the tag is defined',
            },
          ),
        );
    return first?.tag ?? definition;
  };
  const { order, orderKnown, hasOrder = false } = chooseOwner('order');
  const { priority, prioritySpan } = chooseOwner('priority');
  const { includes } = chooseOwner('includes');
  for (const field of ['services', 'description']) chooseOwner(field);
  const transportLayer = definition.transportLayer && { ...definition.transportLayer, order };
  return {
    ...definition,
    order,
    orderKnown,
    hasOrder,
    priority,
    prioritySpan,
    includes,
    transportLayer,
  };
}

function reportUnknown(entry: Tag, tags: Inventory['tags']): Diagnostic {
  return diagnostic('check/amended-tag', entry, `there is no tag \`${entry.name}\` to amend`, {
    help:
      nearestName(entry.name, tags) ??
      'include the file that defines the tag, or remove `amends` to define it here',
  });
}

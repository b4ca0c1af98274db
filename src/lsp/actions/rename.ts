/**
 * Computes the edits for a rename across all known inventories, or explains why the rename would
 * break them.
 */
import { fail, ok, type Result } from '../../base/data/result.js';
import { isJinjaKeyword } from '../../formats/jinja/scan-jinja.js';
import { isHostName } from '../../inventory/model/build-hosts.js';
import { hasRange } from '../../inventory/model/host-range.js';
import { safeName } from '../../inventory/model/safe-name.js';
import type { System } from '../../base/platform/system.js';
import { parseDocument } from '../../formats/yaml/read/parse.js';
import { isPlainText } from '../../formats/yaml/format/scalar-style.js';
import { formatLocation } from '../../base/source/position.js';
import { textAt } from '../../base/source/source.js';
import type { InventoryIndex } from '../session/analysis.js';
import type { Edit } from './edits.js';
import { isKeyMention, type KeyMention, type Mention } from '../navigate/mentions.js';
import { mentionAt, mentionsOf, namesakesOf, scopesOf } from '../navigate/navigate.js';
import { hasSibling, mentionsOfKey } from '../navigate/same-key.js';
import type { LocatedDocument } from '../session/session.js';
import { findRemainingUses, findSideEffect } from './verify-rename.js';

/** The name at an offset, if it can be renamed. */
export function renameableAt(located: LocatedDocument, offset: number): Mention | undefined {
  const mention = mentionAt(located, offset);
  return mention !== undefined && isExact(mention) ? mention : undefined;
}

interface Renaming {
  readonly edits: readonly Edit[];
  /** The places that may still mean the old name, and have to be checked by hand. */
  readonly remainingUses: readonly string[];
}

/** Returns one edit for each mention of the name, or the reason for refusing. `system` reads the open texts. */
export function rename(
  mention: Mention,
  name: string,
  inventories: readonly InventoryIndex[],
  system: System,
): Result<Renaming> {
  const occurrences = mentionsOf(mention, inventories);
  const refusal = isKeyMention(mention)
    ? keyRefusal(mention, name, inventories)
    : (spellingRefusal(mention, name, inventories) ??
      nameRefusal(mention, name, occurrences, inventories));
  if (refusal !== undefined) return fail(refusal);
  const inexact = occurrences.find((occurrence) => !isExact(occurrence));
  if (inexact !== undefined)
    return fail(
      `\`${mention.name}\` cannot be renamed: it is written with escapes in ${inexact.span.source.name}`,
    );
  const edits = occurrences.map(({ span, compared }) => ({
    span,
    text: compared === 'group' ? safeName(name) : name,
  }));
  const attribute = edits.find(
    ({ span, text }) =>
      !/^[A-Za-z_]\w*$/.test(text) &&
      /\b(?:groups|hostvars)\.$/.test(
        span.source.text.slice(Math.max(0, span.start - 10), span.start),
      ),
  );
  if (attribute !== undefined)
    return fail(
      `\`${attribute.text}\` cannot follow the dot at ${formatLocation(attribute.span)}; use square brackets there first`,
    );
  const plan = { mention, name, edits, inventories };
  const sideEffect = findSideEffect(system, plan);
  return sideEffect === undefined
    ? ok({ edits, remainingUses: findRemainingUses(system, plan) })
    : fail(`\`${mention.name}\` cannot be renamed to \`${name}\`: ${sideEffect}`);
}

function spellingRefusal(
  { kind }: Mention,
  name: string,
  inventories: readonly InventoryIndex[],
): string | undefined {
  const parsedName = /^[\w.:-]+$/.test(name)
    ? parseDocument({ path: '', name: '', text: name }).value.root
    : undefined;
  if (parsedName !== undefined && parsedName.kind !== 'string')
    return `YAML would not read \`${name}\` as a string`;
  if (kind === 'host') return isHostName(name) ? undefined : `\`${name}\` is not a valid host name`;
  const mayHaveDots =
    kind === 'tag' &&
    inventories.every(({ definitions: [entry] }) => entry?.ansible.groupNames === 'verbatim');
  return (mayHaveDots ? /^[A-Za-z0-9][\w-]*(?:\.[\w-]+)*$/ : /^[A-Za-z0-9][\w-]*$/).test(name)
    ? undefined
    : `\`${name}\` is not a valid name: start with a letter or digit and use only letters, digits, \`-\` and \`_\``;
}

function nameRefusal(
  mention: Mention,
  name: string,
  occurrences: readonly Mention[],
  inventories: readonly InventoryIndex[],
): string | undefined {
  const definitions = occurrences.filter(({ isDefinition }) => isDefinition);
  if (definitions.length === 0) return `the ${mention.kind} \`${mention.name}\` is not defined`;
  const range = definitions.find((definition) => hasRange(definition.name));
  if (range !== undefined) return `\`${range.name}\` is a range of hosts, which cannot be renamed`;
  const listed = occurrences.find((occurrence) => hasRange(occurrence.name));
  if (listed !== undefined)
    return `the range \`${listed.name}\` at ${formatLocation(listed.span)} cannot be renamed; write its hosts one by one first`;
  const scopes = scopesOf(mention, inventories);
  const isTaken = namesakesOf({ kind: mention.kind, name }, inventories).some(
    ({ isDefinition, scope }) => isDefinition && scopes.has(scope),
  );
  return isTaken ? `the ${mention.kind} \`${name}\` already exists` : undefined;
}

function keyRefusal(
  mention: KeyMention,
  name: string,
  inventories: readonly InventoryIndex[],
): string | undefined {
  const occurrences = mentionsOfKey(mention.path, inventories);
  const subject = `the ${mention.kind} \`${mention.name}\``;
  if (occurrences.every(({ role }) => role === 'read'))
    return `${subject} is not set or declared in the inventory`;
  const transport = occurrences.find(({ role }) => role === 'transport');
  if (transport !== undefined)
    return `${subject} cannot be renamed: the transport at ${formatLocation(transport.span)} sets it`;
  if (!/^[A-Za-z_]\w*$/.test(name))
    return `\`${name}\` is not a valid name: start with a letter or \`_\` and use only letters, digits and \`_\``;
  if (isJinjaKeyword(name) || !isPlainText(name))
    return `\`${name}\` is a reserved word in YAML or Jinja`;
  if (
    ['type', 'enum'].includes(name) &&
    occurrences.some(({ role, path }) => role === 'declare' && path.keys.length > 1)
  )
    return `\`${name}\` is a reserved word in object types`;
  const isSameKey = name === mention.path.keys.at(-1);
  return !isSameKey && hasSibling(occurrences, name, inventories)
    ? `the ${mention.kind} \`${name}\` already exists`
    : undefined;
}

/**
 * Whether the source spells out the name, or the tag's group name, literally and without escapes.
 */
function isExact({ span, name, compared }: Mention): boolean {
  return textAt(span) === name || (compared === 'group' && textAt(span) === safeName(name));
}

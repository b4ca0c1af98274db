/**
 * Finds the name at a position, and its definitions and references in all known inventories. A name
 * in a shared file is the same name in every inventory that includes it.
 */
import { join } from 'node:path';
import { expandFrom, isGlob } from '../../inventory/load/paths.js';
import { expandRange, hasRange } from '../../inventory/model/host-range.js';
import { pathAt } from '../../formats/yaml/path-at.js';
import type { System } from '../../base/platform/system.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { inventoryNames } from '../../base/text/inventory-names.js';
import { pathFrom } from '../../base/source/path-from.js';
import type { Span } from '../../base/source/source.js';
import type { Analysis, Draft, InventoryIndex } from '../session/analysis.js';
import { pathKindAt } from '../complete/complete-paths.js';
import { isKeyMention, spanKey, type KeyMention, type Mention } from './mentions.js';
import { referencePartAt } from './reference-part.js';
import { keyAt, mentionsOfKey } from './same-key.js';
import type { LocatedDocument } from '../session/session.js';
import { lastOfEach } from '../../base/data/distinct.js';

/** The name or key at an offset of a file, or undefined. */
export function mentionAt(located: LocatedDocument, offset: number): Mention | undefined {
  return nameAt(located, offset) ?? keyAt(located, offset);
}

/** Like `mentionAt`, but ignores the keys of variables and fields. */
export function nameAt({ analysis, draft }: LocatedDocument, offset: number): Mention | undefined {
  const containsOffset = ({ source, start, end }: Span): boolean =>
    source.path === draft.source.path && start <= offset && offset <= end;
  const mentions = analysis
    .mentions()
    .filter(({ span, fullSpan = span }) => containsOffset(fullSpan));
  return mentions.sort(
    (a, b) => lengthOf(a.fullSpan ?? a.span) - lengthOf(b.fullSpan ?? b.span),
  )[0];
}

function lengthOf({ start, end }: Span): number {
  return end - start;
}

/** All occurrences of the same name, including definitions, without duplicates. */
export function mentionsOf(
  mention: Mention,
  inventories: readonly InventoryIndex[],
): readonly Mention[] {
  if (isKeyMention(mention)) return distinct(mentionsOfKey(mention.path, inventories));
  const scopes = scopesOf(mention, inventories);
  return distinct(namesakesOf(mention, inventories).filter(({ scope }) => scopes.has(scope)));
}

function distinct(mentions: readonly Mention[]): readonly Mention[] {
  return lastOfEach(mentions, (mention) => spanKey(mention.span));
}

/** Returns the mentions of a name in any scope. A host range matches each of its hosts, and each range that overlaps it. */
export function namesakesOf(
  { kind, name }: Pick<Mention, 'kind' | 'name'>,
  inventories: readonly InventoryIndex[],
): readonly Mention[] {
  const names = new Set([name, ...(kind === 'host' ? hostsIn(name) : [])]);
  const isNamesake = (mention: Mention): boolean =>
    mention.kind === kind &&
    (names.has(mention.name) ||
      (kind === 'host' && hostsIn(mention.name).some((host) => names.has(host))));
  return inventories.flatMap((inventory) => inventory.mentions().filter(isNamesake));
}

/** The hosts of a range, or else the name itself. */
export function hostsIn(pattern: string): readonly string[] {
  const expansion = hasRange(pattern) ? expandRange(pattern) : undefined;
  return expansion?.ok === true ? expansion.value : [pattern];
}

/**
 * Returns a mention's scope, plus all scopes linked to it through a shared file that contains the
 * name.
 */
export function scopesOf(
  mention: Mention,
  inventories: readonly InventoryIndex[],
): ReadonlySet<string> {
  const bySpan = groupedBy(namesakesOf(mention, inventories), ({ span }) => spanKey(span));
  const shared = [...bySpan.values()].filter((atOneSpan) => atOneSpan.length > 1);
  const scopes = new Set([mention.scope]);
  for (const scope of scopes)
    for (const atOneSpan of shared)
      if (atOneSpan.some((neighbour) => neighbour.scope === scope))
        for (const neighbour of atOneSpan) scopes.add(neighbour.scope);
  return scopes;
}

/** The definitions of a name in its own scope. */
export function definitionsOf(
  mention: Mention,
  inventories: readonly InventoryIndex[],
): readonly Mention[] {
  return distinct(
    namesakesOf(mention, inventories).filter(
      ({ isDefinition, scope }) => isDefinition && scope === mention.scope,
    ),
  );
}

/**
 * Finds the definitions of the name or path at an offset. For a variable, returns every place that
 * sets it, highest precedence first, followed by its declarations.
 */
export function definitionsAt(
  system: System,
  located: LocatedDocument,
  offset: number,
  analyses: readonly Analysis[],
): readonly Span[] {
  const mention = nameAt(located, offset);
  if (mention !== undefined) return definitionsOf(mention, analyses).map(({ span }) => span);
  const part = referencePartAt(located, offset, analyses);
  if (part !== undefined) return [part.definition];
  const key = keyAt(located, offset);
  if (key !== undefined) return keyDefinitions(key, analyses);
  const { draft } = located;
  const steps = pathAt(draft.root, offset);
  const path = steps.map((step) => (typeof step.key === 'number' ? 0 : step.key));
  const last = steps.at(-1);
  if (last?.node.kind !== 'string' || pathKindAt(draft.kind, path) === undefined) return [];
  return filesOf(system, draft, last.node.value).map((file) => ({
    source: { path: file, name: file, text: '' },
    start: 0,
    end: 0,
  }));
}

function keyDefinitions(key: KeyMention, inventories: readonly InventoryIndex[]): readonly Span[] {
  const strengthOf = ({ strength = -Number.MAX_VALUE }: KeyMention): number => strength;
  const isRelevant = ({ role, scope, path }: KeyMention): boolean =>
    role !== 'read' &&
    (path.owner !== 'variable' || (scope === key.scope && path.keys[0] === key.path.keys[0]));
  const definitions = mentionsOfKey(key.path, inventories).filter(isRelevant);
  return distinct(definitions.sort((a, b) => strengthOf(b) - strengthOf(a))).map(
    ({ span }) => span,
  );
}

/** The files that a path refers to; for a folder, the inventory in it. */
function filesOf(system: System, { source }: Draft, declaredPath: string): readonly string[] {
  if (/^[a-z]+:\/\//i.test(declaredPath)) return [];
  if (isGlob(declaredPath)) return expandFrom(system, source, declaredPath);
  const path = pathFrom(source, declaredPath);
  if (system.kindOf(path) === 'file') return [path];
  return inventoryNames
    .map((name) => join(path, name))
    .filter((file) => system.kindOf(file) === 'file')
    .slice(0, 1);
}

/** A path in the source and the file that it refers to. */
interface FileLink {
  readonly span: Span;
  readonly target: string;
}

/** Every path in a file that refers to exactly one existing file. */
export function linksIn(system: System, { draft }: LocatedDocument): readonly FileLink[] {
  const links: FileLink[] = [];
  const visit = (
    node: Draft['root'] | Draft['root']['entries'][number]['value'],
    path: readonly (string | number)[],
  ): void => {
    if (node.kind === 'string') {
      if (pathKindAt(draft.kind, path) === undefined) return;
      const [target, second] = filesOf(system, draft, node.value);
      if (target !== undefined && second === undefined) links.push({ span: node, target });
    } else if (node.kind === 'list') for (const item of node.items) visit(item, [...path, 0]);
    else if (node.kind === 'map')
      for (const entry of node.entries)
        if (
          !['vars', 'defaults', 'tags', 'exports', 'types', 'variables', 'ansible'].includes(
            entry.key,
          ) ||
          path.length > 0
        )
          visit(entry.value, [...path, entry.key]);
  };
  visit(draft.root, []);
  return links;
}

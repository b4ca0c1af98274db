/**
 * Builds code lenses. They show which hosts get a tag, service or value, and where an export, type
 * or declared variable is used.
 */
import { basename, dirname } from 'node:path';
import { isInventoryName } from '../../inventory/load/recognize.js';
import { usesOf, useTargetsAt } from '../../query/explain/uses.js';
import { findEntry, type Entry, type Node } from '../../formats/yaml/node.js';
import { pathAt } from '../../formats/yaml/path-at.js';
import { counted } from '../../base/text/counted.js';
import { formatLocation } from '../../base/source/position.js';
import type { Source, Span } from '../../base/source/source.js';
import type { InventoryIndex } from '../session/analysis.js';
import { mentionAt, mentionsOf } from './navigate.js';
import { isDirectEntry } from './outline.js';
import type { LocatedDocument } from '../session/session.js';

export interface Lens {
  readonly kind: 'hosts' | 'references';
  readonly span: Span;
}

/** A lens's title and the locations that it links to. */
interface LensContent {
  readonly title: string;
  readonly targets: readonly { readonly label: string; readonly span: Span }[];
}

/** The lenses of a file, without their contents, which take longer to compute. */
export function lensesIn({ draft: { kind, root } }: LocatedDocument): readonly Lens[] {
  if (kind === 'service_file') return [];
  const variablesOf = (owner: Node): readonly Entry[] =>
    ['defaults', 'vars'].flatMap((key) => entriesBelow(owner, key));
  const withHosts = [
    ...variablesOf(root),
    ...entriesBelow(root, 'tags').flatMap((tag) => [tag, ...variablesOf(tag.value)]),
    ...entriesBelow(root, 'services'),
  ];
  const withReferences = ['exports', 'types', 'variables']
    .flatMap((section) => entriesBelow(root, section))
    .filter(({ key }) => key !== '*');
  return [
    ...withHosts.map((span): Lens => ({ kind: 'hosts', span })),
    ...withReferences.map((span): Lens => ({ kind: 'references', span })),
  ];
}

function entriesBelow(node: Node, key: string): readonly Entry[] {
  const value = node.kind === 'map' ? findEntry(node, key)?.value : undefined;
  return value?.kind === 'map' ? value.entries.filter((entry) => isDirectEntry(entry, value)) : [];
}

/**
 * Builds the "2 of 3 hosts" lens for the value at an offset. A shared file gets one count per
 * inventory.
 */
export function hostsLens(
  locatedFiles: readonly LocatedDocument[],
  offsetIn: (source: Source) => number,
): LensContent {
  const contents = locatedFiles.map(({ analysis, draft }) => {
    const { loaded } = analysis.bestResolution();
    const resolved = analysis.hostsInPlay();
    const uses = useTargetsAt(loaded.inventory, pathAt(draft.root, offsetIn(draft.source))).flatMap(
      (subject) => usesOf(subject, resolved),
    );
    const hosts = new Set(
      uses.filter((use) => use.lostTo === undefined).map(({ host }) => host.host),
    );
    const prefix = locatedFiles.length === 1 ? '' : `${shortName(analysis.path)}: `;
    return {
      title: `${prefix}${hosts.size} of ${counted(resolved.hosts.length, 'host')}`,
      targets: [...hosts].map(({ name, definition }) => ({ label: name, span: definition.name })),
    };
  });
  return {
    title: contents.map(({ title }) => title).join(' · '),
    targets: contents.flatMap(({ targets }) => targets),
  };
}

/** Builds the "3 references" lens for the definition at an offset. */
export function referencesLens(
  located: LocatedDocument,
  offset: number,
  inventories: readonly InventoryIndex[],
): LensContent {
  const definition = mentionAt(located, offset);
  const targets = (definition === undefined ? [] : mentionsOf(definition, inventories))
    .filter(({ isDefinition }) => !isDefinition)
    .map(({ span }) => ({ label: formatLocation(span), span }));
  return { title: counted(targets.length, 'reference'), targets };
}

/** A short name for an inventory: its file name, or the folder if the file has the default name. */
export function shortName(path: string): string {
  return isInventoryName(basename(path)) ? basename(dirname(path)) : basename(path);
}

/**
 * Finds a rare key in one of several alike maps, if the others have its twin and nothing else mentions it.
 * Maps are alike if they have the same path in a variable, apart from their places in a list or in a map of maps.
 */
import { listMentions } from '../../analysis/search/mentions.js';
import { listRoles, readDefaults } from '../../analysis/playbooks/all-files.js';
import type { Project } from '../../analysis/playbooks/model.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { memo } from '../../base/data/memo.js';
import { diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Foldable } from '../../base/diagnostics/folding.js';
import { isSensitive } from '../../base/secrecy/secrecy.js';
import { spanOf } from '../../base/source/source.js';
import { differInLetters, findTwins } from '../../base/text/twins.js';
import { suggestName } from '../../formats/yaml/advice.js';
import { findEntry, type Entry, type MapNode, type Node } from '../../formats/yaml/node.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';
import { identifyEntry, listVariables } from './inventory-variables.js';
import { hideSecret, listOfPlays } from './misspelled-variables.js';
import { isThirdParty } from './third-party.js';

const [minLength, maxCount, minRatio] = [4, 2, 3];

export function findMisspelledKeys(
  files: LintedFiles,
  { hosts }: { readonly hosts?: LintedHosts | undefined },
): readonly Foldable[] {
  const { project } = files.use;
  const variables = listVariables(files, hosts);
  const entries = [
    ...[...variables, ...listOfPlays(project, variables)].map(({ entry }) => entry),
    ...listRoles(project).installed.flatMap((role) => readDefaults(project, role)),
  ];
  return listAlike(entries).flatMap((maps) => (maps.length > minRatio ? check(project, maps) : []));
}

function listAlike(variables: readonly Entry[]): readonly (readonly MapNode[])[] {
  const byPath = new Map<string, MapNode[]>();
  const seen = new Set<Node>();
  const add = (node: Node, path: string): void => {
    if ((node.kind !== 'list' && node.kind !== 'map') || seen.has(node) || isSensitive(node))
      return;
    seen.add(node);
    if (node.kind === 'list') for (const item of node.items) add(item, `${path}.*`);
    else if (node.entries.every(({ value }) => value.kind === 'map'))
      for (const { value } of node.entries) add(value, `${path}.*`);
    else {
      memo(byPath, path, () => []).push(node);
      for (const { key, value } of node.entries) add(value, `${path}.${key}`);
    }
  };
  for (const { key, value } of variables) add(value, key);
  return [...byPath.values()];
}

function check(project: Project, maps: readonly MapNode[]): readonly Foldable[] {
  const all = maps.flatMap((map) => map.entries.map((entry) => ({ map, entry })));
  const byKey = groupedBy(all, ({ entry }) => entry.key);
  const count = (key: string): number => byKey.get(key)?.length ?? 0;
  const keys = [...byKey.keys()].filter(({ length }) => length >= minLength);
  const [rare, common] = [
    keys.filter((key) => count(key) <= maxCount),
    keys.filter((key) => count(key) >= minRatio),
  ];
  return [...findTwins(rare, common)].flatMap(([key, twins]) => {
    const twin = [...twins].find(
      (own) => count(own) >= minRatio * count(key) && differInLetters(key, own),
    );
    const places = [
      ...groupedBy(byKey.get(key) ?? [], ({ entry }) => identifyEntry(entry)).values(),
    ];
    if (twin === undefined || listMentions(project, key).length > places.length) return [];
    return places.flatMap(([{ map, entry }]) => {
      if (findEntry(map, twin) !== undefined || isThirdParty(project, entry.source.path)) return [];
      const message = `nothing mentions the key \`${key}\`, and ${count(twin)} maps like this one have \`${twin}\``;
      const finding = diagnostic('lint/misspelled-key', spanOf(entry), message, {
        help: suggestName(key, twin),
      });
      return { diagnostic: hideSecret(finding, entry, twin) };
    });
  });
}

/**
 * Finds a misspelled key in one of several similar maps:
 *
 *     users:
 *       - {name: ann, shell: zsh}    # and two more with `shell`
 *       - {name: bob, shel: zsh}
 *
 * The rare key must be a twin of a common one, which means one edit away, and nothing else may mention it. Maps are
 * compared if they have the same path in a variable, apart from their places in a list or in a map of maps.
 */
import { listMentions } from '../../analysis/search/mentions.js';
import { listRoles, readDefaults } from '../../analysis/playbooks/all-files.js';
import type { Project } from '../../analysis/playbooks/model.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { memo } from '../../base/data/memo.js';
import { diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Foldable } from '../../base/diagnostics/folding.js';
import { isSensitive } from '../../base/secrecy/secrecy.js';
import { differInLetters, findTwins } from '../../base/text/twins.js';
import { suggestName } from '../../formats/yaml/advice.js';
import { findEntry, type Entry, type MapNode, type Node } from '../../formats/yaml/node.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';
import { identifyEntry, listVariables } from './inventory-variables.js';
import { hideSecret, listOfPlays } from './misspelled-variables.js';
import { isThirdParty } from './third-party.js';
import { firstOfEach } from '../../base/data/distinct.js';

/** Shorter keys are twins by chance. */
const minLength = 4;
/** The most maps that may have a rare key. */
const maxCount = 2;
/** A common key is at least this many times as frequent as the rare one. */
const minRatio = 3;

export function findMisspelledKeys(
  files: LintedFiles,
  { hosts }: { readonly hosts?: LintedHosts | undefined },
): readonly Foldable[] {
  const { project } = files;
  const variables = listVariables(files, hosts);
  const entries = [
    ...[...variables, ...listOfPlays(project, variables)].map(({ entry }) => entry),
    ...listRoles(project).installed.flatMap((role) => readDefaults(project, role)),
  ];
  return listAlike(entries).flatMap((maps) =>
    maps.length > minRatio ? checkMaps(project, maps) : [],
  );
}

/** Groups the maps in the values of variables by their path, such as `users.*`. */
function listAlike(variables: readonly Entry[]): readonly (readonly MapNode[])[] {
  const byPath = new Map<string, MapNode[]>();
  const seen = new Set<Node>();
  const add = (node: Node, path: string): void => {
    if ((node.kind !== 'list' && node.kind !== 'map') || seen.has(node) || isSensitive(node))
      return;
    seen.add(node);
    if (node.kind === 'list') for (const item of node.items) add(item, `${path}.*`);
    // In a map of maps, such as `{ann: {…}, bob: {…}}`, the keys are names, and count like the places in a list.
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

/** Reports the rare keys of similar maps that are probably slips for a common key. */
function checkMaps(project: Project, maps: readonly MapNode[]): readonly Foldable[] {
  const placedEntries = maps.flatMap((map) => map.entries.map((entry) => ({ map, entry })));
  const byKey = groupedBy(placedEntries, ({ entry }) => entry.key);
  const count = (key: string): number => byKey.get(key)?.length ?? 0;
  const keys = [...byKey.keys()].filter(({ length }) => length >= minLength);
  const rare = keys.filter((key) => count(key) <= maxCount);
  const common = keys.filter((key) => count(key) >= minRatio);
  return [...findTwins(rare, common)].flatMap(([key, twins]) => {
    // `differInLetters` rules out numbered keys, such as `port2` beside `port`.
    const twin = [...twins].find(
      (candidate) => count(candidate) >= minRatio * count(key) && differInLetters(key, candidate),
    );
    const places = firstOfEach(byKey.get(key) ?? [], ({ entry }) => identifyEntry(entry));
    // If the project has the word anywhere but in these places, something may read the key.
    if (twin === undefined || listMentions(project, key).length > places.length) return [];
    return places.flatMap(({ map, entry }) => {
      // A map that has both keys means two different things by them.
      if (findEntry(map, twin) !== undefined || isThirdParty(project, entry.source.path)) return [];
      const message = `nothing mentions the key \`${key}\`, and ${count(twin)} maps like this one have \`${twin}\``;
      const finding = diagnostic('lint/misspelled-key', entry, message, {
        help: suggestName(key, twin),
      });
      return { diagnostic: hideSecret(finding, entry, twin) };
    });
  });
}

/**
 * Finds the playbooks that a change renames or moves. The rule is Git's: a removed and an added file are the same if
 * their common lines fill half of the larger one. It is applied here, because Git itself sees no rename to a file that
 * is not added yet, nor one between two folders.
 */
import { basename } from 'node:path';
import { isPlaybook } from '../../analysis/file-users/may-be-reached.js';
import type { Files } from '../../ansible/files/files.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { mapBoth, otherOf, type Both } from '../model/both.js';
import { listChanged, type ChangedFile } from './changed-files.js';
import { pairBy } from './pair-plays.js';
import { type PlaySide, existsOn } from './play-side.js';
import { isOnBothSides } from '../inventory/pair-lists.js';
import { readSource } from '../../analysis/playbooks/project-files.js';

interface Playbook {
  readonly path: string;
  readonly text: string;
  /** Its lines, grouped by their text. As in Git, a long line is cut into pieces of 64 characters. */
  readonly lines: ReadonlyMap<string, readonly string[]>;
}

const minSimilarity = 0.5;

/** With more possible pairs than this, a playbook is only compared with one that has the same text or file name. */
const maxPairs = 10_000;

/** `inGit` has the paths that Git shows as changed. */
export function findRenamedPlaybooks(
  sides: Both<PlaySide>,
  inGit: readonly string[],
): readonly ChangedFile[] {
  const changed = listChanged(sides, inGit).filter((file) => /\.ya?ml$/.test(file.new));
  // The removed paths on the old side, and the added paths on the new side.
  const pathsOfOneSide = mapBoth(sides, (_side, key) => {
    const other = otherOf(key);
    return changed.flatMap((file) => (existsOn(sides[other], file[other]) ? [] : file[key]));
  });
  if (pathsOfOneSide.old.length === 0 || pathsOfOneSide.new.length === 0) return [];
  const playbooks = mapBoth(pathsOfOneSide, (paths, key) =>
    paths.flatMap((path) => readPlaybook(sides[key].files, path) ?? []),
  );
  return pairMostSimilar(playbooks).map((pair) => mapBoth(pair, ({ path }) => path));
}

function readPlaybook(files: Files, path: string): Playbook | undefined {
  const source = readSource(files, path);
  if (source === undefined || !isPlaybook(files, path)) return undefined;
  const text = source.text.replaceAll('\r\n', '\n');
  return { path, text, lines: groupedBy(text.match(/.{0,63}\n|.{1,64}/g) ?? [], (line) => line) };
}

/**
 * Pairs each playbook at most once, the most similar first. Among equally similar pairs, the one that keeps its file
 * name wins.
 */
function pairMostSimilar(playbooks: Both<readonly Playbook[]>): readonly Both<Playbook>[] {
  const keepsName = (pair: Both<Playbook>): number =>
    Number(basename(pair.old.path) === basename(pair.new.path));
  const ranked = listPossiblePairs(playbooks)
    .map((pair) => ({ ...pair, similarity: measureSimilarity(pair) }))
    .filter(({ similarity }) => similarity >= minSimilarity)
    .sort(
      (left, right) => right.similarity - left.similarity || keepsName(right) - keepsName(left),
    );
  const taken = new Set<Playbook>();
  const pairs: Both<Playbook>[] = [];
  for (const pair of ranked) {
    if (taken.has(pair.old) || taken.has(pair.new)) continue;
    taken.add(pair.old).add(pair.new);
    pairs.push(pair);
  }
  return pairs;
}

function listPossiblePairs(playbooks: Both<readonly Playbook[]>): readonly Both<Playbook>[] {
  if (playbooks.old.length * playbooks.new.length <= maxPairs)
    return playbooks.new.flatMap((current) => playbooks.old.map((old) => ({ old, new: current })));
  return pairBy(playbooks, [({ text }) => text, ({ path }) => basename(path)]).filter(
    isOnBothSides,
  );
}

/** The share of the larger playbook that the common lines fill, from 0 to 1. */
function measureSimilarity({ old, new: current }: Both<Playbook>): number {
  const larger = Math.max(old.text.length, current.text.length);
  // This only saves time: the common lines cannot be longer than the new text.
  if (current.text.length < larger * minSimilarity) return 0;
  let common = 0;
  for (const [line, copies] of old.lines)
    common += line.length * Math.min(copies.length, current.lines.get(line)?.length ?? 0);
  return common / larger;
}

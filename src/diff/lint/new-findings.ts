/**
 * Finds the findings of `lint` that a change has introduced, by matching those of the new side with those of the old
 * one. A finding that has only moved to another line or file is not new. If the new side has a finding twice and the
 * old side once, one of them is new.
 */
import { findAbsentSubmodule } from '../../ansible/files/absent-submodules.js';
import { isVaultText } from '../../base/secrecy/vault-text.js';
import { textAt } from '../../base/source/source.js';
import { otherOf, type Both } from '../model/both.js';
import type { SideKey } from '../model/model.js';
import { differs } from '../plays/changed-files.js';
import { pairBy } from '../plays/pair-plays.js';
import { existsOn, type PlaySide, filesOfSides } from '../plays/play-side.js';
import type { LintedSide, LintFinding, SideLinter } from './side-linter.js';
import { movePath } from '../sides/move-path.js';
import { listUnpaired } from '../inventory/pair-lists.js';
import { readText } from '../../ansible/files/read-text.js';

/**
 * Returns the new ones among `candidates`. The old side is first linted with only the `likely` rules, those that have
 * found something on the new side. That usually matches all candidates. Only if some remain is it linted with all
 * rules.
 */
export async function findNewFindings(
  sides: Both<PlaySide>,
  linter: SideLinter,
  candidates: readonly LintFinding[],
): Promise<readonly LintFinding[]> {
  if (candidates.length === 0) return [];
  const likely = await linter.lintOld('likely');
  const unmatchedAtFirst = new Set(listUnmatched(sides, { old: likely.findings, new: candidates }));
  if (unmatchedAtFirst.size === 0) return [];
  const old = await linter.lintOld('all');
  const wasHidden = createHiddenTest(sides, { old, new: linter.current });
  // A candidate is new only if neither round has matched it, and if the old side could have shown it.
  return listUnmatched(sides, { old: old.findings, new: candidates }).filter(
    (finding) =>
      unmatchedAtFirst.has(finding) &&
      !wasHidden(finding.span.source.path) &&
      !isConverted(sides.old, finding),
  );
}

/**
 * Whether a finding only appears because the change converts an ordinary inventory into a typed one. The `check/` rules
 * judge names only in typed inventories, so a name that the old sources already had is not new.
 */
function isConverted({ inventory }: PlaySide, { code, span }: LintFinding): boolean {
  const name = textAt(span);
  return (
    code.startsWith('check/') &&
    inventory.format !== 'typed' &&
    /^[\w.-]+$/.test(name) &&
    inventory.sourceFiles.some(({ text }) => text.split(/[^\w.-]/).includes(name))
  );
}

/**
 * The new findings without an old counterpart. They are paired by four keys, from the most exact to the loosest, so
 * that of two equal findings the added one remains.
 */
function listUnmatched(
  sides: Both<PlaySide>,
  findings: Both<readonly LintFinding[]>,
): readonly LintFinding[] {
  const fileOf = ({ span }: LintFinding, key: SideKey): string =>
    sides[key].identify(span.source.path);
  /** Like `fileOf`, but all files that only one side has count as one, because any of them may be a renamed one. */
  const keptFileOf = (finding: LintFinding, key: SideKey): string => {
    const isKept = existsOn(sides[otherOf(key)], toOtherSide(sides, key, finding.span.source.path));
    return isKept ? fileOf(finding, key) : '';
  };
  const pairs = pairBy(findings, [
    // It is unchanged.
    (finding, key) =>
      [finding.code, fileOf(finding, key), finding.text, textBefore(finding)].join('\0'),
    // It has moved within its file.
    (finding, key) => [finding.code, fileOf(finding, key), finding.text].join('\0'),
    // It has moved to another file.
    ({ code, text }) => [code, text].join('\0'),
    // The expression or value that it is about was edited.
    (finding, key) =>
      [finding.code, keptFileOf(finding, key), finding.isName ? finding.text : ''].join('\0'),
  ]);
  return listUnpaired(pairs, 'new');
}

/** The line of a finding up to its place, and the line before it. */
function textBefore({ span: { source, start } }: LintFinding): string {
  return source.text
    .slice(Math.max(0, start - 300), start)
    .split('\n')
    .slice(-2)
    .join('\n');
}

/**
 * Returns a test for the files of the new side whose findings the old side could not show, because it could not read
 * them. If the change repairs a file, such as a playbook, that also holds for all unchanged files, since the old plays
 * may not have reached them.
 */
function createHiddenTest(
  sides: Both<PlaySide>,
  linted: Both<LintedSide>,
): (path: string) => boolean {
  const files = filesOfSides(sides);
  const repairsFile = [...linted.old.unreadable].some(
    (path) => !linted.new.unreadable.has(toOtherSide(sides, 'old', path)),
  );
  return (path) => {
    const oldPath = toOtherSide(sides, 'new', path);
    return (
      linted.old.unreadable.has(oldPath) ||
      isVaultText(readText(files.old, oldPath)) ||
      findAbsentSubmodule(files.old, oldPath) !== undefined ||
      (repairsFile && !differs(files, { old: oldPath, new: path }))
    );
  };
}

/** The path that a file of the side `key` has on the other side. It differs if two copies of a project are compared. */
function toOtherSide(sides: Both<PlaySide>, key: SideKey, path: string): string {
  return movePath(path, sides[key].root, sides[otherOf(key)].root);
}

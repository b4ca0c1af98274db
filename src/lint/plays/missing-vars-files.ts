/**
 * Finds the entries of `vars_files` that lead to no file, unless the file may only be missing from this checkout.
 * That is so if `.gitignore` covers it, or if it lies outside the repository, behind a broken link or in an
 * empty submodule. A path that is absolute, has a template, or has an alternative that exists is not checked.
 */
import { join, resolve } from 'node:path';
import { itemsAt, itemsOf, textOf } from '../../analysis/playbooks/fields.js';
import { locate, startOfPlay } from '../../analysis/playbooks/locate-files.js';
import { lineOf, type Play, type Project } from '../../analysis/playbooks/model.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Foldable } from '../../base/diagnostics/folding.js';
import type { Span } from '../../base/source/source.js';
import { agreeing, someNames } from '../../base/text/some-names.js';
import type { Node } from '../../formats/yaml/node.js';
import type { LintedCode } from '../inputs.js';
import { explainKeptOut } from '../../analysis/playbooks/ignore-files.js';
import { listWriters } from './absent-files.js';
import { hintIf, foldRepeats } from './shape-findings.js';

export function findMissingVarsFiles({ project }: LintedCode): readonly Foldable[] {
  const entries = project.plays
    .filter(({ node }) => !project.files.isInstalled(node.source.path))
    .flatMap((play) => itemsAt(play.node, 'vars_files').map((entry) => ({ play, entry })));
  // A play that is imported several times has its entries each time.
  return [...groupedBy(entries, ({ entry }) => entry)].flatMap(([entry, uses]) => {
    const names = itemsOf(entry).map((item) => textOf(item) ?? '');
    const isMissing = ({ play }: { readonly play: Play }): boolean =>
      names.every((name) => isCertainlyMissing(project, play, name));
    if (names.length === 0 || !uses.every(isMissing)) return [];
    const writer = names.map((name) => listWriters(project, name).at(-1)).find(Boolean);
    return report(entry, names, uses[0].play, writer);
  });
}

function isCertainlyMissing(project: Project, play: Play, name: string): boolean {
  // The name is empty or absolute, or has a variable or a template.
  if (/^$|^[/~]|\$|\{[{%#]/.test(name)) return false;
  const { folder } = play;
  if (locate(startOfPlay(project, play), 'vars', name).paths.length > 0) return false;
  const mayBeElsewhere = (path: string): boolean =>
    explainKeptOut(project, path, folder.path) !== undefined;
  const inVars = join(folder.path, 'vars');
  return (
    !mayBeElsewhere(resolve(folder.path, name)) &&
    !(project.files.isFolder(inVars) && mayBeElsewhere(resolve(inVars, name)))
  );
}

/** `writer` is the line of a task that may create the file. */
function report(entry: Node, names: readonly string[], play: Play, writer?: Span): Foldable {
  const doubt = writer ? `unless ${lineOf(writer)} creates it, ` : '';
  const message = `${doubt}${someNames(names)} in \`vars_files\` ${agreeing(names, 'does', 'do')} not exist, so the play runs without its variables or, on ansible-core 2.14, fails`;
  const finding = diagnostic('lint/missing-vars-file', entry, message, {
    help: "correct the path, which starts at the playbook's folder, or remove it; if the file is private, add it to `.gitignore`",
  });
  const key = names.map((name) => resolve(play.folder.path, name)).join('\n');
  return foldRepeats(hintIf(writer !== undefined, finding), { key, name: names[0] ?? '' });
}

/** Warns about what an import changes for the playbooks, roles and templates of the project. */
import { dirname, join, resolve } from 'node:path';
import { findWrittenUses, isCertain, type Use } from '../../analysis/search/uses.js';
import { ownersOf, variablesOf } from '../../ansible/ask/ansible-document.js';
import { findKind } from '../../ansible/files/file-kind.js';
import type { Project } from '../../analysis/playbooks/model.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { agreeing, someNames } from '../../base/text/some-names.js';
import { safeName } from '../../inventory/model/safe-name.js';
import { findFolderCaveats } from './folder-caveats.js';
import { describeMove, listMovedBuiltIns } from './play-caveats.js';
import type { Playbooks, PlayFolder } from './play-folders.js';
import type { Sources, SourcesRequest } from './read-sources.js';
import { reportRetypedVariables, type RetypedVariable } from './retyped-keys.js';
import type { WrittenInventory } from './write/write-inventory.js';
import { findVarsParent } from '../../ansible/files/path-kind.js';

interface Conversion {
  /** With the names that the variables have in the sources. */
  readonly sources: Sources;
  /** The path of the new inventory, if it is known. */
  readonly output: string | undefined;
  /** Undefined if `output` exists already. */
  readonly written: WrittenInventory | undefined;
  /** The groups about whose values there is a warning already. */
  readonly reportedGroups: ReadonlySet<string>;
  readonly retyped: readonly RetypedVariable[];
}

export async function findProjectCaveats(
  { analysis, projects, folders }: Playbooks,
  request: SourcesRequest,
  { sources, output, written, reportedGroups, retyped }: Conversion,
): Promise<readonly Diagnostic[]> {
  const { system } = analysis.files;
  const readersOf = (name: string): readonly Use[] =>
    projects.flatMap((project) => listReaders(project, name, sources, folders));
  const ofKeys = reportRetypedVariables(sources, retyped, (name) =>
    readersOf(name)
      .filter(isCertain)
      .map(({ span }) => span),
  );
  if (folders.length === 0) return ofKeys;
  const compareFolders = async (): Promise<readonly Diagnostic[]> => {
    const path = resolve(system.cwd, output ?? 'inventory.yaml');
    const changed = [...(written?.included ?? [])].reduce(
      (earlier, [name, text]) => earlier.change(join(dirname(path), name), text),
      written === undefined ? analysis : analysis.change(path, written.text),
    );
    const { value: result } = await changed.openTyped(path);
    return await findFolderCaveats({ analysis, request, sources, result, folders, reportedGroups });
  };
  return [
    ...ofKeys,
    ...listMovedBuiltIns(system, sources, output).flatMap((name) =>
      reportReaders(readersOf(name).filter(isCertain), describeMove(name)),
    ),
    ...(request.renameVariables ? listRenamed(sources) : []).flatMap((name) =>
      reportReaders(findWholeName(name, readersOf), {
        text: `\`${name}\`, which is renamed`,
        help: `write \`${safeName(name)}\` there`,
      }),
    ),
    // With kept files, every value ranks as before, in each folder and in each group that a play fills.
    ...(sources.keptFiles === undefined ? await compareFolders() : []),
  ];
}

/** A name such as `my-var` is not one word, so its first word leads to it. */
function findWholeName(name: string, readersOf: (word: string) => readonly Use[]): readonly Use[] {
  const { 0: word = name, index = 0 } = /[\p{L}\w]+/u.exec(name) ?? {};
  return readersOf(word).filter(({ span }) =>
    span.source.text.startsWith(name, span.start - index),
  );
}

function listRenamed({ inventory }: Sources): readonly string[] {
  const names = ownersOf(inventory).flatMap((owner) => [...variablesOf(inventory, owner).keys()]);
  return [...new Set(names)].filter((name) => safeName(name) !== name);
}

/** The uses outside inventories, and outside the variables files that are imported. */
function listReaders(
  project: Project,
  name: string,
  { files, varsParents, keptFiles }: Sources,
  folders: readonly PlayFolder[],
): readonly Use[] {
  const { system } = project.files;
  const imported = new Set([...files, ...varsParents].map((path) => system.realPath(path)));
  return findWrittenUses(project, name).filter(({ span: { source } }) => {
    const parent = findVarsParent(project, source.path);
    if (parent === undefined)
      return !imported.has(source.path) && !['typed', 'static'].includes(findKind(source));
    if (imported.has(parent)) return keptFiles !== undefined;
    return folders.some(({ path }) => path === parent);
  });
}

function reportReaders(
  uses: readonly Use[],
  { text, help }: { readonly text: string; readonly help: string },
): readonly Diagnostic[] {
  const [first] = uses;
  if (first === undefined) return [];
  const names = uses.map(({ span }) => span.source.name);
  const message = `${someNames(names)} ${agreeing(names, 'uses', 'use')} ${text}`;
  return [diagnostic('import/play-differs', first.span, message, { help })];
}

/**
 * Lists the plays of a playbook in the order in which they run, following `import_playbook`:
 *
 *     - import_playbook: db.yml    # the plays of `db.yml` come first
 *     - hosts: web
 *
 * An import that cannot be followed, and a play without `hosts`, are skipped. `files.note` records each as a *gap*:
 * something that could not be read.
 */
import { join, resolve } from 'node:path';
import { memo } from '../../base/data/memo.js';
import { displayName } from '../../base/source/display-name.js';
import { shortPluginName } from '../../base/text/ansible-names.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { MapNode, Node } from '../../formats/yaml/node.js';
import { notePlaybookInSubmodule } from './absent-submodules.js';
import { findCollectionAround, findCollectionPlaybook } from './collections.js';
import { mapsOf, stringAt, textOf } from './fields.js';
import { resolveOnLoading } from './loading-names.js';
import {
  keyOfSpan,
  type Play,
  type Playbook,
  type PlaybookFolder,
  type RunCollections,
} from './model.js';
import { isTemplated } from '../jinja/name-pattern.js';
import { noteWrongKind, type ProjectFiles, noteUnfound } from './project-files.js';
import { taskSections } from './tasks.js';
import { lastOfEach } from '../../base/data/distinct.js';

/** How deeply playbooks, task files and roles may include each other. */
export const maxDepth = 64;
const maxImports = 2000;

/** One playbook with its imports. */
interface ReadPlays {
  /** The playbook, and all that it imports. */
  readonly paths: ReadonlySet<string>;
  readonly plays: readonly ImportedPlay[];
  /** The collection in which Ansible first looks for short names once it has read these plays. */
  readonly defaultCollection: string | undefined;
}

type FolderOpener = (path: string, run?: RunCollections) => PlaybookFolder;

/** Returns a function that lists the plays of a playbook. */
export function playReader(
  files: ProjectFiles,
  folderOf: FolderOpener,
): (path: string) => Omit<Playbook, 'path'> {
  const { system } = files;
  const read = importReader(files, folderOf);
  return (path) => {
    const folder = folderOf(path);
    const hasCollections =
      system.kindOf(join(folder.path, 'collections', 'ansible_collections')) === 'folder';
    // Reading a playbook of a collection makes that the *default collection*, in which Ansible first looks for roles.
    // `atLoad` is the default when a play is read, and `atEnd` when all plays have been read:
    //
    //     - hosts: web                        # `atLoad` is undefined, and `atEnd` is `acme.db`
    //     - import_playbook: acme.db.setup
    //     - hosts: db                         # both are `acme.db`
    const enclosing = findCollectionAround(system, folder, path);
    const run = {
      atLoad: enclosing,
      atEnd: enclosing,
      // Ansible also finds the collections beside the playbook that is run.
      start: hasCollections ? folder.path : undefined,
    };
    const firstReading = read(path, [], run);
    // If an import has changed the default collection, `atEnd` was wrong, and the plays are read again with the final
    // value.
    const { paths, plays } =
      firstReading.defaultCollection === enclosing
        ? firstReading
        : read(path, [], { ...run, atEnd: firstReading.defaultCollection });
    return {
      paths: [...paths],
      plays: plays.map(({ play }) => play),
      imports: plays.map(({ imports }) => imports),
    };
  };
}

/**
 * Returns a function that reads a playbook and, recursively, its imports. `importVars` are the `vars` of the imports
 * that lead to it, innermost first. Equal calls give the same plays.
 */
function importReader(
  files: ProjectFiles,
  folderOf: FolderOpener,
): (path: string, importVars: readonly MapNode[], run: RunCollections) => ReadPlays {
  const { system } = files;
  // The plays depend on the file, on `importVars` and on `run`. The folder stands for `run` in the key, since
  // `folderOf` gives one object for each combination of a folder and a run.
  const cache = new Map<PlaybookFolder, Map<string, ReadPlays>>();
  // The playbooks that are being read, from the outermost to the current one.
  const importing = new Set<string>();
  const follow = importFollower(files, importing);
  const read = (path: string, importVars: readonly MapNode[], run: RunCollections): ReadPlays => {
    const ofFolder = memo(cache, folderOf(path, run), () => new Map<string, ReadPlays>());
    const realPath = system.realPath(path);
    return memo(ofFolder, [realPath, ...importVars.map(keyOfSpan)].join('\n'), () => {
      importing.add(realPath);
      // Each import may change the default collection, also for the plays after it.
      let defaultCollection = run.atLoad;
      const paths = new Set([path]);
      const plays: ImportedPlay[] = [];
      for (const node of listEntries(files, path)) {
        const folder = folderOf(path, { ...run, atLoad: defaultCollection });
        const target = findImportTarget(node);
        if (target === undefined) {
          const play = { name: stringAt(node, 'name'), node, folder, importVars };
          if (nodeAt(node, 'hosts')) plays.push({ play, imports: [] });
          continue;
        }
        const vars = [...mapsOf(nodeAt(node, 'vars')), ...importVars];
        const importedPath = follow(target, folder, vars);
        if (importedPath === undefined) continue;
        const atLoad = findCollectionAround(system, folder, importedPath) ?? defaultCollection;
        const imported = read(importedPath, vars, { ...run, atLoad });
        defaultCollection = imported.defaultCollection;
        for (const innerPath of imported.paths) paths.add(innerPath);
        const keywords = keywordsOf(node);
        for (const { play, imports } of imported.plays)
          plays.push({ play, imports: [...keywords, ...imports] });
      }
      importing.delete(realPath);
      return { paths, plays: limitRepeats(files, plays), defaultCollection };
    });
  };
  return read;
}

/** The value of `import_playbook`. Undefined for an entry that is a play. */
function findImportTarget({ entries }: MapNode): Node | undefined {
  return entries.find(({ key }) => shortPluginName(key) === 'import_playbook')?.value;
}

/** The plays and imports of a file. Nobody knows where a play without `hosts` was meant to run, so it is a gap. */
function listEntries(files: ProjectFiles, path: string): readonly MapNode[] {
  const { root } = files.parseIf(path);
  if (root === undefined || root.kind === 'null') return [];
  if (root.kind !== 'list') {
    noteWrongKind(files, root, 'a list of plays');
    return [];
  }
  const entries = mapsOf(root);
  const withoutHosts = entries.find(
    (node) =>
      [...taskSections, 'roles'].some((key) => nodeAt(node, key)) &&
      !node.entries.some(({ key }) => key === 'hosts' || key.endsWith('import_playbook')),
  );
  const { name } = root.source;
  if (withoutHosts)
    files.note('invalid', name, withoutHosts, `\`${name}\` has a play without \`hosts\``);
  return entries;
}

/**
 * Returns a function that gives the path of an import. It gives undefined for a missing playbook, a cycle, or too many
 * imports. `importing` has the playbooks around the import.
 */
function importFollower(
  files: ProjectFiles,
  importing: ReadonlySet<string>,
): (target: Node, folder: PlaybookFolder, vars: readonly MapNode[]) => string | undefined {
  const { system } = files;
  // An import with `vars` is read anew for each set of variables, so the number of such imports is limited.
  let importsWithVars = 0;
  return (target, folder, vars) => {
    const path = locatePlaybook(files, target, folder, vars);
    if (path === undefined) return undefined;
    const name = displayName(system, path);
    if (importing.has(system.realPath(path)))
      files.note('cycle', name, target, `the playbook \`${name}\` imports itself`);
    else if (importing.size >= maxDepth || (vars.length > 0 && ++importsWithVars > maxImports))
      files.note('limit', 'imports', target, `there are too many imports to follow \`${name}\``);
    else return path;
    return undefined;
  };
}

interface ImportedPlay {
  readonly play: Play;
  /** The `when` and `tags` of the imports that lead to the play, outermost first. */
  readonly imports: readonly MapNode[];
}

/** What the plays inherit from an import. Empty if that is nothing. */
function keywordsOf(node: MapNode): readonly MapNode[] {
  const entries = node.entries.filter(({ key }) => key === 'when' || key === 'tags');
  return entries.length === 0 ? [] : [{ ...node, entries }];
}

/**
 * If each playbook imports the next one twice, the repeats of a play double with each level. If there are more than
 * `maxImports` repeats, only the last occurrence of each play is kept.
 */
function limitRepeats(
  files: ProjectFiles,
  plays: readonly ImportedPlay[],
): readonly ImportedPlay[] {
  const distinct = lastOfEach(plays, (imported) => imported.play);
  const [first] = distinct;
  if (first === undefined || plays.length - distinct.length <= maxImports) return plays;
  files.note('limit', 'imports', first.play.node, 'there are too many imports to follow each run');
  return distinct;
}

/**
 * The path that the value of an `import_playbook` names. If there is none that may be read, it records a gap and
 * returns undefined.
 */
export function locatePlaybook(
  files: ProjectFiles,
  target: Node,
  folder: PlaybookFolder,
  vars: readonly MapNode[],
): string | undefined {
  // Older versions accept parameters after the name, as in `db.yml port=80`.
  const written =
    textOf(target)
      ?.trim()
      .replace(/(\.ya?ml) .*$/s, '$1') ?? '';
  const name = resolveOnLoading(written, target, { files, folder }, () => vars);
  const localPath = resolve(folder.path, name);
  const path =
    findCollectionPlaybook(files.system, folder, name) ??
    (files.isFile(localPath) ? localPath : undefined);
  const playbook = { name: written, span: target, noun: 'playbook' } as const;
  if (isTemplated(name)) noteUnfound(files, 'templated', playbook);
  else if (path === undefined) {
    const reason = /\.ya?ml$/.test(name) ? 'does not exist' : 'is not installed';
    if (!notePlaybookInSubmodule(files, folder, { ...playbook, path: localPath }))
      files.note('missing-playbook', written, target, `the playbook \`${written}\` ${reason}`);
  } else if (!files.admits(path)) noteUnfound(files, 'outside', playbook);
  else return path;
  return undefined;
}

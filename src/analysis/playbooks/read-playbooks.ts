/** Reads the plays of a playbook, with those of the playbooks that it imports. */
import { join, resolve } from 'node:path';
import { itemAt } from '../../base/data/arrays.js';
import { memo } from '../../base/data/memo.js';
import { displayName } from '../../base/source/display-name.js';
import { shortPluginName } from '../../base/text/ansible-names.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { MapNode, Node } from '../../formats/yaml/node.js';
import { notePlaybookInSubmodule } from './absent-submodules.js';
import { findCollectionAround, findCollectionPlaybook } from './collections.js';
import { mapsOf, textOf } from './fields.js';
import { resolveOnLoading } from './loading-names.js';
import type { Play, Playbook, PlaybookFolder, RunCollections } from './model.js';
import { isTemplated } from '../jinja/name-pattern.js';
import { noteWrongKind, type ProjectFiles } from './project-files.js';
import { taskSections } from './tasks.js';

/** How deeply playbooks, task files and roles may include each other. */
export const maxDepth = 64;
const maxImports = 2000;

/** The plays of a playbook, and Ansible's default collection after it has read them. */
interface ReadPlays extends Omit<Playbook, 'path'> {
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
    const enclosing = findCollectionAround(system, folder, path);
    const run = {
      atLoad: enclosing,
      atEnd: enclosing,
      start: hasCollections ? folder.path : undefined,
    };
    const first = read(path, [], run);
    // An import can change the default collection for the whole run. If one does, the plays are read again with the final value.
    const { paths, plays, imports } =
      first.defaultCollection === enclosing
        ? first
        : read(path, [], { ...run, atEnd: first.defaultCollection });
    return { paths, plays, imports };
  };
}

function importReader(
  files: ProjectFiles,
  folderOf: FolderOpener,
): (path: string, importVars: readonly MapNode[], run: RunCollections) => ReadPlays {
  const { system } = files;
  const results = new Map<PlaybookFolder, Map<string, ReadPlays>>();
  const importing = new Set<string>();
  const follow = importFollower(files, importing);
  const read = (path: string, importVars: readonly MapNode[], run: RunCollections): ReadPlays => {
    const varsKey = importVars.map(({ source, start }) => `${source.path}:${start}`);
    const ofFolder = memo(results, folderOf(path, run), () => new Map<string, ReadPlays>());
    return memo(ofFolder, [system.realPath(path), ...varsKey].join('\n'), () => {
      importing.add(system.realPath(path));
      let defaultCollection = run.atLoad;
      const paths = new Set([path]);
      const plays = listEntries(files, path).flatMap((node): readonly ImportedPlay[] => {
        const folder = folderOf(path, { ...run, atLoad: defaultCollection });
        const target = node.entries.find(
          (entry) => shortPluginName(entry.key) === 'import_playbook',
        );
        const name = textOf(nodeAt(node, 'name'));
        if (target === undefined)
          return nodeAt(node, 'hosts') === undefined
            ? []
            : [{ play: { name, node, folder, importVars }, imports: [] }];
        const vars = [...mapsOf(nodeAt(node, 'vars')), ...importVars];
        const next = follow(target.value, folder, vars);
        if (next === undefined) return [];
        const atLoad = findCollectionAround(system, folder, next) ?? defaultCollection;
        const imported = read(next, vars, { ...run, atLoad });
        defaultCollection = imported.defaultCollection;
        for (const other of imported.paths) paths.add(other);
        const keywords = keywordsOf(node);
        return imported.plays.map((play, index) => ({
          play,
          imports: [...keywords, ...itemAt(imported.imports, index)],
        }));
      });
      importing.delete(system.realPath(path));
      const kept = limitRepeats(files, plays);
      return {
        paths: [...paths],
        plays: kept.map(({ play }) => play),
        imports: kept.map(({ imports }) => imports),
        defaultCollection,
      };
    });
  };
  return read;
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
  const lost = entries.find(
    (node) =>
      [...taskSections, 'roles'].some((key) => nodeAt(node, key)) &&
      !node.entries.some(({ key }) => key === 'hosts' || key.endsWith('import_playbook')),
  );
  const { name } = root.source;
  if (lost) files.note('invalid', name, lost, `\`${name}\` has a play without \`hosts\``);
  return entries;
}

/** Returns a function that gives the path of an import, unless it must not be followed. `importing` has the playbooks around it. */
function importFollower(
  files: ProjectFiles,
  importing: ReadonlySet<string>,
): (target: Node, folder: PlaybookFolder, vars: readonly MapNode[]) => string | undefined {
  const { system } = files;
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
  readonly imports: readonly MapNode[];
}

/** What the plays inherit from an import. Empty if that is nothing. */
function keywordsOf(node: MapNode): readonly MapNode[] {
  const entries = node.entries.filter(({ key }) => key === 'when' || key === 'tags');
  return entries.length === 0 ? [] : [{ ...node, entries }];
}

/** Imports can double the runs of a play with each level. Beyond the limit, each play runs once. */
function limitRepeats(
  files: ProjectFiles,
  plays: readonly ImportedPlay[],
): readonly ImportedPlay[] {
  const distinct = [...new Map(plays.map((one) => [one.play, one])).values()];
  const [first] = distinct;
  if (first === undefined || plays.length - distinct.length <= maxImports) return plays;
  files.note('limit', 'imports', first.play.node, 'there are too many imports to follow each run');
  return distinct;
}

export function locatePlaybook(
  files: ProjectFiles,
  target: Node,
  folder: PlaybookFolder,
  vars: readonly MapNode[],
): string | undefined {
  // Older versions accept parameters after the name.
  const written =
    textOf(target)
      ?.trim()
      .replace(/(\.ya?ml) .*$/s, '$1') ?? '';
  const name = resolveOnLoading(written, target, { files, folder }, () => vars);
  const plain = resolve(folder.path, name);
  const path =
    findCollectionPlaybook(files.system, folder, name) ??
    (files.system.kindOf(plain) === 'file' ? plain : undefined);
  const note = (kind: 'templated' | 'missing-playbook' | 'outside', reason: string): void => {
    files.note(kind, written, target, `the playbook \`${written}\` ${reason}`);
  };
  if (isTemplated(name)) note('templated', 'has a name that only a run decides');
  else if (path === undefined) {
    if (!notePlaybookInSubmodule(files, folder, { name: written, span: target, path: plain }))
      note('missing-playbook', /\.ya?ml$/.test(name) ? 'does not exist' : 'is not installed');
  } else if (!files.admits(path)) note('outside', 'is outside the project');
  else return path;
  return undefined;
}

/**
 * A project as plain text, for the questions that need no understanding of its files: which
 * are links, and where a path, a group or a host is mentioned. Documentation and comments do not count.
 */
import { basename, dirname } from 'node:path';
import { memo, once, oncePerObject } from '../../base/data/memo.js';
import type { Source, Span } from '../../base/source/source.js';
import { listProjectFiles } from '../playbooks/all-files.js';
import type { Project } from '../playbooks/model.js';
import { classifyPath, findVarsParent } from '../../ansible/files/path-kind.js';
import { withRealFolder } from './vars-paths.js';

export interface ProjectText {
  /** For each real path, the links that lead to it. The folders of a link's own path are resolved. */
  listLinks(): ReadonlyMap<string, readonly string[]>;
  /** The lines that contain a match of `pattern`, in all files or in those whose path matches `paths`. */
  findLines(pattern: RegExp, paths?: RegExp): readonly Span[];
}

const documentation = /^(?:README|LICENSE|CHANGELOG)|\.(?:md|rst|adoc|license)$/i;
const sample = /(?:^|[._-])(?:sample|example|dist)(?:\.(?:ya?ml|json))?$|^_(?:sample|example)/i;
const backup = /~$|\.(?:bak|orig|old|swp|disabled|off|retry|rej)$/;

/** Whether the name is that of a README, of a sample that is meant to be copied, or of a backup. */
export function isNotForAnsible(path: string): boolean {
  return [documentation, sample, backup].some((pattern) => pattern.test(basename(path)));
}

/** The lines of one file that contain a match of `pattern`, and are no comments. */
export function findLinesIn(source: Source, pattern: RegExp): readonly Span[] {
  return [...source.text.matchAll(/^.+/gm)]
    .filter(([line]) => pattern.test(line) && !/^\s*#/.test(line))
    .map(({ 0: line, index }) => ({ source, start: index, end: index + line.length }));
}

export const openProjectText = oncePerObject((project: Project): ProjectText => {
  const { files } = project;
  const { system } = files;
  const findLines: ProjectText['findLines'] = (pattern, paths) =>
    listProjectFiles(project).flatMap((path) => {
      if (documentation.test(basename(path)) || classifyPath(project, path).isInCollections)
        return [];
      if (paths?.test(path) === false) return [];
      const source = files.readIf(path, (text) => pattern.test(text));
      return source === undefined ? [] : findLinesIn(source, pattern);
    });
  const listLinks = once(() => {
    const paths = new Set(listProjectFiles(project));
    // The folder of a group or host may be a link too.
    for (const path of paths)
      if (findVarsParent(project, dirname(path)) !== undefined) paths.add(dirname(path));
    const links = new Map<string, string[]>();
    for (const path of paths) {
      const place = withRealFolder(system, path);
      const target = system.realPath(path);
      if (place !== target) memo(links, target, () => []).push(place);
    }
    return links;
  });
  return { listLinks, findLines };
});

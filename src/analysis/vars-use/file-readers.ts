/**
 * Finds what reads a variables file by its path, and not as the file of its group or host. Such a file is in use even if
 * that group or host does not exist. The reader may be a play with `vars_files: [group_vars/common.yml]`, a link, or a path
 * in a task, a variable or a script.
 * A path with a template counts if `group_vars/` or `host_vars/` is written out in it. Each template can stand for text
 * within one name, but not for a `/`.
 */
import { memo, once, oncePerKey } from '../../base/data/memo.js';
import { pathAndParents } from '../../base/source/path-and-parents.js';
import { textAt, type Span } from '../../base/source/source.js';
import { listLoadedFiles } from '../playbooks/loaded-files.js';
import type { Project } from '../playbooks/model.js';
import { fitsPattern, replaceTemplates, wildcard } from '../jinja/name-pattern.js';
import type { ProjectText } from './project-text.js';
import { withRealFolder } from './vars-paths.js';

export interface FileReader {
  /** False if only a template or a wildcard matches the file. */
  readonly isCertain: boolean;
  /** Where the path is written. Undefined for a link. */
  readonly span: Span | undefined;
}

/** Returns a function that finds the most certain reader of a file in a variables folder. */
export function findFileReaders(
  project: Project,
  text: ProjectText,
): (path: string) => FileReader | undefined {
  const { system } = project.files;
  // Maps the real path of a file to the places that load it, as `vars_files`, `include_vars` and lookups do.
  const loads = once(() => {
    const byPath = new Map<string, FileReader[]>();
    for (const { paths, span, isTemplated, text: written } of listLoadedFiles(project))
      if (!isTemplated || varsFolder.test(written))
        for (const path of paths)
          memo(byPath, path, () => []).push({ isCertain: !isTemplated, span });
    return byPath;
  });
  const mentions = once(() => text.findLines(varsFolder).flatMap(listMentionedPaths));
  return oncePerKey((path) => {
    // `place` is where the file or link itself lies, and `target` what it leads to. They differ only for a link.
    const place = withRealFolder(system, path);
    const target = system.realPath(path);
    // The end of the path, from `group_vars` or `host_vars` on.
    const segments = path.split('/');
    const inFolder = segments.slice(segments.findLastIndex((name) => varsFolder.test(`${name}/`)));
    // The other links that lead to the file, or to one of its folders below the variables folder.
    const linked = pathAndParents(target)
      .slice(0, inFolder.length - 1)
      .flatMap((part) => text.listLinks().get(part) ?? [])
      .filter((link) => link !== place && !path.startsWith(`${link}/`));
    const candidates: readonly FileReader[] = [
      ...(loads().get(target) ?? []),
      // If the file is a link itself, it is uncertain whether another link to its target leads through it.
      ...linked.map(() => ({ isCertain: place === target, span: undefined })),
      ...mentions().filter(({ parts }) =>
        parts.every((part, index) => fitsPattern(part, inFolder[index] ?? '')),
      ),
    ];
    return candidates.find(({ isCertain }) => isCertain) ?? candidates[0];
  });
}

const varsFolder = /(?<![\w-])(?:group|host)_vars\//;

/**
 * Captures an `@` before a path, the path from `group_vars/` or `host_vars/` on, and the quote or end of line after it.
 * A path counts only with the first or the last of these: as the `@FILE` of `-e`, a whole value, or a whole quoted
 * string.
 */
const wholePath =
  /(?:^\s*-\s+|:\s+|["'=]|(@))(?:[^\s"'@=]{0,200}\/)?((?:group|host)_vars\/[^\s"']+)(?=(["']|\s*(?:$|#))|)/g;

/** The paths into a variables folder in one line. `parts` has, for each name in the path, the texts between its wildcards. */
function listMentionedPaths(
  line: Span,
): readonly (FileReader & { readonly parts: readonly (readonly string[])[] })[] {
  const written = textAt(line);
  if (/^[\s-]*(?:dest|msg|name):/.test(written)) return [];
  // Templates, globs and variables of the shell or of Make all become wildcards.
  const text = replaceTemplates(written).replace(/\*+|\$\{\w+\}|\$\(\w+\)|\$\w+/g, wildcard);
  return [...text.matchAll(wholePath)].flatMap(([, at, path = '', ending]) => {
    const parts = path.split('/').filter((part) => part !== '');
    if (parts.length < 2 || (at ?? ending) === undefined) return [];
    const isCertain = !path.includes(wildcard);
    return { isCertain, span: line, parts: parts.map((part) => part.split(wildcard)) };
  });
}

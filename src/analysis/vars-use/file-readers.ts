/**
 * Finds what reads a variables file by its path, and not as the file of its group or host. Such a file is in use even
 * if that group or host does not exist. There are three kinds of *reader*:
 *
 *     vars_files: [group_vars/common.yml]                    # a play or task that loads the file
 *     group_vars/web.yml -> common.yml                       # a link to it
 *     ansible-playbook site.yml -e @group_vars/common.yml    # its path in a task, a variable or a script
 *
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
  projectText: ProjectText,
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
  const mentions = once(() => projectText.findLines(varsFolder).flatMap(listMentionedPaths));
  return oncePerKey((path) => {
    // `place` is where the file or link itself lies, and `target` what it leads to. They differ only for a link.
    const place = withRealFolder(system, path);
    const target = system.realPath(path);
    const segments = path.split('/');
    // The end of the path, such as `['group_vars', 'web', 'db.yml']`.
    const tail = segments.slice(segments.findLastIndex((name) => varsFolder.test(`${name}/`)));
    // The other links that lead to the file, or to one of its folders below the variables folder.
    const otherLinks = pathAndParents(target)
      .slice(0, tail.length - 1)
      .flatMap((part) => projectText.listLinks().get(part) ?? [])
      .filter((link) => link !== place && !path.startsWith(`${link}/`));
    const candidates: readonly FileReader[] = [
      ...(loads().get(target) ?? []),
      // If the file is a link itself, it is uncertain whether another link to its target leads through it.
      ...otherLinks.map(() => ({ isCertain: place === target, span: undefined })),
      // A mentioned path may be shorter than `tail`, and then names a folder around the file.
      ...mentions().filter(({ parts }) =>
        parts.every((part, index) => fitsPattern(part, tail[index] ?? '')),
      ),
    ];
    return candidates.find(({ isCertain }) => isCertain) ?? candidates[0];
  });
}

const varsFolder = /(?<![\w-])(?:group|host)_vars\//;

/**
 * Matches a path into a variables folder, as in `-e @group_vars/a.yml`, `file: ../group_vars/a.yml` and
 * `"group_vars/a.yml"`. It captures the `@` if there is one, the path from `group_vars/` or `host_vars/` on, and the
 * quote or end of line after the path if there is one.
 */
const wholePath =
  /(?:^\s*-\s+|:\s+|["'=]|(@))(?:[^\s"'@=]{0,200}\/)?((?:group|host)_vars\/[^\s"']+)(?=(["']|\s*(?:$|#))|)/g;

/**
 * The paths into a variables folder in one line. `parts` has, for each name in the path, the texts between its
 * wildcards: `group_vars/{{ stage }}.yml` gives `[['group_vars'], ['', '.yml']]`.
 */
function listMentionedPaths(
  line: Span,
): readonly (FileReader & { readonly parts: readonly (readonly string[])[] })[] {
  const written = textAt(line);
  // A destination, a message or the name of a task does not read the file.
  if (/^[\s-]*(?:dest|msg|name):/.test(written)) return [];
  // Templates, globs and variables of the shell or of Make all become wildcards.
  const text = replaceTemplates(written).replace(/\*+|\$\{\w+\}|\$\(\w+\)|\$\w+/g, wildcard);
  return [...text.matchAll(wholePath)].flatMap(([, at, path = '', ending]) => {
    const parts = path.split('/').filter((part) => part !== '');
    // The path must name something inside the folder, and be the `@FILE` of `-e` or a whole value.
    if (parts.length < 2 || (at ?? ending) === undefined) return [];
    const isCertain = !path.includes(wildcard);
    return { isCertain, span: line, parts: parts.map((part) => part.split(wildcard)) };
  });
}

/** The variables files that plays load by name: with `vars_files`, `include_vars` or a lookup. */
import { spellName } from '../../formats/jinja/template-files.js';

import type { Span } from '../../base/source/source.js';
import { partsOf } from '../../formats/jinja/expressions.js';
import { listBranches } from '../jinja/group-operands.js';
import { collectFromExpressions, parseCode, spanOfNode } from '../jinja/parse-code.js';
import { findLookup } from '../jinja/read-access.js';
import { listProjectFiles } from './all-files.js';
import { itemsOf, textOf } from './fields.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import { listCodesOfFile } from './jinja-codes.js';
import {
  joinLocated,
  listSpellings,
  locate,
  type Located,
  type SearchStart,
} from './locate-files.js';
import type { Project, RoleUse, TaskScope, Play } from './model.js';
import { listDistinctScopes, listTasks, type PlacedTask, keyOfFiles } from './scope-files.js';
import { contentsOf } from './scopes.js';
import { nameOfFile } from './tasks.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { memo, oncePerObject } from '../../base/data/memo.js';
import { liesIn } from '../../ansible/files/path-kind.js';

export interface FileReference extends Located {
  readonly how: 'vars_files' | 'include_vars' | 'lookup';
  readonly span: Span;
  /** The name as it is written. In a lookup, each part that is not a string is `{{ … }}`. */
  readonly text: string;
  /** The plays that load it. Those of a lookup are not known. */
  readonly plays: readonly Play[];
}

/** The paths are real paths of files. Lookups are listed only if they name a variables folder. */
export function listLoadedFiles(project: Project): readonly FileReference[] {
  const reference = referenceMaker(project);
  const lookedUp = listLookups(project).map(({ span, text }) => {
    const places = [...new Set(project.plays.map(({ folder }) => folder))].map(
      (folder): SearchStart => ({
        project,
        folder,
        file: span.source.path,
      }),
    );
    const paths = [...new Set(places.flatMap((place) => locate(place, 'files', text).paths))];
    return reference('lookup', span, text, { paths, isTemplated: text.includes('{{') });
  });
  return [...listNamedFiles(project), ...lookedUp];
}

/** Like `listLoadedFiles`, without the lookups, which are found only by reading every file. */
export function listNamedFiles(project: Project): readonly FileReference[] {
  const reference = referenceMaker(project);
  const named = project.plays.flatMap((play) =>
    // Alternatives share the span of their list, as the names of one task do.
    itemsOf(nodeAt(play.node, 'vars_files')).flatMap((entry) =>
      itemsOf(entry).map((item) => {
        const [text, place] = [
          textOf(item) ?? '',
          { project, folder: play.folder, file: item.source.path },
        ];
        return {
          ...reference('vars_files', entry, text, locate(place, 'vars', text)),
          plays: [play],
        };
      }),
    ),
  );
  const scopes = project.plays.flatMap((play) => listDistinctScopes(project, [play]));
  const included = [...groupedBy(scopes, keyOfFiles).values()].flatMap((alike) =>
    listIncludeTasks(project, alike[0]).flatMap((task) =>
      listSpellings(nameOfFile(task), task).map((text) => ({
        ...reference(
          'include_vars',
          task.node,
          text,
          locateEachWay(task, (place) => locate(place, 'vars', text)),
        ),
        plays: alike.map(({ play }) => play),
      })),
    ),
  );
  return [...named, ...included];
}

function referenceMaker(
  project: Project,
): (how: FileReference['how'], span: Span, text: string, located: Located) => FileReference {
  return (how, span, text, { paths, isTemplated, isCut }) => ({
    ...(isCut && { isCut }),
    how,
    span,
    text,
    plays: [],
    isTemplated,
    paths: enterFolders(project, paths).map((path) => project.files.system.realPath(path)),
  });
}

export function listIncludeTasks(project: Project, scope: TaskScope): readonly PlacedTask[] {
  return listTasks(project, scope, (text) => /(?:include|load)_vars/.test(text)).filter(
    ({ action }) => action === 'include_vars',
  );
}

/** Scopes with the same files share the answer, so it covers each way in which a play reaches the role. */
function locateEachWay({ place }: PlacedTask, locateAt: (place: SearchStart) => Located): Located {
  const ways = place.role && listWays(place.project).get(place.role.path);
  return joinLocated(
    [...(ways?.values() ?? [[]])].map((parents) => locateAt({ ...place, parents })),
  );
}

const listWays = oncePerObject((project: Project) => {
  const ways = new Map<string, Map<string, readonly RoleUse[]>>();
  for (const { use, parents } of project.plays.flatMap((play) => contentsOf(project, play).scopes))
    if (use !== undefined)
      memo(ways, use.role.path, () => new Map()).set(
        parents.map(({ role }) => role.path).join('\n'),
        parents,
      );
  return ways;
});

function enterFolders({ files }: Project, paths: readonly string[]): readonly string[] {
  return paths.flatMap((path) =>
    files.system.kindOf(path) === 'folder' && files.admits(path) ? files.listFiles(path) : path,
  );
}

function listLookups(project: Project): readonly { span: Span; text: string }[] {
  const namesFolder = (text: string): boolean => /(?:group|host)_vars/.test(text);
  const mayHaveCode = (path: string): boolean =>
    /\.(?:ya?ml|j2)$/.test(path) || liesIn(project, path, 'templates', 'group_vars', 'host_vars');
  return listProjectFiles(project)
    .filter(mayHaveCode)
    .flatMap((path) => {
      const source = project.files.readIf(
        path,
        (text) => namesFolder(text) && /\b(?:lookup|query|q) *\(/.test(text),
      );
      if (source === undefined) return [];
      return listCodesOfFile(project, source)
        .filter(({ value }) => namesFolder(value))
        .flatMap((code) =>
          collectFromExpressions(parseCode(code).statements, (node) =>
            (findLookup(node) === undefined ? [] : partsOf(node))
              .flatMap(listBranches)
              .map(spellName)
              .filter(namesFolder)
              .map((name) => ({
                span: spanOfNode(code, node),
                text: name.replaceAll(/[*?]/g, '{{ … }}'),
              })),
          ),
        );
    });
}

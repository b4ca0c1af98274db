/**
 * Lists the variables files that plays load by name, with `vars_files`, `include_vars` or a lookup. No template is
 * evaluated: `include_vars: "{{ os }}.yml"` leads to every file that fits.
 */
import { spellName } from '../../formats/jinja/template-files.js';

import type { Span } from '../../base/source/source.js';
import { partsOf } from '../../formats/jinja/expressions.js';
import { listBranches } from '../jinja/group-operands.js';
import { collectFromExpressions, parseCode, spanOfNode } from '../jinja/parse-code.js';
import { findLookup } from '../jinja/read-access.js';
import { listProjectFiles } from './all-files.js';
import { itemsAt, itemsOf, textOf } from './fields.js';
import { listCodesOfFile } from './jinja-codes.js';
import {
  joinLocated,
  listSpellings,
  locate,
  type Located,
  type SearchStart,
  startOfPlay,
} from './locate-files.js';
import { type Project, type RoleUse, type TaskScope, type Play, listPlayFolders } from './model.js';
import {
  listDistinctScopes,
  listTasks,
  type PlacedTask,
  keyOfFiles,
  listScopes,
} from './scope-files.js';
import { nameOfFile } from './tasks.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { memo, oncePerObject } from '../../base/data/memo.js';
import { liesIn } from '../../ansible/files/path-kind.js';

/** One name of a file, with the files that it leads to. */
export interface FileReference extends Located {
  readonly how: 'vars_files' | 'include_vars' | 'lookup';
  readonly span: Span;
  /** The name as it is written. In a lookup, each part that is not a string is `{{ … }}`. */
  readonly text: string;
  /** The plays that load it. Those of a lookup are not known. */
  readonly plays: readonly Play[];
}

/** The names in `vars_files` and `include_vars`, and the lookups that name a path in `group_vars` or `host_vars`. */
export function listLoadedFiles(project: Project): readonly FileReference[] {
  const lookedUp = listLookups(project).map(({ span, text }) => {
    const located = listPlayFolders(project).map((folder) =>
      locate({ project, folder, file: span.source.path }, 'files', text),
    );
    const { paths } = joinLocated(located);
    return withRealFiles(project, {
      how: 'lookup',
      span,
      text,
      plays: [],
      paths,
      isTemplated: text.includes('{{'),
    });
  });
  return [...listNamedFiles(project), ...lookedUp];
}

/** Like `listLoadedFiles`, without the lookups, which are found only by reading every file. */
export function listNamedFiles(project: Project): readonly FileReference[] {
  return project.files.keep(project, () => findNamedFiles(project));
}

function findNamedFiles(project: Project): readonly FileReference[] {
  const ofVarsFiles = project.plays.flatMap((play) =>
    // An entry may be a list of alternatives. They share the span of that list, as the names of one task do.
    itemsAt(play.node, 'vars_files').flatMap((span) =>
      itemsOf(span).map((item): FileReference => {
        const text = textOf(item) ?? '';
        return {
          how: 'vars_files',
          span,
          text,
          plays: [play],
          ...locate(startOfPlay(project, play), 'vars', text),
        };
      }),
    ),
  );
  // A scope is one use of a role, or the tasks of a play outside roles. Many plays use the same role, so the tasks of
  // scopes with the same files are read once, and count for all their plays.
  const scopes = project.plays.flatMap((play) => listDistinctScopes(project, [play]));
  const ofIncludeVars = [...groupedBy(scopes, keyOfFiles).values()].flatMap((scopesWithSameFiles) =>
    listIncludeTasks(project, scopesWithSameFiles[0]).flatMap((task) =>
      // For a name such as `{{ item }}`, `listSpellings` gives the strings in the task's loop and `vars`.
      listSpellings(nameOfFile(task), task).map((text): FileReference => ({
        how: 'include_vars',
        span: task.node,
        text,
        plays: scopesWithSameFiles.map(({ play }) => play),
        ...locateForAllCallers(task.place, text),
      })),
    ),
  );
  return [...ofVarsFiles, ...ofIncludeVars].map((reference) => withRealFiles(project, reference));
}

/** Replaces each folder among the paths with its files, and resolves links. */
function withRealFiles({ files }: Project, reference: FileReference): FileReference {
  const paths = reference.paths.flatMap((path) =>
    files.isFolder(path) && files.admits(path) ? files.listFiles(path) : path,
  );
  return { ...reference, paths: paths.map(files.realPath) };
}

const loadsVars = (text: string): boolean => /(?:include|load)_vars/.test(text);

/** The `include_vars` tasks of a play or role. */
export function listIncludeTasks(project: Project, scope: TaskScope): readonly PlacedTask[] {
  return listTasks(project, scope, loadsVars).filter(({ action }) => action === 'include_vars');
}

/**
 * A role also finds files in the roles that call it. This tries every chain of callers that the project has for the
 * role. A task outside roles has just the empty chain.
 */
function locateForAllCallers(place: SearchStart, name: string): Located {
  const chains = place.role && indexCallerChains(place.project).get(place.role.path);
  return joinLocated(
    [...(chains?.values() ?? [[]])].map((parents) => locate({ ...place, parents }, 'vars', name)),
  );
}

/** Maps the path of a role to the distinct chains of roles through which plays reach it. */
const indexCallerChains = oncePerObject((project: Project) => {
  const chains = new Map<string, Map<string, readonly RoleUse[]>>();
  for (const { use, parents } of listScopes(project)) {
    const key = parents.map(({ role }) => role.path).join('\n');
    if (use) memo(chains, use.role.path, () => new Map()).set(key, parents);
  }
  return chains;
});

/** The names in lookups such as `lookup('file', 'group_vars/' ~ name)`. */
function listLookups(project: Project): readonly { span: Span; text: string }[] {
  const mentionsVarsFolder = (text: string): boolean => /(?:group|host)_vars/.test(text);
  const mayHaveCode = (path: string): boolean =>
    /\.(?:ya?ml|j2)$/.test(path) || liesIn(project, path, 'templates', 'group_vars', 'host_vars');
  return listProjectFiles(project)
    .filter(mayHaveCode)
    .flatMap((path) => {
      const source = project.files.readIf(
        path,
        (text) => mentionsVarsFolder(text) && /\b(?:lookup|query|q) *\(/.test(text),
      );
      if (source === undefined) return [];
      return listCodesOfFile(project, source)
        .filter(({ value }) => mentionsVarsFolder(value))
        .flatMap((code) =>
          collectFromExpressions(parseCode(code).statements, (node) =>
            // Each branch of each argument is spelled as a glob: `'group_vars/' ~ name` gives `group_vars/*`.
            (findLookup(node) === undefined ? [] : partsOf(node))
              .flatMap(listBranches)
              .map(spellName)
              .filter(mentionsVarsFolder)
              .map((name) => ({
                span: spanOfNode(code, node),
                text: name.replaceAll(/[*?]/g, '{{ … }}'),
              })),
          ),
        );
    });
}

/**
 * Lists the files among which a run chooses the `src` of `template` or `copy`, mostly by the operating system:
 *
 *     src: "{{ ansible_os_family }}.conf.j2"    # the templates that end in `.conf.j2`
 *
 * Two things are listed in turn: the names that `src` may give, and the files that fit these names. Each list has the
 * type `Spellings`, and is undefined if it cannot be complete.
 */
import { isAbsolute } from 'node:path';
import { stringAt, stringsIn, textOf } from '../playbooks/fields.js';
import { locate } from '../playbooks/locate-files.js';
import { isTemplated } from '../jinja/name-pattern.js';
import { templateAt } from '../playbooks/nodes.js';
import { findLoop, listLoopVariables } from '../playbooks/tasks.js';
import { findSearch, follow, placeOf, subfolderOf } from './find-files.js';
import { variablesAt } from './read.js';
import { anyOf, spellTemplate, type Spellings } from './spellings.js';
import type { TaskStep } from './trace.js';
import { mapIterations } from './loops.js';
import { sharedAt } from './shared-at.js';

/**
 * The files for all items of the task's loop. Undefined if `src` has no template, or may name other files too.
 * `sharedAt` computes the list once for all hosts that are alike at this task.
 */
export function listPossibleSources(step: TaskStep, host: string): readonly string[] | undefined {
  return sharedAt(step, listPossibleSources, (asked) => locateAll(step, asked))(host);
}

function writtenSource({ task }: TaskStep): string {
  return stringAt(task.args, 'src') ?? '';
}

function locateAll(step: TaskStep, host: string): readonly string[] | undefined {
  const text = writtenSource(step);
  if (!isTemplated(text)) return undefined;

  // Only the loop `with_fileglob` counts here. The filter `fileglob` starts in the working directory, which is unknown.
  const globs = findLoop(step.task)?.key === 'with_fileglob' ? listGlobs(step, host) : undefined;
  // For each iteration of the loop, the first of these that can be listed: the files of a `first_found` in `src`, the
  // files for each text that `src` may give, and the files of the globs. `anyOf` joins the lists of all iterations, and
  // is undefined if one of them is.
  const paths = anyOf(
    mapIterations(
      step,
      host,
      (variables) =>
        findSearch(step, variables, text)?.paths ??
        locateNames(step, subfolderOf(step), spellTemplate({ step, host, variables, text })) ??
        locateNames(step, 'files', globs),
    ),
  );
  const { files } = step.run.project;
  const isFile = (path: string): boolean => files.admits(path) && files.isFile(path);
  return paths?.every(isFile) ? paths : undefined;
}

/** The paths of the files that fit the names. Undefined if a name may lead out of the project. */
function locateNames(step: TaskStep, subfolder: string, names: Spellings): Spellings {
  const lists = names?.map((name) => {
    const { paths } = locate(placeOf(step), subfolder, name);
    const mayLieOutside = isAbsolute(name) || /^~|\.\.\//.test(name);
    return paths.length === 0 && mayLieOutside ? undefined : paths;
  });
  return lists && anyOf(lists);
}

/** Without white space: `{{patterns|map('fileglob')|flatten}}`, perhaps with `|map('realpath')`. */
const globbingLoop =
  /^\{\{(\w+)\|map\(["'][\w.]*fileglob["']\)\|flatten(?:\|map\(["'][\w.]*realpath["']\))?\}\}$/;

/**
 * If `src` is `{{ item }}` in a loop over `fileglob`, gives the patterns of that loop. Each wildcard becomes a
 * template, so that `locate` can search for it: `conf/*.cfg` gives `conf/{{ any }}.cfg`.
 */
export function listGlobs(step: TaskStep, host: string): Spellings {
  const loop = findLoop(step.task);
  const [item = ''] = listLoopVariables(step.task);
  if (loop === undefined || writtenSource(step).replaceAll(' ', '') !== `{{${item}}}`)
    return undefined;
  const patternsVariable = globbingLoop.exec(textOf(loop.value)?.replaceAll(/\s/g, '') ?? '')?.[1];
  if (patternsVariable === undefined && loop.key !== 'with_fileglob') return undefined;
  const variables = variablesAt({ step, host });
  // `follow` replaces `{{ patterns }}` by the list that is written for that variable.
  const terms = follow(
    variables,
    patternsVariable ? templateAt(loop, `{{ ${patternsVariable} }}`) : loop.value,
  );
  const globs = anyOf(
    stringsIn([terms]).map((text) => spellTemplate({ step, host, variables, text })),
  );
  return globs?.map((glob) => glob.replaceAll(/[*?]|\[[^[\]]*\]/g, '{{ any }}'));
}

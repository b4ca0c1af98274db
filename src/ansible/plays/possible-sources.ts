/** The files among which a run chooses the `src` of `template` or `copy`, mostly by the operating system. */
import { isAbsolute } from 'node:path';
import { stringsIn } from '../playbooks/fields.js';
import { locate } from '../playbooks/locate-files.js';
import { isTemplated } from '../playbooks/name-pattern.js';
import { findLoop, listLoopVariables, nameOfFile } from '../playbooks/tasks.js';
import { findSearch, placeOf } from './find-files.js';
import { listIterations, withItem } from './loops.js';
import { variablesAt } from './read.js';
import { anyOf, spellTemplate, type Spellings } from './spellings.js';
import type { TaskStep } from './trace.js';

/** The files for all items of the task's loop. Undefined if it may name others. */
export function listPossibleSources(step: TaskStep, host: string): readonly string[] | undefined {
  const { keep, sharing } = step.run.interpreter;
  return keep(step, listPossibleSources, () => sharing.share((asked) => locateAll(step, asked)))(
    host,
  );
}

function locateAll(step: TaskStep, host: string): readonly string[] | undefined {
  const text = nameOfFile(step.task);
  if (!isTemplated(text)) return undefined;
  const ofTask = variablesAt({ step, host });
  const subfolder = step.task.action === 'template' ? 'templates' : 'files';
  const paths = anyOf(
    listIterations(step, ofTask).map((iteration) => {
      const variables = withItem(ofTask, iteration);
      return (
        findSearch(step, variables, text)?.paths ??
        locateNames(step, subfolder, spellTemplate({ step, host, variables, text })) ??
        locateNames(step, 'files', listGlobs(step, host))
      );
    }),
  );
  const { files } = step.run.interpreter.project;
  return paths?.every((path) => files.admits(path)) ? paths : undefined;
}

function locateNames(step: TaskStep, subfolder: string, names: Spellings): Spellings {
  const lists = names?.map((name) => {
    const { paths } = locate(placeOf(step), subfolder, name);
    const mayLieOutside = isAbsolute(name) || /^~|\.\.\//.test(name);
    return paths.length === 0 && mayLieOutside ? undefined : paths;
  });
  return lists && anyOf(lists);
}

/** The patterns of `with_fileglob` with a template for each star, if the source is just the item. */
function listGlobs(step: TaskStep, host: string): Spellings {
  const loop = findLoop(step.task);
  const [item = ''] = listLoopVariables(step.task);
  if (loop?.key !== 'with_fileglob' || nameOfFile(step.task).replaceAll(' ', '') !== `{{${item}}}`)
    return undefined;
  const variables = variablesAt({ step, host });
  const globs = anyOf(
    stringsIn([loop.value]).map((text) => spellTemplate({ step, host, variables, text })),
  );
  return globs?.map((glob) => glob.replaceAll(/[*?]|\[[^[\]]*\]/g, '{{ any }}'));
}

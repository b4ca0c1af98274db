/**
 * Decides for `diff` whether an edited file may matter to a `template` or `copy` whose source is only partly known.
 * `src: "{{ build.path }}/app.tar"` may read any `app.tar`, but never `motd.j2`.
 */
import { pathAndParents } from '../../base/source/path-and-parents.js';
import { mayNamePath } from '../jinja/name-pattern.js';
import { walkProject } from '../playbooks/project-walk.js';
import { listRegistered } from '../playbooks/tasks.js';
import { classifyPath } from '../../ansible/files/path-kind.js';
import { listGlobs } from '../plays/possible-sources.js';
import { writesFiles } from '../host-files/task-files.js';
import { segmentsOf } from '../host-files/arguments.js';
import { nameOf } from '../host-files/contents.js';
import type { Segment } from '../host-files/model.js';
import { listProducers } from '../host-files/trace-writers.js';
import { callOf } from './keywords.js';
import { isOpaque } from './compared-calls.js';
import type { Call } from './model.js';
import { wordOfPath, wordsIn } from './words.js';
import { listComputedWords } from './computed-files.js';
import type { Step } from '../plays/trace.js';

/**
 * Whether the unknown parts of a call (one run of a module) may read the file at a real path. The answer is no only if
 * the source is all that is unknown, and its known part rules the file out.
 */
export function mayReadFile(call: Call, host: string, path: string): boolean {
  const { step, args, files } = call;
  // The source as a list of known texts and holes, which are the parts that only a run knows.
  const src = segmentsOf(args.get('src'));
  const lacksSource = files.length > 0 && files.every(({ source }) => source === undefined);
  if (!writesFiles(step) || src === undefined || !lacksSource) return true;
  // A loop over `fileglob` is unknown too, but its patterns say what it finds.
  const globs = listGlobs(step, host);
  // Apart from its files, the call has code that was not evaluated, and that may read anything.
  if (globs === undefined && isOpaque({ ...call, files: [] })) return true;
  if (src[0] && isMadeByRun(step, src[0])) return false;
  const { project, keep } = step.run.interpreter;
  // The source as a pattern, with a template in the place of each unknown part: `{{ x }}/app.tar`.
  const sourcePatterns = globs ?? [nameOf(src, () => '{{ x }}')];
  const fits = (candidate: string): boolean =>
    sourcePatterns.some((name) => mayNamePath(name, candidate, project.files.realPath));
  // `copy` also takes a folder.
  if (step.task.action === 'copy') return pathAndParents(path).some(fits);
  if (fits(path)) return true;
  // A template that fits may include the file. The words of a template are search keys for all that it may read, such
  // as `file /repo/motd.j2` (`words.ts`). `keep` caches them for the task.
  const wordsOfTemplates = keep(step, `words of ${sourcePatterns.join()}`, () => {
    // A template counts if it is in no role, in the role of the task, or in a role that leads to that one.
    const roles = [undefined, ...[step.use, ...step.parents].map((use) => use?.role.path)];
    const templates = walkProject(project.files.all, project.root).files.filter(
      (candidate) => fits(candidate) && roles.includes(classifyPath(project, candidate).role),
    );
    return new Set(templates.flatMap((template) => wordsIn(project).ofTemplate(template)));
  });
  return [wordOfPath(path), ...listComputedWords('near', path)].some((word) =>
    wordsOfTemplates.has(word),
  );
}

/** Whether a part is the path of what a task has downloaded or created, such as `{{ fetched.dest }}`. */
function isMadeByRun(step: Step, part: Segment): boolean {
  if (part.kind !== 'hole') return false;
  return listProducers(step, part.inputs).some(
    ({ task, node }) =>
      task !== undefined &&
      ['fetch', 'get_url', 'tempfile'].includes(callOf(task).module) &&
      listRegistered(node).some(({ name }) =>
        [`${name}.dest`, `${name}.path`].includes(part.written),
      ),
  );
}

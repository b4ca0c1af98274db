/**
 * Finds the files of the project that the arguments of a module name, such as `setup.sh` in `script: setup.sh --force`.
 * They become *inputs* of the call, which are what `diff` compares between two revisions, so an edit of the script
 * changes the task. `template` and `copy` are left out, since their files are rendered.
 *
 * A `step` is the task at one place of a run, and a `job` is that step on one host.
 */
import { isWithin, relativePath } from '../../base/source/relative-path.js';
import { entriesOf } from '../../formats/yaml/look-up.js';
import { inputsOf, decisive, anything } from '../../formats/jinja/template-files.js';
import { isAbsolute } from 'node:path';
import { textOf } from '../playbooks/fields.js';
import { locate } from '../playbooks/locate-files.js';
import { isTemplated } from '../jinja/name-pattern.js';
import { listOwnPlugins } from '../playbooks/own-plugins.js';
import { placeOf } from '../plays/find-files.js';
import type { Step } from '../plays/trace.js';
import type { TemplateScope } from '../templates/scopes.js';
import { listLeaves, isOn } from '../host-files/arguments.js';
import { nameOf, renderTemplateAt } from '../host-files/contents.js';
import type { Inputs, Segment, Input } from '../host-files/model.js';
import { writesFiles } from '../host-files/task-files.js';
import type { Call } from './model.js';
import type { TaskJob } from './job.js';
import { listRegistered } from '../playbooks/tasks.js';
import { indexNames, passesNone } from '../search/name-index.js';

/** These arguments name something on the controller, so even a plain word may be a file or a folder. */
export const sourceKey =
  /^(?:src|source|sources|template|file|patchfile|\w+_(?:src|file|files|template))$/;

/**
 * What a call depends on through the files that it names: their bytes, the names of the files in a folder, and what a
 * template among them reads. `decisive(label, text)` makes an input whose text `diff` compares, and `anything` says
 * that the call may read more. Lists of inputs may be nested.
 */
export function listNamedInputs(
  job: TaskJob,
  scope: TemplateScope,
  module: string,
  args: Call['args'],
): Inputs {
  const { step, access, sources } = job;
  // `writesFiles` is true for `template` and `copy`.
  const mayNameLocalFiles =
    isOn(args.get('remote_src')) !== 'yes' && !namesNoFile(module) && !writesFiles(step);
  const paths = [...(mayNameLocalFiles ? args : [])].flatMap(([key, value]) => {
    const isSource = sourceKey.test(key) || module === 'script';
    return listLeaves(value).flatMap((segments) => listPaths(job, segments, isSource));
  });
  if (module === 'stat' && paths.length > 0 && asksOnlyForExistence(step))
    return paths.map((path) => decisive(relativePath(access.root, path), 'exists'));
  const files = new Set<string>();
  const namesInFolders: Input[] = [];
  for (const path of new Set(paths))
    for (const file of access.files.isFile(path) ? [path] : sources.listBelow(path)) {
      files.add(file);
      // The files of a folder keep their names on the host, unless `assemble` joins them.
      if (file !== path && module !== 'assemble')
        namesInFolders.push(decisive('', relativePath(path, file)));
    }
  const contents = [...files].map((path) => listContentInputs(job, scope, module, path));
  return [...contents, ...namesInFolders, ...(isOwnAction(step, module) ? [anything] : [])];
}

/** The inputs for the bytes of one file, and for what the file reads if the module may render it as a template. */
function listContentInputs(
  job: TaskJob,
  scope: TemplateScope,
  module: string,
  path: string,
): Inputs {
  // `content.unknown` is set if the text of the file is not available.
  const content = job.sources.read(path);
  const ofBytes = [
    content.inputs,
    content.unknown ? [] : [decisive(relativePath(job.access.root, path), content.text)],
  ];
  const mayBeTemplate = mayRender(module) && (content.unknown ?? isTemplated(content.text));
  if (!mayBeTemplate) return ofBytes;
  // The result has `segments`, the pieces of the output, unless the template fails.
  const rendered = renderTemplateAt(job, scope, path);
  return [
    ...ofBytes,
    'segments' in rendered ? inputsOf(rendered.segments) : [rendered.inputs, anything],
  ];
}

/**
 * Whether a task with `stat` cares only that its file exists. It may care about the content too if some file of the
 * project has both the name that the task registers and a field such as `checksum`, as in `result.stat.checksum`.
 */
function asksOnlyForExistence(step: Step): boolean {
  const { project } = step.run;
  const namesField = (text: string): boolean => /\b(?:checksum|size|mtime)\b/.test(text);
  const readers = listRegistered(step.node).flatMap(({ name }) =>
    // `list` gives the files that contain the name, and those that pass a test, here one that no file passes.
    indexNames(project).list(name, passesNone),
  );
  return (
    !isOwnAction(step, 'stat') && !readers.some((path) => project.files.readIf(path, namesField))
  );
}

/** Whether the project has an action plugin of this name. Such a plugin can read any variable. */
export function isOwnAction({ run }: Step, module: string): boolean {
  return listOwnPlugins(run.project).actions.has(module.replace(/^.*\./, ''));
}

/**
 * Whether the module is known to read no file of the project, although an argument may look like a source. The `src` of
 * a firewall is an address, and `sysctl_file` lies on the host.
 */
export function namesNoFile(module: string): boolean {
  return /(?:^|\.)(?:file|fetch|slurp|debug|fail|assert|mount|ufw|iptables|firewalld|sysctl)$/.test(
    module,
  );
}

/** Whether the module may treat a file as a template. That is assumed for each module that we do not know. */
export function mayRender(module: string): boolean {
  return !/^(?:script|shell|command)$|(?:unarchive|synchronize|assemble|patch|copy)$/.test(module);
}

/**
 * The files that one text in an argument names, and for a source also the folders. In a command, any word may be a
 * path.
 */
function listPaths(
  { sources, access, step }: TaskJob,
  segments: readonly Segment[],
  isSource: boolean,
): readonly string[] {
  // Each part that is unknown or secret becomes `{{x}}`.
  const text = nameOf(segments, () => '{{x}}');
  const words = [...new Set(text.split(/[\s"'=]+/))].filter((word) => {
    // An absolute path must lie in the project, and be more than its root.
    if (isAbsolute(word))
      return isWithin(access.root, word) && word.length > access.root.length + 1;
    // A source that starts with `~` or an unknown folder is mostly a path on the host, such as the result of a task.
    if (isSource) return !/^~|^\{\{x\}\}(?:\/|$)/.test(word) && /\w/.test(word);
    // Any other word must look like the name of a file, such as `scripts/setup.sh`.
    return /^[\w./-]*\w\.[a-z]\w*$/i.test(word) && (word.endsWith('.j2') || mayRunLocally(step));
  });
  return words
    .flatMap((word) => locateFile(step, word))
    .filter(sources.mayRead)
    .filter((path) => isSource || access.files.isFile(path));
}

/**
 * Whether a task may run on the controller. On another host, `name: app.service` does not mean the file of that name in
 * the role.
 */
function mayRunLocally({ scope, node }: Step): boolean {
  return [...scope.keywords, node].some((owner) =>
    entriesOf(owner).some(
      ({ key, value }) =>
        key === 'local_action' ||
        (/^(?:delegate_to|connection|hosts)$/.test(key) &&
          /local|127\.0/.test(textOf(value) ?? '')),
    ),
  );
}

/** The paths at which a task finds a name, as a file or as a template. */
export function locateFile(step: Step, name: string): readonly string[] {
  return ['files', 'templates'].flatMap((folder) => locate(placeOf(step), folder, name).paths);
}

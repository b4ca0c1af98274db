/** The files of the project that the arguments of any module name, such as the script of `script`. They are inputs of its call. */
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
import type { Renderer } from '../host-files/renderer.js';
import type { Inputs, Segment } from '../host-files/model.js';
import { writesFiles } from '../host-files/task-files.js';
import type { Call } from './model.js';

/** These arguments name something on the controller, so even a plain word may be a file or a folder. */
export const sourceKey =
  /^(?:src|source|sources|template|file|patchfile|\w+_(?:src|file|files|template))$/;

export function listNamedInputs(
  renderer: Renderer,
  scope: TemplateScope,
  { step, module, args }: Pick<Call, 'step' | 'module' | 'args'>,
): Inputs {
  const isRemote = isOn(args.get('remote_src')) === 'yes' || namesNoFile(module);
  const named = [...(isRemote || writesFiles(step) ? [] : args)].flatMap(([key, value]) => {
    const isSource = sourceKey.test(key) || module === 'script';
    return listLeaves(value).flatMap((leaf) => listPaths(renderer, step, leaf, isSource));
  });
  const below = (path: string): readonly string[] =>
    renderer.access.files.system.kindOf(path) === 'file'
      ? [path]
      : renderer.sources.listBelow(path);
  const contents = [...new Set(named)].map((path) => ({ path, files: below(path) }));
  const paths = contents.flatMap(({ files }) => files);
  // The files of a folder keep their names on the host, unless `assemble` joins them.
  const names = (module === 'assemble' ? [] : contents).flatMap(({ path, files }) =>
    files.flatMap((file) => (file === path ? [] : decisive('', relativePath(path, file)))),
  );
  const inputs = [...new Set(paths)].map((path): Inputs => {
    const content = renderer.sources.read(path);
    const bytes = content.unknown
      ? []
      : [decisive(relativePath(renderer.access.root, path), content.text)];
    if (!mayRender(module) || (content.unknown === undefined && !isTemplated(content.text)))
      return [content.inputs, bytes];
    const rendered = renderTemplateAt(renderer, scope, path);
    return [
      content.inputs,
      bytes,
      'segments' in rendered ? inputsOf(rendered.segments) : [rendered.inputs, anything],
    ];
  });
  return [...inputs, ...names, ...(isOwnAction(step, module) ? [anything] : [])];
}

/** An action plugin can read any variable. */
export function isOwnAction({ run }: Step, module: string): boolean {
  return listOwnPlugins(run.interpreter.project).actions.has(module.replace(/^.*\./, ''));
}

export function namesNoFile(module: string): boolean {
  return /(?:^|\.)(?:file|fetch|slurp|debug|fail|assert|mount)$/.test(module);
}

export function mayRender(module: string): boolean {
  return !/^(?:script|shell|command)$|(?:unarchive|synchronize|assemble|patch|copy)$/.test(module);
}

/** The files that an argument names, and for a source also the folders. In a command, any word may be a path. */
function listPaths(
  { sources, access }: Renderer,
  step: Step,
  leaf: readonly Segment[],
  isSource: boolean,
): readonly string[] {
  const text = nameOf(leaf, () => '{{x}}');
  const words = [...new Set(text.split(/[\s"'=]+/))].filter((word) => {
    if (isAbsolute(word))
      return isWithin(access.root, word) && word.length > access.root.length + 1;
    // A source that starts with a hole is mostly a path on the host, such as the result of a task.
    if (isSource) return !/^~|^\{\{x\}\}(?:\/|$)/.test(word) && /\w/.test(word);
    return /^[\w./-]*\w\.[a-z]\w*$/i.test(word) && (word.endsWith('.j2') || mayRunLocally(step));
  });
  return words
    .flatMap((word) =>
      ['files', 'templates'].flatMap((folder) => locate(placeOf(step), folder, word).paths),
    )
    .filter(sources.mayRead)
    .filter((path) => isSource || access.files.system.kindOf(path) === 'file');
}

/** Elsewhere, `name: app.service` does not mean the file of that name in the role. */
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

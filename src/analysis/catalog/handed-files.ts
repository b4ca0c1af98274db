/** Whether a variable hands a file to code that was not read. `files/{{ inventory_hostname }}/app.conf` is another file on each host. */
import { basename } from 'node:path';
import { nowhere } from '../../base/source/source.js';
import { listInputs, inputsOf } from '../../formats/jinja/template-files.js';
import { locate } from '../playbooks/locate-files.js';
import { placeOf } from '../plays/find-files.js';
import { mayNamePath } from '../jinja/name-pattern.js';
import { templateAt } from '../playbooks/nodes.js';
import type { Verdict } from '../playbooks/value.js';
import type { Viewpoint } from '../plays/trace.js';
import { listLeaves } from '../host-files/arguments.js';
import { nameOf } from '../host-files/contents.js';
import type { Catalog } from './catalog.js';
import { readVariables } from './stops.js';

/**
 * Says whether the variable `name` names the file at the real path `path` on a host. The answer is `no` only if the
 * value has paths with the name of that file, and all of them lead elsewhere.
 */
export function judgeHanding(
  catalog: Catalog,
  { step, host }: Viewpoint,
  name: string,
  path: string,
): Verdict {
  const { keep, project } = step.run.interpreter;
  const definitions = keep(project, `value of ${name}`, () => [
    { ...nowhere, key: name, value: templateAt(nowhere, `{{ ${name} }}`) },
  ]);
  const value = readVariables(catalog, step, host, definitions).get(name);
  const leaves = value ? listLeaves(value) : [];
  const namesakes = leaves
    .map((leaf) => nameOf(leaf))
    .filter((text) => text.includes(basename(path)));
  if (namesakes.length === 0) return 'may';
  const isPath = (text: string): boolean => /^[\w./@+-]+$/.test(text);
  const { system } = project.files;
  const locateAll = (text: string): readonly string[] =>
    ['files', 'templates']
      .flatMap((folder) => locate(placeOf(step), folder, text).paths)
      .map((located) => system.realPath(located));
  const fits = (text: string): boolean =>
    mayNamePath(text, path, (folder) => system.realPath(folder)) || locateAll(text).includes(path);
  if (namesakes.filter(isPath).some(fits)) return 'yes';
  const readsFile = listInputs(leaves.map(inputsOf)).some(
    (input) => input.kind === 'file' && basename(input.name) === basename(path),
  );
  return namesakes.every(isPath) && !readsFile ? 'no' : 'may';
}

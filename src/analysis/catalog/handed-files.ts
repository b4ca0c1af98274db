/**
 * Finds out whether a variable *hands* a file to code that could not be read, such as a missing role:
 *
 *     app_config: files/{{ inventory_hostname }}/app.conf
 *
 * An edit of `files/web1/app.conf` may then change what that role does on `web1`, but not on `web2`.
 */
import { basename } from 'node:path';
import { nowhere } from '../../base/source/source.js';
import { listInputs, inputsOf } from '../../formats/jinja/template-files.js';
import { mayNamePath } from '../jinja/name-pattern.js';
import { templateAt } from '../playbooks/nodes.js';
import type { Verdict } from '../playbooks/value.js';
import type { Viewpoint } from '../plays/trace.js';
import { listLeaves } from '../host-files/arguments.js';
import { nameOf } from '../host-files/contents.js';
import type { Catalog } from './catalog.js';
import { askShared } from '../host-files/ask-shared.js';
import { locateFile } from './named-files.js';
import { readKeyOfStep } from './keywords.js';

/**
 * Says whether the variable `name` names the file at the real path `path`, for the task and host of `viewpoint`. The
 * answer is `no` only if the value has paths with the name of that file, and all of them lead elsewhere.
 */
export function judgeHanding(
  { openJob }: Catalog,
  viewpoint: Viewpoint,
  name: string,
  path: string,
): Verdict {
  const { step } = viewpoint;
  // Evaluates `{{ name }}` as the task would. `askShared` does that once for all hosts that are alike.
  const value = askShared(viewpoint, `value of ${name}`, ({ host }) =>
    readKeyOfStep(openJob(step, host), name, templateAt(nowhere, `{{ ${name} }}`)),
  );
  const leaves = value ? listLeaves(value) : [];
  // The strings in the value that have the name of the file. `nameOf` writes an unknown part as in `/home/⟦user⟧`.
  const namesakes = leaves
    .map((leaf) => nameOf(leaf))
    .filter((text) => text.includes(basename(path)));
  if (namesakes.length === 0) return 'may';
  const isPlainPath = (text: string): boolean => /^[\w./@+-]+$/.test(text);
  const { realPath } = step.run.project.files;
  const fits = (text: string): boolean =>
    mayNamePath(text, path, realPath) || locateFile(step, text).map(realPath).includes(path);
  if (namesakes.filter(isPlainPath).some(fits)) return 'yes';
  // The value may also have the content of such a file, through `lookup('file', …)`.
  const readsFile = listInputs(leaves.map(inputsOf)).some(
    (input) => input.kind === 'file' && basename(input.name) === basename(path),
  );
  return namesakes.every(isPlainPath) && !readsFile ? 'no' : 'may';
}

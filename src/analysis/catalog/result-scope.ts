/** The variables of the conditions that Ansible evaluates after a call, such as `failed_when`. */
import { stopAt, type Raw } from '../../formats/jinja/expressions.js';
import { decisive } from '../../formats/jinja/template-files.js';
import { listRegistered } from '../playbooks/tasks.js';
import type { Viewpoint } from '../plays/trace.js';
import { deferred, unknownFor } from '../templates/convert-value.js';
import type { TemplateScope } from '../templates/scopes.js';
import type { Renderer } from '../host-files/renderer.js';

export const unknownResult = unknownFor('result', 'it is the result of the task');

/** `locals` has the item of the loop. What the task registers is not known. */
export function openResultScope(
  { engine, scopes }: Renderer,
  viewpoint: Viewpoint,
  locals: ReadonlyMap<string, Raw>,
): TemplateScope {
  const result = deferred(() => {
    engine.note(decisive('', 'its own result'));
    return stopAt(unknownResult);
  });
  const registered = listRegistered(viewpoint.step.node).map(({ name }) => [name, result] as const);
  return scopes.open(viewpoint, new Map([...locals, ...registered]));
}

/** A *job* is one step of a play on one host, together with all that is needed to evaluate its templates there. */
import type { Raw } from '../../formats/jinja/expressions.js';
import type { Renderer } from '../host-files/renderer.js';
import { listTags } from '../plays/tags.js';
import type { Step, TaskStep } from '../plays/trace.js';
import type { TemplateScope } from '../templates/scopes.js';
import type { Named } from './model.js';

export interface StepJob<Kind extends Step = Step> extends Renderer {
  readonly step: Kind;
  readonly host: string;
  /** The variables that the step sees on the host. `locals`, such as the item of a loop, beat all others. */
  readonly openScope: (locals?: ReadonlyMap<string, Raw>) => TemplateScope;
}

export type TaskJob = StepJob<TaskStep>;

/** The fields that say where an entry of the catalog comes from, for one that has no name of its own. */
export function nameStep(step: Step, module: string): Named {
  return {
    step,
    span: step.node,
    role: step.use?.role.name,
    name: undefined,
    module,
    tags: listTags(step),
  };
}

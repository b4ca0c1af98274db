/** Opens what a task needs to evaluate its templates on one host, and keeps the traces of tasks for the later ones that read their results. */
import { memo, oncePerObject } from '../../base/data/memo.js';
import { anything, type Inputs } from '../../formats/jinja/template-files.js';
import type { ByHost } from '../plays/by-host.js';
import { listChain } from '../plays/open-conditions.js';
import { finderAt, openSources, searchAt, type Access, type Sources } from '../plays/sources.js';
import type { PlayRun, Step, Viewpoint } from '../plays/trace.js';
import type { Engine } from './engine.js';
import { createScopes, type Scopes } from './scopes.js';

/** What is needed to render for one host. */
export interface Renderer {
  readonly access: Access;
  readonly engine: Engine;
  readonly scopes: Scopes;
  readonly sources: Sources;
}

export function openRenderer(access: Access, engine: Engine, step: Step): Renderer {
  const sources = openSources(access, searchAt(step), engine.note);
  const scopes = createScopes(
    engine,
    (other) => (other === step ? () => sources : finderAt(other, access)),
    (writer, fact) =>
      isBefore(writer.step, step) ? traceShared({ access, engine }, writer, fact) : undefined,
  );
  return { access, engine, scopes, sources };
}

/** An include has the time of the tasks in a file that writes nothing. */
function isBefore(writer: Step, reader: Step): boolean {
  return writer.time < reader.time || (writer !== reader && listChain(reader).includes(writer));
}

const sharedTraces = oncePerObject((_access: Access) =>
  oncePerObject((_step: Step) => new Map<string | undefined, ByHost<Inputs>>()),
);

/** The engines that are not in use. A trace takes one, so that the evaluation of its first reader cannot affect it. */
const sparesOf = oncePerObject((_access: Access) => oncePerObject((_run: PlayRun): Engine[] => []));

/** The trace of a task is the same for all later ones, so it is computed once, and for all hosts that are alike. */
export function traceShared(
  { access, engine }: Pick<Renderer, 'access' | 'engine'>,
  { step, host }: Viewpoint,
  fact: string | undefined,
): Inputs {
  const trace = (anyHost: string): Inputs => {
    const spares = sparesOf(access)(step.run);
    const spare = spares.pop() ?? engine.createTwin();
    try {
      const { scopes } = openRenderer(access, spare, step);
      return spare.evaluate(() => scopes.traceTask({ step, host: anyHost }, fact)) ?? [anything];
    } finally {
      spares.push(spare);
    }
  };
  return memo(sharedTraces(access)(step), fact, () => step.run.interpreter.sharing.share(trace))(
    host,
  );
}

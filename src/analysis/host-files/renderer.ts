/**
 * Opens a `Renderer`: all that one task needs to evaluate its templates.
 *
 * A template may read what an earlier task has set or registered. If only a run knows that value, its *trace* takes its
 * place: all that the earlier task depends on. This file caches those traces, since many later tasks may read the same
 * one.
 */
import { memo, oncePerObject } from '../../base/data/memo.js';
import { anything, type Inputs } from '../../formats/jinja/template-files.js';
import type { ByHost } from '../plays/by-host.js';
import { listChain } from '../plays/open-conditions.js';
import { originalOf } from '../plays/repeated-runs.js';
import { finderAt, openSources, searchAt, type Access, type Sources } from '../plays/sources.js';
import type { PlayRun, Step, Viewpoint } from '../plays/trace.js';
import type { Engine } from './engine.js';
import { createScopes, type Scopes } from './scopes.js';

export interface Renderer {
  /** Which files may be read. */
  readonly access: Access;
  readonly engine: Engine;
  /** The variables. */
  readonly scopes: Scopes;
  /** Finds and reads files such as templates, and remembers which. */
  readonly sources: Sources;
}

export function openRenderer(access: Access, engine: Engine, step: Step): Renderer {
  const sources = openSources(access, searchAt(step), engine.note);
  const scopes = createScopes(
    engine,
    // Lookups of this task use its own `sources`, and those of other steps search from there.
    (reader) => (reader === step ? () => sources : finderAt(reader, access)),
    (writer, fact) =>
      isBefore(writer.step, step) ? traceShared({ access, engine }, writer, fact) : undefined,
  );
  return { access, engine, scopes, sources };
}

/**
 * Whether a step runs before another. The tasks of an included file may have the same time as their include, so the
 * chain of includes counts too.
 */
function isBefore(writer: Step, reader: Step): boolean {
  return writer.time < reader.time || (writer !== reader && listChain(reader).includes(writer));
}

interface SharedTrace {
  readonly inputs: Inputs;
  /** The number of tasks in its longest chain, of which each reads the one before. */
  readonly length: number;
}

/** Inputs are nested as deeply as their chain is long, so a longer one counts as reading anything. */
const maxLength = 12;
const tooLong: SharedTrace = { inputs: [anything], length: 0 };

/** The cached traces of one catalog. */
interface Traces {
  /** The traces of a task, by the name of the variable that it sets. */
  readonly ofStep: (step: Step) => Map<string | undefined, ByHost<SharedTrace>>;
  /** The engines that are not in use. A trace takes one, so that the evaluation of its first reader cannot affect it. */
  readonly spares: (run: PlayRun) => Engine[];
  /** For each trace that is being computed, the longest chain that it has read so far. */
  readonly longest: number[];
}

const tracesOf = oncePerObject((_access: Access): Traces => ({
  ofStep: oncePerObject((_step: Step) => new Map<string | undefined, ByHost<SharedTrace>>()),
  spares: oncePerObject((_run: PlayRun): Engine[] => []),
  longest: [],
}));

/**
 * What a task depends on, or with `fact` only that variable of it. This is the same for all later tasks, so it is
 * computed once, and for all hosts that are alike.
 */
export function traceShared(
  { access, engine }: Pick<Renderer, 'access' | 'engine'>,
  viewpoint: Viewpoint,
  fact: string | undefined,
): Inputs {
  const step = originalOf(viewpoint.step);
  const { ofStep, spares, longest } = tracesOf(access);
  const trace = (anyHost: string): SharedTrace => {
    const spare = spares(step.run).pop() ?? engine.createTwin();
    longest.push(0);
    try {
      const { scopes } = openRenderer(access, spare, step);
      const inputs = spare.evaluate(() => scopes.traceTask({ step, host: anyHost }, fact));
      const length = (longest.at(-1) ?? 0) + 1;
      return inputs === undefined || length > maxLength ? tooLong : { inputs, length };
    } finally {
      longest.pop();
      spares(step.run).push(spare);
    }
  };
  const sharedTrace = memo(ofStep(step), fact, () => step.run.interpreter.sharing.share(trace));
  const { inputs, length } = sharedTrace(viewpoint.host);
  // If another trace is being computed, it has read this one, whose chain may be its longest.
  if (longest.length > 0) longest.push(Math.max(longest.pop() ?? 0, length));
  return inputs;
}

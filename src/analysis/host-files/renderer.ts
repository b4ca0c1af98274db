/**
 * Opens a `Renderer`: all that one task needs to evaluate its templates. The task is given as a *step*, which is a task
 * at one place in the run of a play.
 *
 * A template may read what an earlier task has set or registered:
 *
 *     - {command: "probe {{ port }}", register: probe}
 *     - debug: {msg: "{{ probe.stdout }}"}
 *
 * Only a run knows `probe`, so its *trace* takes its place: a list of all that the earlier task depends on, such as its
 * command and `port`. `diff` compares these `Inputs` to tell whether the value may change. This file caches the traces,
 * since many later tasks may read the same one.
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
  /** Evaluates Jinja. */
  readonly engine: Engine;
  /** Gives the variables of a step on a host. */
  readonly scopes: Scopes;
  /** Finds and reads files such as templates, and remembers which. */
  readonly sources: Sources;
}

export function openRenderer(access: Access, engine: Engine, step: Step): Renderer {
  const sources = openSources(access, searchAt(step), engine.note);
  const scopes = createScopes(
    engine,
    // A lookup such as `file` in this task uses `sources`. One in another step searches from the place of that step.
    (reader) => (reader === step ? () => sources : finderAt(reader, access)),
    // Gives the trace of a variable (`fact`) that the task `writer` sets, if that task has run before this one.
    (writer, fact) =>
      isBefore(writer.step, step) ? traceShared({ access, engine }, writer, fact) : undefined,
  );
  return { access, engine, scopes, sources };
}

/**
 * Whether a step runs before another. `time` is the position of a step in its playbook. The tasks of an included file
 * may have the same time as their include, so the includes around `reader` count too.
 */
function isBefore(writer: Step, reader: Step): boolean {
  return writer.time < reader.time || (writer !== reader && listChain(reader).includes(writer));
}

interface SharedTrace {
  readonly inputs: Inputs;
  /**
   * The length of the longest chain of tasks that ends at this one, in which each reads the result of the one before.
   */
  readonly length: number;
}

/**
 * Inputs are nested as deeply as their chain is long, so a task at the end of a longer chain counts as reading
 * anything. That trace, `tooLong`, has nothing nested in it, so a chain through it starts again at 0.
 */
const maxChainLength = 12;
const tooLong: SharedTrace = { inputs: [anything], length: 0 };

/** The cached traces. There is one such cache for each `Access`. */
interface Traces {
  /** The traces of a task, by the name of the variable that it sets. */
  readonly ofStep: (step: Step) => Map<string | undefined, ByHost<SharedTrace>>;
  /**
   * The engines that are not in use. A trace is computed with an engine of its own, so that it does not depend on the
   * task that first reads it.
   */
  readonly spareEnginesOf: (run: PlayRun) => Engine[];
  /** A stack with one item for each trace that is being computed: the longest chain that it has read so far. */
  readonly chainLengths: number[];
}

const tracesOf = oncePerObject((_access: Access): Traces => ({
  ofStep: oncePerObject((_step: Step) => new Map<string | undefined, ByHost<SharedTrace>>()),
  spareEnginesOf: oncePerObject((_run: PlayRun): Engine[] => []),
  chainLengths: [],
}));

/**
 * The trace of a task on a host. With `fact`, the other variables that the task sets are left out. This is the same for
 * all later tasks, so it is computed once, and for all hosts that are alike.
 */
export function traceShared(
  { access, engine }: Pick<Renderer, 'access' | 'engine'>,
  viewpoint: Viewpoint,
  fact: string | undefined,
): Inputs {
  // Playbooks that start with the same plays share the traces of the first of them.
  const step = originalOf(viewpoint.step);
  const { ofStep, spareEnginesOf, chainLengths } = tracesOf(access);
  const computeTrace = (anyHost: string): SharedTrace => {
    const spareEngine = spareEnginesOf(step.run).pop() ?? engine.createTwin();
    chainLengths.push(0);
    try {
      const { scopes } = openRenderer(access, spareEngine, step);
      const inputs = spareEngine.evaluate(() => scopes.traceTask({ step, host: anyHost }, fact));
      const length = (chainLengths.at(-1) ?? 0) + 1;
      // `inputs` is undefined if the evaluation has exceeded its limits on work.
      return inputs === undefined || length > maxChainLength ? tooLong : { inputs, length };
    } finally {
      chainLengths.pop();
      spareEnginesOf(step.run).push(spareEngine);
    }
  };
  const sharedTrace = memo(ofStep(step), fact, () =>
    step.run.interpreter.sharing.share(computeTrace),
  );
  const { inputs, length } = sharedTrace(viewpoint.host);
  // If the trace of a later task is being computed, that task has just read this trace. Its item, on top of the stack,
  // is raised to the length of this chain.
  if (chainLengths.length > 0) chainLengths.push(Math.max(chainLengths.pop() ?? 0, length));
  return inputs;
}

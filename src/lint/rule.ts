/**
 * A lint rule: a function that returns findings, with the inputs that it needs. The files in `records/` list all rules:
 *
 *     rule(['typed', 'files'], findNotExecutable)    // calls `findNotExecutable(typed, files, allInputs)`
 *
 * The input `code` is the playbooks and roles without any inventory, so all environments of a project share it.
 */
import { oncePerObject } from '../base/data/memo.js';
import type { RuleFinding } from './finding.js';
import type { ProjectInputs, LintedCode } from './inputs.js';
import type { Linted } from './linted.js';

export type LintInputs = Partial<ProjectInputs> & { readonly typed?: Linted | undefined };

type Input = keyof LintInputs;

/** The findings of a rule. A slow rule also yields `undefined`, to allow a pause. */
type Findings = Iterable<RuleFinding | undefined>;

export interface LintRule {
  readonly needs: readonly Input[];
  /** Runs the rule. It finds nothing if an input that it needs is absent. */
  readonly find: (inputs: LintInputs) => Findings;
  /** The function from the rule's own file. It identifies a rule that several records name. */
  readonly search: object;
}

/**
 * The arguments of a rule: the inputs in `Needs`, and then, unless it needs only `code`, the object with all inputs.
 */
type Arguments<Needs extends readonly Input[]> = [
  ...{ [Index in keyof Needs]: NonNullable<LintInputs[Needs[Index]]> },
  ...(Needs[number] extends 'code' ? [] : [LintInputs]),
];

/** Makes a rule from a function. A rule that needs only `code` runs once for all environments. */
export function rule<const Needs extends readonly Input[]>(
  needs: Needs,
  search: (...inputs: Arguments<Needs>) => Findings,
): LintRule {
  const run = (...inputs: readonly unknown[]): Findings => search(...(inputs as Arguments<Needs>));
  const runOnce = oncePerObject((code: LintedCode) => [...run(code)]);
  return {
    needs,
    search,
    find(inputs) {
      if (needs.every((need) => need === 'code')) return inputs.code ? runOnce(inputs.code) : [];
      const needed = needs.map((need) => inputs[need]);
      return needed.includes(undefined) ? [] : run(...needed, inputs);
    },
  };
}

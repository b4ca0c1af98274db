/** A lint rule: a function that returns findings, with the inputs that it needs. The files in `records/` list all rules. */
import type { RuleFinding } from './finding.js';
import type { ProjectInputs, LintedFiles } from './inputs.js';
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
  /** True if it finds the same for all inventories that have the same playbooks. */
  readonly isOfPlaybooks?: boolean;
}

/**
 * Makes a rule from a function. `search` gets the needed inputs in the order of `needs`, and then the object with all
 * inputs.
 */
export function rule<const Needs extends readonly Input[]>(
  needs: Needs,
  search: (
    ...inputs: [...{ [Index in keyof Needs]: NonNullable<LintInputs[Needs[Index]]> }, LintInputs]
  ) => Findings,
): LintRule {
  return {
    needs,
    search,
    find(inputs) {
      const needed = needs.map((need) => inputs[need]);
      return needed.includes(undefined)
        ? []
        : search(...([...needed, inputs] as unknown as Parameters<typeof search>));
    },
  };
}

/** Makes a rule that reads only playbooks and roles. It runs once for all inventories that have the same playbooks. */
export function playbookRule(
  search: (files: LintedFiles, inputs: LintInputs) => Findings,
): LintRule {
  return { ...rule(['files'], search), isOfPlaybooks: true };
}

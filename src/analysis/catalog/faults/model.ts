/**
 * The type of a *fault*: the reason why a call of a module would fail on a host, as found without running it.
 *
 *     - debug: {msg: "{{ prot }}"}    # a fault of the kind `expression`, with `prot` in `missingNames`
 *
 * A call has at most one fault. The commands `tasks` and `diff` report it. `../README.md` has a table of the kinds.
 */
import type { Span } from '../../../base/source/source.js';
import type { Gap } from '../../playbooks/project-files.js';
import type { WrongWord } from '../../vocabulary/model.js';

/** What is wrong. No `message` quotes a value. */
type Cause =
  /** Jinja fails on a loop, a condition, an argument or a template file. */
  | { readonly kind: 'expression'; readonly message: string }
  /** The expression `reader` reads a variable whose value Jinja cannot parse, such as `"{{ port }"`. */
  | { readonly kind: 'broken variable'; readonly reader: string }
  /** A variable is undefined in a part that a run may not get to, such as a later condition or a second source. */
  | { readonly kind: 'needed name' }
  /** A condition gives this type, which ansible-core 2.19 and later refuse. */
  | { readonly kind: 'no boolean'; readonly type: string }
  | {
      readonly kind: 'missing source';
      readonly message: string;
      /** The existing source that was probably meant. */
      readonly meant?: string | undefined;
      /** Set if Git ignores the source, which may then exist where Ansible runs. */
      readonly ignoredName?: string;
    }
  /** The conditions of `assert` that are false, as they are written. */
  | { readonly kind: 'false assertion'; readonly assertions: readonly string[] }
  /** The task names a module, argument, choice, filter or test that ansible-core does not have. */
  | { readonly kind: 'wrong word'; readonly word: WrongWord }
  /** The task always reports a change, and its play has no handler of a name that it notifies. */
  | { readonly kind: 'missing handler'; readonly name: string }
  /** Ansible refuses the file or role that an include loads. */
  | { readonly kind: 'refused include'; readonly message: string }
  /** A role or a file of tasks or variables is missing, perhaps only because it is not installed. `gap` names it. */
  | { readonly kind: 'missing part'; readonly gap: Gap };

export type Fault = Cause & {
  /** The task, or the place in its template file. */
  readonly span: Span;
  /** The condition, loop or keyword that fails, as it is written. The code of an argument stays in that argument. */
  readonly code: string | undefined;
  /** The undefined variables that make it fail. */
  readonly missingNames: readonly string[];
  /**
   * The `missingNames`, and the variables that other parts of the call lack. A run needs those too if it gets that far.
   */
  readonly neededNames: readonly string[];
  /** False if Ansible may get to it and not fail, as when a build creates the missing source. */
  readonly isCertain: boolean;
  /** True if only a run decides whether Ansible gets to it. */
  readonly isConditional: boolean;
  /** True if Ansible turns the failure into a result of the task, which `failed_when` then judges. */
  readonly givesResult: boolean;
  /** True if `ignore_errors`, a `rescue` or `failed_when` may let the host go on. */
  readonly isCaught: boolean;
};

type FaultDetails = Partial<Omit<Fault, 'kind'>>;

/** Whether the call fails in every run. The host may still go on. */
export function alwaysFails(fault: Fault | undefined): boolean {
  return fault !== undefined && fault.isCertain && !fault.isConditional;
}

/** Whether every run ends here for the host. */
export function endsRun(fault: Fault | undefined): boolean {
  return alwaysFails(fault) && fault?.isCaught === false;
}

/** A certain fault that nothing catches, unless `more` says otherwise. */
export function toFault(cause: Cause, span: Span, more: FaultDetails = {}): Fault {
  return {
    ...cause,
    span,
    code: undefined,
    missingNames: [],
    neededNames: more.missingNames ?? [],
    isCertain: true,
    isConditional: false,
    givesResult: false,
    isCaught: false,
    ...more,
  };
}

export function expressionFault(message: string, span: Span, more: FaultDetails): Fault {
  return toFault({ kind: 'expression', message }, span, more);
}

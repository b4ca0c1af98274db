/** A refusal is a reason why Ansible does not load a file. The checks find them for all versions, and `judge.ts` picks those of one. */
import type { Span } from '../../../base/source/source.js';
import type { Node } from '../../../formats/yaml/node.js';
import type { Cores } from '../keywords.js';

export interface Refusal {
  readonly span: Span;
  /** Such as "`becom` is no keyword of a task". It may name a key, but never a value. */
  readonly message: string;
  /** The range of versions of ansible-core that certainly refuse it. Undefined means all versions. */
  readonly cores?: Cores | undefined;
  /** Set if the key at `span` looks like a typo: that key, and the keyword that was probably intended. */
  readonly slip?: { readonly key: string; readonly intended: string } | undefined;
  /** Advice for the user, which applies if `slip` suggests no keyword. */
  readonly help?: string | undefined;
  /** True if the setting `invalid_task_attribute_failed = false` turns it into a warning. */
  readonly isOptional?: boolean | undefined;
  /** Set if the refusal holds only when the project has no lookup plugin of this name. */
  readonly lookup?: string | undefined;
}

/**
 * What Ansible loads a file as. `tasks or handlers` accepts all that either of them does. `metadata` is a role's
 * `meta/main.yml`, and `variables` are its `defaults` or `vars`.
 */
export type Form =
  | 'playbook'
  | 'metadata'
  | 'variables'
  | 'tasks'
  | 'handlers'
  | 'tasks or handlers';

/** An `import_playbook`, an `import_tasks`, an `import_role`, an `include`, or an entry in a list of roles. */
interface Import {
  readonly node: Node;
  /** For a task, the form of the list that holds it. Otherwise `playbook` for a playbook, and `tasks` for a role. */
  readonly form: Form;
}

/** What the check of a file collects. */
export interface Findings {
  readonly refusals: Refusal[];
  readonly imports: Import[];
}

/** Two hosts, and what differs between them, as data. The values still hold secrets, which the printers hide. */
import type { PlayEffects } from '../../analysis/answers/play-effects.js';
import type { HostTemplates } from '../../analysis/answers/host-templates.js';
import type { HostRun, HostRuns } from '../../analysis/answer-model/model.js';
import type { EvaluatedValue } from '../../analysis/templates/evaluate-value.js';
import type { Contribution } from '../../ansible/layers/fold.js';
import type { Layer } from '../../ansible/layers/host-layers.js';
import type { Node } from '../../formats/yaml/node.js';

/** HOST, and then OTHER. */
export type Pair<T> = readonly [T, T];

export function mapPair<T, U>([first, second]: Pair<T>, map: (item: T, other: T) => U): Pair<U> {
  return [map(first, second), map(second, first)];
}

/** All that is compared of one host. */
export interface ComparedHost {
  readonly name: string;
  /** Set if the user has asked about several environments. */
  readonly environment: string | undefined;
  readonly groups: readonly string[];
  /** As they are written, by their names in Ansible. */
  readonly variables: ReadonlyMap<string, Node>;
  /** Lowest first. */
  readonly layers: readonly Layer[];
  /** The variables that may be missing in `variables`, because the named plays disagree about them. */
  readonly disputed: ReadonlySet<string>;
  /** Undefined if the host has no template. */
  readonly templates: HostTemplates | undefined;
  readonly runs: HostRuns;
  readonly effects: PlayEffects;
}

/** What the user has narrowed the comparison to. Empty `keys` stand for all variables. */
export type Focus =
  | { readonly kind: 'all' | 'groups' }
  | { readonly kind: 'variables'; readonly keys: readonly string[] };

/** What one host has at a path. */
export interface ComparedValue {
  /** Undefined if it is not set. */
  readonly written: Node | undefined;
  /** Set if it has templates. */
  readonly result: EvaluatedValue | undefined;
  /** The places that give the value, or else the one that removes it. */
  readonly origins: readonly Contribution[];
  /** False if a file that was not read may override it. */
  readonly isCertain: boolean;
}

export interface VariableDifference {
  readonly path: string;
  /**
   * `different`: the written values differ. `derived`: they are equal, but their results differ.
   * `unknown`: a value or a result is secret or not known, so the hosts may or may not differ.
   */
  readonly status: 'different' | 'derived' | 'unknown';
  readonly sides: Pair<ComparedValue>;
  /** For equal templates: what they read that differs. */
  readonly causes?: Causes | undefined;
}

export interface Causes {
  readonly names: readonly string[];
  /** True if each is the name of the host, its groups, or a variable whose written values differ. */
  readonly areOfHosts: boolean;
}

/** A play or role that the other host does not run, or only may run. */
export interface LoneRun extends HostRun {
  readonly mayOtherRun: boolean;
}

/** A host, with what only it has. */
export interface ComparisonSide extends Pick<ComparedHost, 'name' | 'environment' | 'groups'> {
  readonly plays: readonly LoneRun[];
  readonly roles: readonly LoneRun[];
  /** All its variables files that could not be read, also those of both hosts. */
  readonly unreadFiles: readonly string[];
}

export interface HostComparison {
  readonly focus: Focus;
  readonly sides: Pair<ComparisonSide>;
  readonly variables: readonly VariableDifference[];
  /** What plays do to the compared variables of either host. */
  readonly effects: PlayEffects;
}

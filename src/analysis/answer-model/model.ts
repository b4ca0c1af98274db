/**
 * The types of what the analysis says about a variable, such as "`port` is 80 on web1 and web2, from group_vars/web,
 * but a task may set it to 81". It is all plain data, and still holds secrets: the printers hide them.
 */
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Source, Span } from '../../base/source/source.js';
import type { Node } from '../../formats/yaml/node.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import type { Contribution, Leaf } from '../../ansible/layers/fold.js';
import type { Play, Role } from '../playbooks/model.js';
import type { Gap } from '../playbooks/project-files.js';
import type { EvaluatedValue } from '../templates/evaluate-value.js';

/** A variable, or a part of it, as some hosts see it in some places. */
export interface Answer extends Origin {
  readonly hosts: readonly string[];
  /** Empty for the value of the inventory, which no play has touched. */
  readonly places: readonly PlayPlace[];
  /** Undefined unless templates were evaluated. */
  readonly result: Result | undefined;
  /** The values that may replace this one, depending on the run. Highest first. */
  readonly possible: readonly PossibleValue[];
  /** The roles and files that could not be read, and may set the variable. */
  readonly gaps: readonly Gap[];
  /** Where the variable is read. Empty unless the question was about readers. */
  readonly reads: readonly Read[];
  /** False for the start of a play in which nothing is seen to read the variable. */
  readonly isUsed: boolean;
}

/** Where a value comes from. */
export interface Origin {
  /** The whole variable as it is written. Undefined if nothing sets it. */
  readonly whole: Node | undefined;
  /** The part that was asked for, such as `db.port`. If `db` is secret or unknown, it is all of `db`. */
  readonly written: Node | undefined;
  /** Each single value in `written`, with the layers (maps of variables) that set it, winning or overridden. */
  readonly leaves: readonly Leaf[];
  /** The layers that give `written` its value, highest first. */
  readonly winners: readonly Contribution[];
  /** The layers whose value for `written` is overridden, highest first. */
  readonly losers: readonly Contribution[];
  /** The files of the inventory that could not be read, and would win. */
  readonly rivals: readonly Layer[];
  /** The layers of plays and roles that certainly apply, and set the variable. */
  readonly playLayers: readonly Layer[];
  /** The files that were taken into account. */
  readonly sources: readonly Source[];
  /** The warnings about variables files that could not be read. */
  readonly warnings: readonly Diagnostic[];
}

/** A play or a service, or a role in one. */
export interface PlayPlace {
  readonly play: Play;
  readonly role: Role | undefined;
  /** The playbook that is run, and the index of the play there. A play that is imported twice has two places. */
  readonly playbook: string;
  readonly index: number;
  /** False if the play only may run on the hosts here. */
  readonly isCertain: boolean;
  /** True if the play runs on these hosts in every playbook that has it. */
  readonly isAlwaysRun: boolean;
  /** True for what Ansible evaluates without a host, such as `hosts` and `serial`. */
  readonly isHostless: boolean;
}

/** What the templates in a value give. `value` is undefined for `omit`, and for a key that the result lacks. */
export interface Result extends EvaluatedValue {
  /** For `db.port` where `db` is a template, the whole result of that template. Otherwise equal to `value`. */
  readonly ofTemplate: Node | undefined;
}

/** A place at which a task or template reads the variable. */
export interface Read {
  readonly span: Span;
  readonly place: PlayPlace;
  /** For an indirect read, the name in the text: `hostvars`, or a variable whose template reads this one. */
  readonly through: string | undefined;
  /** True if the variable is only given to a role that is not installed. */
  readonly isAssumed: boolean;
  /** True for a read through `hostvars` whose host only a run decides. */
  readonly mayMeanOtherHost?: boolean;
  /** Set if the value has templates: their result for this reader. */
  readonly result: Result | undefined;
}

/** A value that only a run may give the variable. */
export interface PossibleValue {
  /** A layer that may apply, or the action of a task. */
  readonly kind: Layer['kind'];
  readonly span: Span;
  /** Undefined if it is not written down. */
  readonly value: Node | undefined;
  /** Such as "vars of role a, after the task at site.yml:7". */
  readonly origin: string;
  /** True for a task, and false for a layer. */
  readonly isTask: boolean;
}

/** A play or role that a host runs. */
export interface HostRun {
  /** Undefined for a play without a name. */
  readonly name: string | undefined;
  /** The play, or an entry or task that names the role. */
  readonly span: Span;
  /** False if only a run decides it. */
  readonly isCertain: boolean;
}

/** The plays and roles that a host runs. A play or role has the same key in every environment of the project. */
export type HostRuns = Readonly<Record<'plays' | 'roles', ReadonlyMap<string, HostRun>>>;

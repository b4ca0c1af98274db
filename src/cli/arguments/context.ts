/** The part of the command line that is common to all commands. */
import type { System } from '../../base/platform/system.js';
import type { OpenOptions } from '../../analysis/analysis.js';
import type { Environment } from '../../ansible/environments/environment.js';
import type { OrdinarySources } from '../../ansible/environments/find-environment.js';
import type { FoundProject } from '../../ansible/environments/find-project.js';
import type { OpenInventory } from '../../ansible/layers/open-inventory.js';
import type { Outcome } from '../../base/diagnostics/diagnostic.js';
import type { OrdinaryRequest } from '../../ansible/ordinary/ask-ansible.js';

/** Options common to all commands: the inventory, and the format of messages. */
export interface CommandRequest {
  /** FILE or `-i FILE`. */
  readonly file: string | undefined;
  /** The path by which the program was started. */
  readonly scriptPath: string;
  /** The arguments, quoted for a shell, for a message that suggests them with more. */
  readonly commandLine?: string;
  /** `--color` is true, `--no-color` false. */
  readonly colour: boolean | undefined;
  /** The names of commands, to suggest one if the inventory does not exist. */
  readonly commandNames: readonly string[];
  /** True if the command selects hosts with `--host`. */
  readonly takesHosts?: boolean;
  /** True if the command prints what is certain although a source was not read. It still fails. */
  readonly acceptsGaps?: boolean;
  /** True if the command also reads ordinary inventories. */
  readonly takesOrdinary?: boolean;
  /** Set by `detectOrdinary` if it has found no inventory. */
  readonly isSearched?: boolean;
  /** What it has then searched, for a command that may, if that leaves no single inventory. */
  readonly project?: FoundProject | undefined;
  /** Set by `detectOrdinary`, unless there is none or the command searches for several. */
  readonly environment?: Environment | undefined;
  /** Set by `detectOrdinary` if `environment` has a typed inventory and maybe other sources: how to read those. */
  readonly mixed?: OpenOptions | undefined;
  /** Set by `detectOrdinary` for an ordinary inventory. */
  readonly ordinary?: OrdinaryRequest & OrdinarySources;
  /** Set for one of the environments of `--recursive`. */
  readonly alreadyOpen?: Outcome<OpenInventory>;
}

/** The context that a command runs in. */
export interface Context extends CommandRequest {
  readonly system: System;
  /** True if the command has `--recursive`. */
  readonly canRecurse: boolean;
  /** As in the definition of the command. */
  readonly mergesInventories?: true | undefined;
  /** Every FILE and `-i FILE`. Only commands with `--recursive` or `--run-sources` accept more than one. */
  readonly files: readonly string[];
  /** The help of a command, or of the program for ''; undefined if there is no such command. */
  readonly helpFor: (name: string) => string | undefined;
}

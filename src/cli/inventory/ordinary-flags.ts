/** Lets a command accept an ordinary inventory. */
import type { OpenOptions } from '../../analysis/analysis.js';
import type { Environment } from '../../ansible/environments/environment.js';
import {
  findEnvironment,
  findOrdinarySources,
  mergeWithTyped,
  notifyOfOtherInventory,
  type OrdinarySources,
} from '../../ansible/environments/find-environment.js';
import { overlay, type FileRead, type System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import type { Context } from '../arguments/context.js';
import type { Flags } from '../arguments/define-command.js';
import { Misuse } from '../arguments/misuse.js';
import { playFlags, readPlayFlags } from './play-flags.js';
import { useMeant } from '../../analysis/discover/use-environment.js';
import { findProject, type FoundProject } from '../../ansible/environments/find-project.js';

export const ordinaryFlags = {
  ...playFlags,
  'run-sources': {
    kind: 'boolean',
    description: 'for an ordinary inventory: run its scripts, plugins and password scripts',
  },
  'no-cache': {
    kind: 'boolean',
    description: "for an ordinary inventory: neither use nor store Ansible's reply in the cache",
  },
} as const satisfies Flags;

export interface OrdinaryFlagValues {
  readonly 'playbook-dir': string | undefined;
  readonly 'vault-id': readonly string[];
  readonly 'vault-password-file': readonly string[];
  readonly 'ask-vault-pass': boolean;
  readonly 'run-sources': boolean;
  readonly recursive?: boolean;
  /** True for a command that writes nothing. It searches the project if the usual places have no inventory. */
  readonly searches?: boolean;
}

/** Sets `environment`, and `ordinary` if it has no typed inventory. Only a command with `--recursive` takes several of ours. */
export function detectOrdinary(context: Context, options: OrdinaryFlagValues): Context {
  const { system, files, canRecurse, mergesInventories } = context;
  const vault = listVaultOptions(options);
  let last: readonly [path: string, read: FileRead] | undefined;
  const recording = overlay(system, {
    readFile(path) {
      if (path.endsWith('.cfg')) return system.readFile(path);
      if (last?.[0] !== path) last = [path, system.readFile(path)];
      return last[1];
    },
  });
  const request = { ...context, hasPassword: vault.length > 0 || options['run-sources'] };
  const located = options.recursive === true ? undefined : findEnvironment(recording, request);
  const isOpen = located?.ok === false && located.error.cause === 'nothing-named';
  const project = isOpen ? searchProject(system, options) : undefined;
  const guessed = project && useMeant(context, project);
  if (guessed !== undefined) return detectOrdinary(guessed, { ...options, searches: false });
  const environment = located?.ok === true ? located.value : undefined;
  const detected =
    located === undefined
      ? findOrdinarySources(recording, { ...request, isRecursive: true })
      : listOrdinary(environment);
  if (detected !== undefined) {
    if (environment?.origin === 'found') notifyOfOtherInventory(system, detected.sources[0] ?? '');
    const ordinary = { ...detected, ...readOpenOptions(system, options) };
    return { ...context, environment, ordinary };
  }
  if (files.length > 1 && (!canRecurse || mergesInventories))
    return mergeOrRefuse(context, options);
  // The file that was recognized as ours is not read again for loading it.
  const readFile = (path: string, maxBytes?: number): FileRead => {
    if (last?.[0] !== path) return system.readFile(path, maxBytes);
    const [, read] = last;
    last = undefined;
    return read;
  };
  const isMixed = environment?.sources.some((source) => source !== environment.typed[0]) === true;
  const mixed = isMixed ? readOpenOptions(system, options) : undefined;
  return {
    ...context,
    environment,
    mixed,
    isSearched: isOpen,
    project,
    system: overlay(system, { readFile }),
  };
}

/** `--run-sources` is meant for the sources that the user knows of, so a search must not add any. */
function searchProject(system: System, options: OrdinaryFlagValues): FoundProject | undefined {
  return options.searches && !options['run-sources'] ? findProject(system) : undefined;
}

/** Reads the values of `-i` as one environment. Undefined unless exactly one of them is a typed inventory. */
export function mergeNamedSources(
  context: Context,
  options: OrdinaryFlagValues,
): Context | undefined {
  const { system, files } = context;
  const environment = mergeWithTyped(system, files);
  if (environment === undefined) return undefined;
  const file = displayName(system, environment.typed[0] ?? '');
  const mixed = { ...readOpenOptions(system, options), needsAllSources: true };
  return { ...context, file, files: [file], environment, mixed };
}

function mergeOrRefuse(context: Context, options: OrdinaryFlagValues): Context {
  const merged = mergeNamedSources(context, options);
  if (merged === undefined)
    throw new Misuse(`expected one inventory, got ${context.files.join(' and ')}`);
  return merged;
}

function listOrdinary(environment: Environment | undefined): OrdinarySources | undefined {
  return environment?.typed.length === 0
    ? { sources: environment.sources, areConfigured: environment.origin === 'configured' }
    : undefined;
}

export function readOpenOptions(system: System, options: OrdinaryFlagValues): OpenOptions {
  const { playbookDir } = readPlayFlags(system, options);
  return { playbookDir, runsSources: options['run-sources'], vault: listVaultOptions(options) };
}

/**
 * For a command that shows the values of one or two hosts. With `--run-sources`, plugins may give other
 * hosts values that only Ansible knows, and a prompt must not be repeated, so all are read at once.
 */
export function narrowToHost(context: Context, ...hosts: readonly string[]): Context {
  const { ordinary, mixed } = context;
  const options = ordinary ?? mixed;
  if (options === undefined) return context;
  return ordinary === undefined
    ? { ...context, mixed: narrowOptions(options, hosts) }
    : { ...context, ordinary: narrowOptions(ordinary, hosts) };
}

/** Returns the same object if all hosts must be read at once. */
export function narrowOptions<Options extends OpenOptions>(
  options: Options,
  hosts: readonly string[],
): Options {
  const prompts = options.vault.some((option) => /^--ask-|[=@]prompt$/.test(option));
  return options.runsSources || prompts ? options : { ...options, hosts };
}

function listVaultOptions(options: OrdinaryFlagValues): readonly string[] {
  return [
    ...options['vault-id'].map((id) => `--vault-id=${id}`),
    ...options['vault-password-file'].map((file) => `--vault-password-file=${file}`),
    ...(options['ask-vault-pass'] ? ['--ask-vault-pass'] : []),
  ];
}

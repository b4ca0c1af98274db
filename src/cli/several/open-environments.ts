/**
 * Opens the environments of `--recursive` for a command that shows what they have, and names those that cannot be read.
 * Loads late: most runs are about one inventory.
 */
import type { Inventories } from '../../analysis/discover/choose-inventories.js';
import { narrowEnvironment, type Member } from '../../analysis/discover/member.js';
import { wasRead } from '../../analysis/discover/skip-unread.js';
import type { OpenOptions } from '../../analysis/analysis.js';
import type { PlaybookOptions } from '../../analysis/traces/named-plays.js';
import { findPlaybookFolder } from '../../ansible/environments/configured-sources.js';
import { sortDiagnostics, type OpenInventory } from '../../ansible/layers/open-inventory.js';
import { memo } from '../../base/data/memo.js';
import { hasErrors, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { levelUnreadSource, readConfiguredLevels } from '../../lint/settings.js';
import type { UnreadEnvironment } from '../../query/explain/explain-json.js';
import type { Context } from '../arguments/context.js';
import {
  narrowOptions,
  readOpenOptions,
  type OrdinaryFlagValues,
} from '../inventory/ordinary-flags.js';
import { readPlayFlags } from '../inventory/play-flags.js';
import { openOrdinary, skipWithoutAnsible, weighFindings, type Opened } from './check-ordinary.js';
import { chooseInventories, takeOrdinary } from './choose-inventories.js';
import { searchTargets } from './targets.js';

export interface OpenEnvironment {
  /** What the output calls it. */
  readonly name: string;
  readonly inventory: OpenInventory;
  /** Those of loading, and the errors for the sources that were not read. */
  readonly diagnostics: readonly Diagnostic[];
  /** With it, the code for a single inventory works on this environment. */
  readonly context: Context;
  readonly play: PlaybookOptions;
}

export interface Environments {
  /** Those that were read, at least in part. */
  readonly read: readonly OpenEnvironment[];
  /** Those that were not read, or only in part. */
  readonly unread: readonly UnreadEnvironment[];
  /** What fails the command: the errors of `unread`, and those of operands that lead to no inventory. */
  readonly errors: readonly Diagnostic[];
  /** The same environments with the values of all hosts, if they were opened for one host. */
  readonly openWhole: () => Promise<Environments>;
}

export interface EnvironmentFlagValues extends OrdinaryFlagValues {
  readonly playbook: readonly string[];
}

/** With `hosts`, Ansible confirms only the values of those hosts, which is faster. */
export async function openEnvironments(
  context: Context,
  options: EnvironmentFlagValues,
  hosts?: readonly string[],
): Promise<Environments> {
  const whole = readOpenOptions(context.system, options);
  const chosen = await chooseInventories(
    context.system,
    searchTargets(context),
    takeOrdinary(whole),
  );
  // Environments with the same settings share a keyring, which may prompt for its password.
  const plays = new Map<string, PlaybookOptions>();
  const toEnvironment = (member: Member, alreadyOpen: Opened): OpenEnvironment => {
    const { value, diagnostics } = alreadyOpen;
    const { name, path, environment } = member;
    const isOrdinary = path === undefined;
    const play = memo(plays, JSON.stringify([isOrdinary, environment.config]), () => ({
      ...readPlayFlags(value.files.system, options, isOrdinary),
      playbookDir: whole.playbookDir ?? findPlaybookFolder(chosen.files, environment),
    }));
    const { sources, origin } = environment;
    const ordinary = { ...whole, sources, areConfigured: origin === 'configured' };
    return {
      name,
      inventory: value,
      diagnostics: [...value.unreadSources, ...diagnostics],
      context: { ...context, file: name, alreadyOpen, ...(isOrdinary && { ordinary }) },
      play,
    };
  };
  const open = async (reading: OpenOptions): Promise<Environments> => {
    const all = await openMembers(chosen, reading);
    const faults = all.flatMap(([member, opened]) => findFault(member, opened) ?? []);
    const environments: Environments = {
      read: all.flatMap((each) => (wasRead(each[1].value) ? toEnvironment(...each) : [])),
      unread: faults.map(({ unread }) => unread),
      errors: [...chosen.errors, ...faults.flatMap(({ errors }) => errors)],
      openWhole: async () => (reading === whole ? environments : await open(whole)),
    };
    return environments;
  };
  return await open(hosts === undefined ? whole : narrowOptions(whole, hosts));
}

async function openMembers(
  chosen: Inventories,
  reading: OpenOptions,
): Promise<readonly (readonly [Member, Opened])[]> {
  const ordinary = await openOrdinary(chosen, reading);
  const openTyped = (member: Member): Promise<Opened> =>
    chosen.analysis.open(narrowEnvironment(member), {
      ...reading,
      playbookDir: reading.playbookDir ?? findPlaybookFolder(chosen.files, member.environment),
    });
  const all: (readonly [Member, Opened])[] = [];
  for (const member of chosen.members)
    all.push([member, ordinary.get(member) ?? (await openTyped(member))]);
  return all;
}

/** Undefined if all sources were read. An environment fails the command if it would fail `validate`. */
function findFault(
  member: Member,
  opened: Opened,
): { readonly unread: UnreadEnvironment; readonly errors: readonly Diagnostic[] } | undefined {
  const { value: inventory, diagnostics } = opened;
  const { isSound, unreadSources, files } = inventory;
  if (isSound && unreadSources.length === 0) return undefined;
  const isError = ({ severity }: Diagnostic): boolean => severity === 'error';
  const ofLoading = sortDiagnostics(inventory, diagnostics).filter(isError);
  const levels = readConfiguredLevels(files.system);
  const levelled = [
    ...unreadSources.flatMap((gap) => levelUnreadSource(gap, levels)),
    ...ofLoading,
  ];
  const weighed = skipWithoutAnsible(member, opened)
    ? []
    : weighFindings(member, opened, levelled, false);
  const [cause] = [...ofLoading, ...unreadSources];
  return {
    unread: {
      name: member.name,
      reason: opened.skipReason ?? cause?.message ?? 'it has errors',
      partly: wasRead(inventory),
      skipped: !hasErrors(weighed),
    },
    errors: weighed.filter(isError),
  };
}

/**
 * Lets Ansible read the typed inventory and the ejected one, each with its variables files and with
 * those of the playbooks, and compares what plays would see. No message shows a value, because Ansible
 * has decrypted the files.
 */
import { dirname, join } from 'node:path';
import { noVariables, type Variables } from '../../ansible/ask/ansible-document.js';
import { mapAllLeaves } from '../../ansible/ask/leaves.js';
import { temporaryFileFault, type AnsibleSession } from '../../ansible/ask/session.js';
import { carrierPrefix } from '../../ansible/output/carriers.js';
import { emitForProof } from '../../ansible/output/list.js';
import { ok, type Result } from '../../base/data/result.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { System } from '../../base/platform/system.js';
import type { Node } from '../../formats/yaml/node.js';
import { textOf } from '../../inventory/model/read.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import { readForPlays, type PlayReading } from '../import/read-for-plays.js';
import { mayBecomeTemplate } from '@inventory-script/jinja/template-markers';
import {
  findDifferences,
  ownVariable,
  listReordered,
  type ImportDifference,
} from '../import/compare.js';
import { findReorderedGroups } from '../import/host-order.js';
import { writeJsonScript } from '../import/serve-json.js';
import type { EjectPlan } from './plan.js';
import { jumpVariable } from './typed-values.js';

export interface Verifier {
  readonly system: System;
  readonly session: AnsibleSession;
  readonly resolved: ResolvedInventory;
  /** An absolute path. */
  readonly playbookFolder: string;
  readonly targets: Targets;
}

/** The absolute paths beside which Ansible looks for the variables files of each inventory. */
export interface Targets {
  readonly typed: string;
  /** Undefined if the result brings its own files. */
  readonly ejected: string | undefined;
}

export interface Comparison {
  /** `sources` stands for the typed inventory. */
  readonly differences: readonly ImportDifference[];
  readonly reorderedGroups: readonly string[];
  /** The variables that are equal except for the order of their keys. */
  readonly reorderedKeys: readonly string[];
}

type Failure = readonly Diagnostic[];

/** Writes both inventories to the folder of the session, where `compareWithTyped` expects them. */
export function prepareComparison(
  { system, session, resolved }: Verifier,
  plan: EjectPlan,
): Diagnostic | undefined {
  const { script, ejected } = locateCopies(session, plan);
  return (
    writeJsonScript(system, script, emitForProof(resolved)) ??
    writeCopy(system, dirname(ejected), plan)
  );
}

function locateCopies(
  { folder }: AnsibleSession,
  { hostsFile }: EjectPlan,
): {
  readonly script: string;
  readonly ejected: string;
} {
  return { script: join(folder, 'typed'), ejected: join(folder, 'ejected', hostsFile) };
}

/** Whether the playbooks of a folder go on reading the originals of the copied files. */
export function readsOriginals({
  system,
  resolved,
  playbookFolder,
}: Omit<Verifier, 'session'>): boolean {
  return system.realPath(playbookFolder) === system.realPath(dirname(resolved.inventory.path));
}

/** For playbooks that read the originals, the result must be right both before and after the user removes those. */
export async function compareWithTyped(
  verifier: Verifier,
  plan: EjectPlan,
): Promise<Result<Comparison, Failure>> {
  const { system, session, targets } = verifier;
  const { script, ejected } = locateCopies(session, plan);
  const locked = (plan.kept ?? []).flatMap(({ path, isLocked }) =>
    isLocked ? system.realPath(path) : [],
  );
  const typed = await read(verifier, script, targets.typed, locked);
  if (!typed.ok) return typed;
  const compareWithout = async (
    hidden: readonly string[],
  ): Promise<Result<Comparison, Failure>> => {
    const result = await read(verifier, ejected, targets.ejected ?? ejected, hidden);
    return result.ok ? ok(compare(typed.value, result.value, plan)) : result;
  };
  const first = await compareWithout(locked);
  const originals = readsOriginals(verifier) ? [...plan.copied.all, ...plan.copied.pruned] : [];
  return !first.ok || first.value.differences.length > 0 || originals.length === 0
    ? first
    : await compareWithout(originals.map(({ path }) => system.realPath(path)));
}

function writeCopy(system: System, folder: string, { files }: EjectPlan): Diagnostic | undefined {
  for (const { name, text } of files) {
    const path = join(folder, name);
    const failure = system.makeFolder(dirname(path)) ?? system.createFile(path, text, 0o600);
    if (failure !== undefined) return temporaryFileFault(failure);
  }
  return undefined;
}

/** Reads the inventory `copy` as if it were at `target`. The files with the real paths `hidden` count as empty. */
async function read(
  { system, session, resolved, playbookFolder }: Verifier,
  copy: string,
  target: string,
  hidden: readonly string[],
): Promise<Result<PlayReading, Failure>> {
  const request = { marks: {}, hidden, result: { copy, target }, playbook_dir: playbookFolder };
  const reading = await readForPlays(system, session, [resolved.inventory.path], request);
  return reading.ok
    ? ok({ ...reading.value, hostvars: mapAllLeaves(reading.value.hostvars, asPlainText) })
    : reading;
}

/** The mark of unsafe text makes no difference unless the text could be a template. */
function asPlainText(leaf: Node): Node {
  return leaf.kind === 'unsafe' && !mayBecomeTemplate(leaf.value)
    ? { ...leaf, kind: 'string' }
    : leaf;
}

function compare(typed: PlayReading, ejected: PlayReading, plan: EjectPlan): Comparison {
  const kept = new Set(plan.typed.groups.get('all')?.settings.keys());
  const isDropped = (name: string): boolean =>
    ownVariable.test(name) && !name.startsWith('inventory_service_') && !kept.has(name);
  const hosts = plan.typed.hosts.map(({ host }) => host.name);
  const expected = new Map(
    hosts.map((host) => [host, without(typed.hostvars.get(host), (name) => isDropped(name))]),
  );
  const actual = new Map(
    hosts.map((host) => {
      const isAccepted = (name: string, value: Node): boolean =>
        expected.get(host)?.has(name) !== true && isHarmless(name, value, plan);
      return [host, without(ejected.hostvars.get(host), isAccepted)];
    }),
  );
  const groups = new Map([...typed.groups].filter(([name]) => !name.startsWith(carrierPrefix)));
  const differences = findDifferences(
    { groups, hosts, final: expected, groupVars: new Map(), hostVars: new Map() },
    { ...ejected, hostvars: actual },
  );
  const reorderedKeys = hosts.flatMap((host) =>
    listReordered(expected.get(host), actual.get(host)),
  );
  return {
    differences,
    reorderedGroups: findReorderedGroups(typed, ejected),
    reorderedKeys: [...new Set(reorderedKeys)],
  };
}

/** A host may gain the arguments that undo a jump, and the secret that an overridden template reads. */
function isHarmless(name: string, value: Node, { typed }: EjectPlan): boolean {
  return name === jumpVariable
    ? textOf(value) === typed.directArguments
    : name.startsWith('inventory_secret_');
}

function without(
  variables: Variables = noVariables,
  isLeftOut: (name: string, value: Node) => boolean,
): Variables {
  return new Map([...variables].filter(([name, value]) => !isLeftOut(name, value)));
}

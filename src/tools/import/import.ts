/**
 * Converts an existing inventory to this format and verifies that every host keeps its values.
 * Ansible reads the sources, and the conversion is planned and written as text. The result is then
 * compared with the sources twice: as this program resolves it, and as Ansible reads it. Does not
 * write to the user's files.
 */
import { hasErrors, type Diagnostic, type Outcome } from '../../base/diagnostics/diagnostic.js';
import { pluginName } from '../../base/text/collection-names.js';
import { readAnsibleConfig } from '../../formats/ansible-config/read-config.js';
import { settings } from '../../formats/ansible-config/settings.js';
import { safeName } from '../../inventory/model/safe-name.js';
import type { System } from '../../base/platform/system.js';
import {
  parsePlayFacts,
  withVariables,
  type AnsibleInventory,
} from '../../ansible/ask/ansible-document.js';
import { withAnsible, type AnsibleSession } from '../../ansible/ask/session.js';
import { checkRepresentable } from './check-representable.js';
import { findDrift } from './drift.js';
import { encryptValues } from './encrypt-values.js';
import { findingsOf } from './findings.js';
import type { ImportOrigin } from './import-origin.js';
import type { Omission } from '../../ansible/ask/omission.js';
import { overwrittenValues, printedDifferently } from './overwritten.js';
import { planImport, type Plan } from './plan.js';
import { proveEqual, type Proof } from './proof.js';
import {
  findImportedSources,
  readSources,
  type Sources,
  type SourcesRequest,
} from './read-sources.js';
import { findRetypedVariables } from './retyped-keys.js';
import { findSideEffects, type SideEffects } from './side-effects.js';
import type { SplitFolders } from './write/split.js';
import { writeInventory, type WrittenInventory } from './write/write-inventory.js';
import type { Inventory } from '../../inventory/model/inventory.js';
import { loadInventory } from '../../inventory/pipeline.js';
import { findLostOverrides } from './lost-overrides.js';
import { findEncryptedAgain, findMovedPaths } from './play-caveats.js';
import { findProjectCaveats } from './project-caveats.js';
import { once } from '../../base/data/memo.js';
import { displayName } from '../../base/source/display-name.js';
import { keepFiles } from './kept/keep-files.js';
import { listLocked } from './kept/kept-files.js';
import { planDefaults } from './kept/plan-defaults.js';
import { refuseSources } from './kept/refuse-sources.js';
import { openPlaybooks, type Playbooks } from './play-folders.js';
import { proveKept } from './kept-proof.js';
import { listOldFiles, locateResult, refuseUnloaded, type OldFile } from './old-files.js';

export interface ImportRequest extends SourcesRequest {
  /**
   * The absolute path of an existing inventory. If set, the sources are compared with it instead of
   * being converted.
   */
  readonly check: string | undefined;
  /** The path that the result will have, if it is known. */
  readonly output: string | undefined;

  readonly allowDecrypted: boolean;
  readonly dropLosing: boolean;
  readonly split: boolean;
  /** The folders for the files of `split`, if they are not the usual ones. */
  readonly folders?: SplitFolders | undefined;
  /** The command line that starts this program. */
  readonly program: readonly string[];
}

export interface ImportResult {
  /** Absent if there is nothing to write. */
  readonly inventory?: WrittenInventory | undefined;
  readonly plan?: Plan;
  /** The tags for groups that only a play creates. */
  readonly playGroups?: readonly string[];
  /** The variables files of the sources. Absent for a check. */
  readonly oldFiles?: readonly OldFile[];
  /** Absent for a check. */
  readonly sideEffects?: SideEffects;
  /** The encrypted files that stay in place, and were not compared for lack of a password. */
  readonly locked?: readonly string[];
  readonly isEqual: boolean;
  readonly hosts: number;
  readonly tags: number;
  /** The number of strings from encrypted files that became inline vault text. */
  readonly encrypted: number;
  readonly omissions: readonly Omission[];
  readonly diagnostics: readonly Diagnostic[];
  /** The files and folders that the result was derived from. */
  readonly origin: ImportOrigin;
}

const caveatCodes = new Set<Diagnostic['code']>([
  'import/play-differs',
  'import/host-order',
  'import/printed-differently',
]);

/** Counts the warnings about what a play may see differently. */
export function countCaveats({ diagnostics }: Pick<ImportResult, 'diagnostics'>): number {
  return diagnostics.filter(({ code }) => caveatCodes.has(code)).length;
}

/** The result of an import that stops with these errors. */
export function failedImport(diagnostics: readonly Diagnostic[]): ImportResult {
  return {
    isEqual: false,
    hosts: 0,
    tags: 0,
    encrypted: 0,
    omissions: [],
    origin: { files: [] },
    diagnostics,
  };
}

/** Runs an import. Problems in the sources become diagnostics and never reject the promise. */
export async function importInventory(
  system: System,
  request: ImportRequest,
): Promise<ImportResult> {
  const { check } = request;
  const ownFiles = check === undefined ? [] : listOwnFiles(system, check);
  const result = await withAnsible(
    system,
    (session) => {
      const listFiles = (): readonly string[] =>
        findImportedSources(system, session, { ...request, ownFiles }).read;
      const playbooks = once(() => openPlaybooks(system, request.sources, listFiles()));
      return importWith(system, session, { ...request, ownFiles }, playbooks);
    },
    () => ({ ...system.env, ...(request.keepFiles && enableScripts(system)) }),
  );
  return result.ok ? result.value : failedImport([result.error]);
}

/** The result runs as a script, which `--switch` enables if the project does not. */
function enableScripts(system: System): Record<string, string> {
  const enabled = readAnsibleConfig(system).get(settings.INVENTORY_ENABLED)?.value;
  return enabled
    ? {
        ANSIBLE_INVENTORY_ENABLED: [
          'script',
          ...enabled.filter((name) => name !== pluginName),
        ].join(),
      }
    : {};
}

/** The real paths of an inventory and of the files that it includes. */
function listOwnFiles(system: System, path: string): readonly string[] {
  const { documents } = loadInventory(system, path).value.workspace;
  return [path, ...documents.map(({ source }) => source.path)].map((file) => system.realPath(file));
}

async function importWith(
  system: System,
  session: AnsibleSession,
  request: ImportRequest,
  playbooks: () => Playbooks,
): Promise<ImportResult> {
  const { check, program, renameVariables } = request;
  const target = locateResult(system, request.output);

  const obstacles = request.keepFiles ? refuseSources(system, session, request, target) : [];
  if (obstacles.length > 0) return failedImport(obstacles);
  const reading = await readWithPlays(system, session, request, playbooks);
  if (reading.value === undefined) return failedImport(reading.diagnostics);
  const original = { system, session, sources: reading.value, program, playbooks };
  const refusals = request.keepEncrypted
    ? refuseUnloaded(original, target, request.playbookDir)
    : [];
  if (refusals.length > 0) return failedImport(refusals);
  const encryption = await encryptValues(
    session,
    reading.value,
    request.allowDecrypted || check !== undefined,
  );
  const { inventory, count, isDecrypted } = encryption.value;
  const diagnostics = [
    ...reading.diagnostics,
    ...encryption.diagnostics,
    ...checkRepresentable(reading.value, renameVariables),
  ];
  const origin = { ...reading.value.origin, isDecrypted };
  if (hasErrors(diagnostics)) return { ...failedImport(diagnostics), origin };
  const sources = {
    ...reading.value,
    inventory: renameVariables ? withSafeNames(inventory) : inventory,
  };
  const proof = { ...original, sources };
  const facts = {
    hosts: inventory.hosts.length,
    tags: inventory.groups.size - ['all', 'ungrouped'].length,
    origin,
    locked: listLocked(sources.keptFiles).map((path) => displayName(system, path)),
  };
  if (check !== undefined)
    return { ...(await compareWith(check, proof, request, reading.value)), ...facts };
  const conversion = await convert(proof, request, reading.value);
  return {
    ...conversion,
    ...facts,
    encrypted: count,
    diagnostics: [...diagnostics, ...conversion.diagnostics],
  };
}

/** Compares the sources with the existing inventory at `path`. In the `original`, no variable is renamed. */
async function compareWith(
  path: string,
  proof: Proof,
  request: ImportRequest,
  original: Sources,
): Promise<ImportResult> {
  const { system, sources } = proof;
  const drift = await completeProof(proof, request, await findDrift(proof, path));
  if (sources.complaints.length > 0 || hasErrors(drift)) return failedImport(drift);
  const caveats = await findProjectCaveats(proof.playbooks(), request, {
    sources: original,
    output: path,
    written: undefined,
    reportedGroups: new Set(),
    retyped: await findRetypedVariables(proof.session, original),
  });
  return {
    ...failedImport([...drift, ...findMovedPaths(system, sources, path), ...caveats]),
    isEqual: !hasErrors(caveats),
  };
}

/** Adds the complaints of plugins, and the proof for kept files, to the differences in the imported values. */
async function completeProof(
  proof: Proof,
  request: ImportRequest,
  differences: readonly Diagnostic[],
): Promise<readonly Diagnostic[]> {
  const target = locateResult(proof.system, request.output);
  const ofKept = hasErrors(differences) ? [] : await proveKept(proof, request, target);
  return [...proof.sources.complaints, ...differences, ...ofKept];
}

/** A check ignores the groups that only a play creates, unless the inventory has them. */
async function readWithPlays(
  system: System,
  session: AnsibleSession,
  request: ImportRequest,
  playbooks: () => Playbooks,
): Promise<Outcome<Sources | undefined>> {
  const { check } = request;
  const keepsGroup = (name: string): boolean => check === undefined || listTags(check).has(name);
  let tags: Inventory['tags'] | undefined;
  const listTags = (path: string): Inventory['tags'] =>
    (tags ??= loadInventory(system, path).value.inventory.tags);
  const reading = await readSources(system, session, { ...request, keepsGroup });
  if (reading.value === undefined) return reading;
  const kept = request.keepFiles
    ? await keepFiles(session, request, reading.value, playbooks())
    : { value: reading.value, diagnostics: [] };
  const diagnostics = [...reading.diagnostics, ...kept.diagnostics];
  const sources = kept.value;
  if (sources === undefined) return { value: undefined, diagnostics };
  const plays = parsePlayFacts((await session.readPlays()).result);
  return { value: { ...sources, inventory: { ...sources.inventory, plays } }, diagnostics };
}

/** In the `original`, no variable is renamed. */
async function convert(
  proof: Proof,
  request: ImportRequest,
  original: Sources,
): Promise<Omit<ImportResult, 'hosts' | 'tags' | 'encrypted' | 'origin'>> {
  const { system, sources } = proof;
  const { hashBehaviour } = proof.session.settings;
  const plan = request.keepFiles
    ? planDefaults(sources.inventory)
    : planImport(sources.inventory, hashBehaviour, request.dropLosing);
  const { split, folders } = request;
  const layout = { sources: request.sources.concat(request.json ?? []), split, folders };
  const inventory = writeInventory(plan, sources.outline, layout);
  const differences = await completeProof(proof, request, await proveEqual(proof, inventory));
  const findings = [
    ...(request.keepFiles ? [] : [findingsOf(plan, sources)]),
    overwrittenValues(sources, hashBehaviour),
  ];
  const lostOverrides = findLostOverrides(system, plan, sources, hashBehaviour);
  const conversion = {
    sources: original,
    output: request.output,
    written: inventory,
    reportedGroups: new Set(lostOverrides.keys()),
    retyped: await findRetypedVariables(proof.session, original),
  };
  const caveats = hasErrors(differences)
    ? []
    : await findProjectCaveats(proof.playbooks(), request, conversion);
  const isEqual = !hasErrors(differences) && !hasErrors(caveats);
  const warning = 'NOT verified: the result differs from what Ansible reads from the sources.';
  const forced =
    request.force && !isEqual
      ? writeInventory(plan, sources.outline, { ...layout, warning })
      : undefined;
  return {
    inventory: isEqual ? inventory : forced,
    plan,
    playGroups: sources.playGroups,
    oldFiles: listOldFiles(proof, locateResult(system, request.output)),
    sideEffects: findSideEffects(system, sources, plan),
    isEqual,
    omissions: [...findings.flatMap(({ value }) => value), ...sources.omissions],
    diagnostics: [
      ...findings.flatMap(({ diagnostics }) => diagnostics),
      ...printedDifferently(sources),
      ...differences,
      ...lostOverrides.values(),
      ...findMovedPaths(system, sources, request.output),
      ...findEncryptedAgain(sources),
      ...caveats,
    ],
  };
}

/** Renames variables to names that Ansible can use. Collisions have already been rejected. */
function withSafeNames(inventory: AnsibleInventory): AnsibleInventory {
  return withVariables(
    inventory,
    (owners) =>
      new Map(
        [...owners].map(([owner, vars]) => [
          owner,
          new Map([...vars].map(([name, value]) => [safeName(name), value])),
        ]),
      ),
  );
}

/**
 * Converts a typed inventory to an ordinary one, and lets Ansible verify that every host keeps its groups
 * and values. Does not write to the user's files.
 */
import { basename, dirname, join } from 'node:path';
import { failureDiagnostics } from '../../ansible/ask/failure-diagnostics.js';
import { temporaryFileFault, withAnsible, type AnsibleSession } from '../../ansible/ask/session.js';
import type { OpenInventory } from '../../ansible/layers/open-inventory.js';
import {
  diagnostic,
  hasErrors,
  withoutRepeats,
  type Diagnostic,
  type Outcome,
} from '../../base/diagnostics/diagnostic.js';
import type { System } from '../../base/platform/system.js';
import { refuseEjecting } from '../../inventory/resolve/excess-values.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import { reportComparison } from './mismatches.js';
import { listNotes, type EjectNote } from './notes.js';
import { planFolder, planSingleFile, type EjectPlan } from './plan.js';
import {
  findConfiguredFolder,
  findOldFolderUses,
  findOwnNames,
  listOtherSources,
  listPlaybookFolders,
} from './project-reads.js';
import {
  compareWithTyped,
  prepareComparison,
  readsOriginals,
  type Targets,
  type Verifier,
} from './verify.js';

interface EjectRequest {
  readonly inventory: OpenInventory;
  /** All its hosts, without errors. */
  readonly resolved: ResolvedInventory;
  /** The absolute path of the new folder, or with `keepsFiles` of the new file. */
  readonly output: string;
  /** True if the variables files stay where they are, and only an inventory file is written. */
  readonly keepsFiles: boolean;
  /** The value of `--playbook-dir`. */
  readonly playbookDir: string | undefined;
  /** Ansible's options for vault passwords. */
  readonly vault: readonly string[];
}

export interface Ejected {
  readonly plan: EjectPlan;
  readonly notes: readonly EjectNote[];
  /** The absolute paths of the other sources in Ansible's `inventory` setting. */
  readonly otherSources: readonly string[];
  /** True if some playbooks go on reading the variables files that were copied. */
  readonly readsOriginals: boolean;
}

/** The value is undefined if there is an error. */
export async function ejectInventory(
  system: System,
  request: EjectRequest,
): Promise<Outcome<Ejected | undefined>> {
  const tooLarge = refuseEjecting(request.inventory.sourceFiles, request.resolved);
  if (tooLarge !== undefined) return { value: undefined, diagnostics: [tooLarge] };
  const unknown = findUnknownValues(request.inventory);
  if (unknown.length > 0) return { value: undefined, diagnostics: unknown };
  const result = await withAnsible(
    system,
    (session) => ejectWith(system, session, request),
    // The project may enable only our plugin. Its other settings count.
    () => ({ ...system.env, ANSIBLE_INVENTORY_ENABLED: 'script,yaml' }),
  );
  return result.ok ? result.value : { value: undefined, diagnostics: [result.error] };
}

async function ejectWith(
  system: System,
  session: AnsibleSession,
  { inventory, resolved, output, keepsFiles, playbookDir, vault }: EjectRequest,
): Promise<Outcome<Ejected | undefined>> {
  const playbookFolders = listPlaybookFolders(inventory, playbookDir);
  const verifier = {
    system,
    session,
    resolved,
    playbookFolder: playbookFolders[0],
    targets: { typed: inventory.path, ejected: undefined },
  };
  const targetPairs = keepsFiles ? listKeptTargets(inventory, output) : [verifier.targets];
  const verifiers = targetPairs.flatMap((targets) =>
    playbookFolders.map((playbookFolder) => ({ ...verifier, playbookFolder, targets })),
  );
  const refusals = await startSession(verifier, vault, keepsFiles);
  if (refusals.length > 0) return { value: undefined, diagnostics: refusals };
  const ownNames = findOwnNames(inventory, resolved.inventory);
  const input = { inventory, resolved, ownNames };
  const sourceFolders = [
    ...inventory.readSettings(undefined).inventoryFolders,
    ...targetPairs.map(({ typed }) => dirname(typed)),
  ];
  const planned = keepsFiles
    ? await planSingleFile(session, input, basename(output), { sourceFolders, playbookFolders })
    : await planFolder(session, input);
  if (hasErrors(planned.diagnostics)) return { ...planned, value: undefined };
  const plan = planned.value;
  const findings = await verify(verifiers, inventory, plan);
  if (hasErrors(findings)) return { value: undefined, diagnostics: findings };
  const otherSources = listOtherSources(inventory, session.settings);
  return {
    value: {
      plan,
      notes: listNotes(inventory, resolved, plan, otherSources),
      otherSources,
      readsOriginals: verifiers.some(readsOriginals),
    },
    diagnostics: [
      ...findings,
      ...findOldFolderUses(inventory, plan, keepsFiles ? dirname(output) : output),
    ],
  };
}

/**
 * Ansible loads the variables files beside a file that it is given. If its settings name a folder
 * further up, it loads those in that folder instead, and the result must be right in both cases.
 */
function listKeptTargets(inventory: OpenInventory, output: string): readonly Targets[] {
  const { system } = inventory.files;
  const asFiles = { typed: inventory.path, ejected: output };
  const folder = findConfiguredFolder(inventory, inventory.path);
  if (folder === undefined || system.realPath(folder) === system.realPath(dirname(inventory.path)))
    return [asFiles];
  const typed = join(folder, basename(inventory.path));
  const isInFolder = findConfiguredFolder(inventory, output) === folder;
  return [asFiles, { typed, ejected: isInFolder ? join(folder, basename(output)) : output }];
}

/** There is one verifier for each folder of playbooks. The first one with an error ends the work. */
async function verify(
  verifiers: readonly Verifier[],
  { files }: OpenInventory,
  plan: EjectPlan,
): Promise<readonly Diagnostic[]> {
  let findings: readonly Diagnostic[] = [];
  for (const [index, verifier] of verifiers.entries()) {
    const fault = index === 0 ? prepareComparison(verifier, plan) : undefined;
    if (fault !== undefined) return [fault];
    const comparison = await compareWithTyped(verifier, plan);
    if (!comparison.ok) return comparison.error;
    const ofFolder = await reportComparison(verifier, files, plan, comparison.value);
    findings = withoutRepeats([...findings, ...ofFolder]);
    if (hasErrors(findings)) break;
  }
  return findings;
}

/** Ansible takes the passwords and the folder of the playbooks with its first sources, which have no hosts here. */
async function startSession(
  { system, session, resolved, playbookFolder }: Verifier,
  vault: readonly string[],
  keepsFiles: boolean,
): Promise<readonly Diagnostic[]> {
  const empty = join(session.folder, 'empty.yml');
  const failure = system.createFile(empty, 'all: {}\n', 0o600);
  if (failure !== undefined) return [temporaryFileFault(failure)];
  const args = [`--inventory=${empty}`, `--playbook-dir=${playbookFolder}`, ...vault];
  // Files that stay in place may be locked, and `kept-files.ts` decides later whether that matters.
  const { result, log } = await session.readSources(args, {
    is_inline_only: keepsFiles,
    is_password_optional: keepsFiles && vault.length === 0,
  });
  const named = { sources: [resolved.inventory.path], playbookDir: playbookFolder };
  return result === undefined ? failureDiagnostics(system, session, named, log) : [];
}

/** An ordinary inventory cannot wait for an upstream. */
function findUnknownValues({ loaded }: OpenInventory): readonly Diagnostic[] {
  return (loaded?.workspace.upstreams?.uses ?? []).flatMap(({ name, upstream, result, locate }) =>
    result.kind === 'unknown'
      ? diagnostic(
          'upstream/not-known',
          locate(),
          `\`${name}\` is not known yet: ${result.reason}`,
          {
            help: `run \`apply\` for the upstream \`${upstream}\` first, so that its value can be written`,
          },
        )
      : [],
  );
}

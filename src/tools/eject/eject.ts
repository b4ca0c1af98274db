/**
 * Converts a typed inventory to an ordinary one, and lets Ansible verify that every host keeps its groups
 * and values. Does not write to the user's files.
 */
import { join } from 'node:path';
import { failureDiagnostics } from '../../ansible/ask/failure-diagnostics.js';
import { temporaryFileFault, withAnsible } from '../../ansible/ask/session.js';
import type { OpenInventory } from '../../ansible/layers/open-inventory.js';
import {
  diagnostic,
  hasErrors,
  type Diagnostic,
  type Outcome,
} from '../../base/diagnostics/diagnostic.js';
import type { System } from '../../base/platform/system.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import { reportComparison } from './mismatches.js';
import { listNotes, type EjectNote } from './notes.js';
import { planEject, type EjectPlan } from './plan.js';
import { findOldFolderUses, findOwnNames } from './project-reads.js';
import { compareWithTyped, type Verifier } from './verify.js';

export interface EjectRequest {
  readonly inventory: OpenInventory;
  /** All its hosts, without errors. */
  readonly resolved: ResolvedInventory;
  /** An absolute path. */
  readonly playbookFolder: string;
  /** Ansible's options for vault passwords. */
  readonly vault: readonly string[];
}

export interface Ejected {
  readonly plan: EjectPlan;
  readonly notes: readonly EjectNote[];
}

/** The value is undefined if there is an error. */
export async function ejectInventory(
  system: System,
  request: EjectRequest,
): Promise<Outcome<Ejected | undefined>> {
  const { resolved, playbookFolder } = request;
  const unknown = findUnknownValues(request.inventory);
  if (unknown.length > 0) return { value: undefined, diagnostics: unknown };
  const result = await withAnsible(
    system,
    (session) => ejectWith({ system, session, resolved, playbookFolder }, request),
    // The project may enable only our plugin. Its other settings count.
    () => ({ ...system.env, ANSIBLE_INVENTORY_ENABLED: 'script,yaml' }),
  );
  return result.ok ? result.value : { value: undefined, diagnostics: [result.error] };
}

async function ejectWith(
  verifier: Verifier,
  request: EjectRequest,
): Promise<Outcome<Ejected | undefined>> {
  const { inventory, resolved } = request;
  const refusals = await startSession(verifier, request.vault);
  if (refusals.length > 0) return { value: undefined, diagnostics: refusals };
  const ownNames = findOwnNames(inventory, resolved.inventory);
  const { value: plan, diagnostics } = await planEject(verifier.session, {
    inventory,
    resolved,
    ownNames,
  });
  if (hasErrors(diagnostics)) return { value: undefined, diagnostics };
  const comparison = await compareWithTyped(verifier, plan);
  const findings = comparison.ok
    ? await reportComparison(verifier, inventory.files, plan, comparison.value)
    : comparison.error;
  if (!comparison.ok || hasErrors(findings)) return { value: undefined, diagnostics: findings };
  return {
    value: { plan, notes: listNotes(inventory, resolved, plan) },
    diagnostics: [...findings, ...findOldFolderUses(inventory, plan)],
  };
}

/** Ansible takes the passwords and the folder of the playbooks with its first sources, which have no hosts here. */
async function startSession(
  { system, session, resolved, playbookFolder }: Verifier,
  vault: readonly string[],
): Promise<readonly Diagnostic[]> {
  const empty = join(session.folder, 'empty.yml');
  const failure = system.createFile(empty, 'all: {}\n', 0o600);
  if (failure !== undefined) return [temporaryFileFault(failure)];
  const args = [`--inventory=${empty}`, `--playbook-dir=${playbookFolder}`, ...vault];
  const { result, log } = await session.readSources(args);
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

/**
 * Publishes the exports of one inventory to its state, or computes what that would change. Either
 * all exports are published or none.
 */
import { diagnostic, hasErrors, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { ExportUse } from '../../diff/inventory/exports.js';
import type { FileStore } from '../../inventory/load/file-store.js';
import type { StateChange, ChangeRequest } from '../../inventory/state/change-state.js';
import type { StateDeclaration } from '../../inventory/state/declaration.js';
import { encryptExports, type Encryption } from '../../inventory/state/encrypt-exports.js';
import { envelopeText } from '../../inventory/state/envelope.js';
import { exposuresOf } from '../../inventory/state/exposed-state.js';
import type { WithdrawnValue } from '../../inventory/state/supplied-values.js';
import { checkNewSecrets } from '../../inventory/state/match-passwords.js';
import { publish, type Published } from '../../inventory/state/publish.js';
import { namesNull } from '../../inventory/state/state.js';
import type { System } from '../../base/platform/system.js';
import type { CommandFor } from '../../base/text/own-command.js';
import { hasSecrets } from '../../inventory/types/sensitive-fields.js';
import { changeOwnState, openOwnState, type OwnState } from './own-state.js';
import { version } from '../../base/platform/version.js';
import { notLoaded, withoutChanges, type Applied } from './applied.js';
import type { SuppliedValues } from './read-values.js';
import { secretNotes } from './secret-notes.js';
import { stateDifferences } from './state-differences.js';

export interface ApplyRequest
  extends SuppliedValues, Pick<Encryption, 'keyring' | 'allowSensitive' | 'rekey'> {
  /** The inventory files of this run. */
  readonly store: FileStore;
  readonly withdrawn: readonly WithdrawnValue[];
  /** How long to wait for a lock held by another process, in milliseconds. */
  readonly patience: number;
  /**
   * The state documents that a dry run would have written so far, by location; undefined in a real
   * run.
   */
  readonly drafts: Map<string, string> | undefined;
  /** References from other inventories to the exports; undefined if consumers were not searched. */
  readonly uses: readonly ExportUse[] | undefined;
  /** Creates a command line for the inventory, for messages. */
  readonly command: CommandFor;
}

/** The name and version of the program that writes the state. */
export const toolName = `inventory-script ${version}`;

export async function applyInventory(
  system: System,
  path: string,
  request: ApplyRequest,
): Promise<Applied> {
  const { drafts, store, command } = request;
  const opened = await openOwnState(system, path, { drafts, store }, command);
  if (!opened.ok) return notLoaded(path, opened.error);
  const state = opened.value;
  const { value, diagnostics } = await changeOwnState(
    system,
    state,
    changeRequest(state, request),
    drafts !== undefined,
  );
  if (value === undefined) return withoutChanges(path, 'failed', diagnostics);
  if (value.content !== undefined) drafts?.set(value.location, envelopeText(value.content));
  const exposed =
    drafts === undefined ? await findExposure(system, state.declaration, value.plan) : [];
  return {
    path,
    ...describeChange(value, state, request.uses),
    unknown: value.plan.unknown,
    ignoredOutputs: value.plan.leftOut,
    sensitive: state.declared.filter(hasSecrets).map(({ name }) => name),
    notes: [
      ...noteMissingOutputs(value.plan, request),
      ...secretNotes(value.changes, state, request),
    ],
    diagnostics: [...diagnostics, ...exposed],
  };
}

/** Terraform omits an output that is null or removed. Its old value stays, since it may have another source. */
function noteMissingOutputs(
  { exports }: Published,
  { supplied, outputs }: SuppliedValues,
): readonly string[] {
  if (outputs === undefined) return [];
  const names = new Set([...outputs, ...supplied.map(({ name }) => name)]);
  return [...exports]
    .filter(
      ([name, { origin, value }]) =>
        origin === 'given' && value.kind !== 'null' && !names.has(name),
    )
    .map(
      ([name, { type }]) =>
        `kept, but not among the outputs: ${name} (if the output is null or removed, use --unset ${name}${namesNull(type) ? ` or --set ${name}=null` : ''})`,
    );
}

/** The changes of a state, for `appliedText`. */
export function describeChange(
  { location, serial, changes, content }: StateChange<unknown>,
  { declared }: Pick<OwnState, 'declared'>,
  uses: readonly ExportUse[] | undefined,
): Pick<Applied, 'result' | 'location' | 'serial' | 'changes'> {
  return {
    result: content === undefined ? 'unchanged' : 'changed',
    location,
    serial,
    changes: stateDifferences(changes, { declared, uses }),
  };
}

function changeRequest(
  { declared, declaration }: OwnState,
  { supplied, withdrawn, keyring, rekey, allowSensitive, patience, command }: ApplyRequest,
): ChangeRequest<Published> {
  return {
    declaration,
    operation: 'apply',
    patience,
    tool: toolName,
    declared,
    command,
    async plan(previous) {
      const check = { keyring, declared, declaration, stored: previous?.exports };
      const encrypted = await encryptExports(
        publish({ declared, suppliedValues: supplied, withdrawn, previous, command }),
        { ...check, supplied: new Set(supplied.map(({ name }) => name)), allowSensitive, rekey },
      );
      if (hasErrors(encrypted.diagnostics)) return encrypted;
      const mixed = await checkNewSecrets(encrypted.value.exports, check);
      return { ...encrypted, diagnostics: [...encrypted.diagnostics, ...mixed] };
    },
  };
}

/** Returns a warning if Git would commit unencrypted sensitive values. */
async function findExposure(
  system: System,
  declaration: StateDeclaration,
  { exports }: Published,
): Promise<readonly Diagnostic[]> {
  const exposures = await exposuresOf(system, declaration, exports.values());
  return exposures
    .filter(({ isCertain }) => isCertain)
    .map(({ message, help }) => diagnostic('state/not-ignored', declaration, message, { help }));
}

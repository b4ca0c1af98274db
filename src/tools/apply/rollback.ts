/**
 * `state rollback SERIAL`: creates a new version of the state with the values that were set at that
 * serial. Values that are declared in the inventory stay as declared. Also restores a missing or
 * damaged state.
 */
import { diagnostic, hasErrors } from '../../base/diagnostics/diagnostic.js';
import type { ChangeRequest } from '../../inventory/state/change-state.js';
import { encryptExports } from '../../inventory/state/encrypt-exports.js';
import { rekeyRestored } from '../../inventory/state/match-passwords.js';
import { protectionOf } from '../../inventory/state/protection.js';
import { publish, type Published } from '../../inventory/state/publish.js';
import type { State } from '../../inventory/state/state.js';
import { maxOf } from '../../base/data/arrays.js';
import { hasSecrets } from '../../inventory/types/sensitive-fields.js';
import { openKeyring } from '../../formats/vault/keyring.js';
import { describeChange, toolName } from './apply-inventory.js';
import { notLoaded, withoutChanges, type Applied } from './applied.js';
import { secretNotes } from './secret-notes.js';
import { changeOwnState, openOwnState, type OwnState } from './own-state.js';
import { openBackend, type StateContext } from './state-context.js';
import { readVersion } from './versions.js';

export async function rollBack(context: StateContext, serial: number): Promise<Applied> {
  const { system, path, command, options } = context;
  const loaded = await openOwnState(system, path, 'applied', command);
  if (!loaded.ok) return notLoaded(path, loaded.error);
  const ownState = loaded.value;
  const opened = openBackend(context);
  if (!opened.ok) return withoutChanges(path, 'failed', [opened.error]);
  const { history } = opened.value;
  const version = await readVersion(context, history, serial);
  if (!version.ok) return withoutChanges(path, 'failed', [version.error]);
  const listed = await history.list();
  // Skip the serial of the missing state, because readers may have seen it.
  const newest = maxOf(listed.ok ? listed.value : [], serial) + 1;
  const request = requestFor(context, ownState, version.value, newest);
  const { value, diagnostics } = await changeOwnState(system, ownState, request, options.isDryRun);
  if (value === undefined) return withoutChanges(path, 'failed', diagnostics);
  return {
    path,
    ...describeChange(value, ownState, undefined),
    unknown: value.plan.unknown,
    ignoredOutputs: [],
    sensitive: ownState.declared.filter(hasSecrets).map(({ name }) => name),
    notes: [
      ...notesOn(ownState, version.value),
      ...secretNotes(value.changes, ownState, { rekey: false, command }),
    ],
    diagnostics,
  };
}

function requestFor(
  { system, command, options }: StateContext,
  { declared, declaration }: OwnState,
  version: State,
  newest: number,
): ChangeRequest<Published> {
  const keyring = openKeyring(system, options.vault);
  return {
    declaration,
    operation: 'state rollback',
    patience: options.lockTimeout * 1000,
    tool: toolName,
    declared,
    command,
    base: { ...version, serial: newest },
    replacesDamaged: true,
    async plan(previous) {
      const isForeign = previous !== undefined && previous.lineage !== version.lineage;
      const published = publish({
        declared,
        suppliedValues: [],
        withdrawn: [],
        previous: version,
        command,
      });
      if (!isForeign) {
        const check = { keyring, declared, declaration, stored: previous?.exports };
        const encrypted = await encryptExports(published, {
          ...check,
          stored: storedExports(version, previous),
          supplied: new Set(),
          allowSensitive: options.allowSensitive,
          rekey: false,
        });
        if (hasErrors(encrypted.diagnostics)) return encrypted;
        const rekeyed = await rekeyRestored(encrypted.value.exports, check);
        return {
          value: { ...encrypted.value, exports: rekeyed.value },
          diagnostics: [...encrypted.diagnostics, ...rekeyed.diagnostics],
        };
      }
      const message = `serial ${version.serial} has a different lineage from the current state`;
      return {
        ...published,
        diagnostics: [
          diagnostic('state/lineage', declaration, message, {
            help: 'set the required values with `apply --set`',
          }),
        ],
      };
    },
  };
}

/**
 * Returns the exports that count as already stored. A secret that was unencrypted in the old
 * version may be restored unencrypted, unless it has been encrypted since.
 */
function storedExports(version: State, current: State | undefined): State['exports'] {
  const encrypted = [...(current?.exports ?? [])].filter(
    ([, { value }]) => protectionOf(value).vaultIds.length > 0,
  );
  return new Map([...version.exports, ...encrypted]);
}

/** Returns notes on the exports that the rollback does not affect or cannot restore. */
function notesOn({ declared }: OwnState, version: State): readonly string[] {
  const declaredNames = declared.filter(({ value }) => value !== undefined).map(({ name }) => name);
  const names = new Set(declared.map(({ name }) => name));
  const dropped = [...version.exports.values()]
    .filter(({ name, origin }) => origin === 'given' && !names.has(name))
    .map(({ name }) => name);
  return [
    ...(declaredNames.length === 0
      ? []
      : [`unaffected, because the inventory sets them: ${declaredNames.join(', ')}`]),
    ...(dropped.length === 0
      ? []
      : [`not restored, because they are no longer exported: ${dropped.join(', ')}`]),
  ];
}

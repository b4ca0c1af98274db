/**
 * `state pull` and `state push`: export and import a state as a single document, to move it to
 * another backend or restore a backup.
 */
import { fail, ok, type Result } from '../../base/data/result.js';
import {
  diagnostic,
  hasErrors,
  type Diagnostic,
  type Outcome,
} from '../../base/diagnostics/diagnostic.js';
import { readInputFile } from '../../inventory/load/read-input.js';
import { changeState, planChange, type StatePlan } from '../../inventory/state/change-state.js';
import { changesBetween } from '../../inventory/state/changes.js';
import { locationOfState } from '../../inventory/state/declaration.js';
import { envelopeText, readEnvelope } from '../../inventory/state/envelope.js';
import { rekeyRestored } from '../../inventory/state/match-passwords.js';
import { loadInventory } from '../../inventory/pipeline.js';
import { openKeyring } from '../../formats/vault/keyring.js';
import { exposesSecrets } from '../../inventory/state/protection.js';
import { readState } from '../../inventory/state/read-state.js';
import type { State } from '../../inventory/state/state.js';
import { writeFiles } from '../../base/platform/write-files.js';
import { displayName } from '../../base/source/display-name.js';
import { escapeJson } from '../../base/text/terminal.js';
import { describeChange, toolName } from './apply-inventory.js';
import { withoutChanges, type Applied } from './applied.js';
import { notApplied } from './own-state.js';
import { reportFault } from '../../inventory/state/slot.js';
import type { StateContext } from './state-context.js';

interface Pulled {
  readonly text: string;
  readonly serial: number;
  readonly location: string;
}

/** Where a pulled state goes: to a new file that only this user can read, or to the caller. */
type PullTarget =
  | { readonly kind: 'file'; readonly path: string }
  | { readonly kind: 'terminal' | 'pipe' };

export async function pullState(
  context: StateContext,
  target: PullTarget,
): Promise<Result<Pulled, Diagnostic>> {
  const { system, path, declaration, command } = context;
  const read = await readState(system, declaration);
  if (read.kind === 'broken') return fail(read.diagnostic);
  if (read.kind === 'absent') return fail(notApplied(system, path, declaration, command));
  if (target.kind === 'terminal' && exposesSecrets(read.state.exports.values()))
    return fail(
      reportFault(declaration, {
        code: 'state/sensitive',
        message:
          'the state contains unencrypted sensitive values, which are not printed to a terminal',
        help: `write to a file: \`${command('state pull state.json')}\``,
      }),
    );
  const text = escapeJson(envelopeText(read.state));
  const pulled = ok({ text, serial: read.state.serial, location: read.location });
  if (target.kind !== 'file') return pulled;
  const failure = await writeFiles(system, [{ path: target.path, text, isPrivate: true }]);
  if (failure === undefined) return pulled;
  return fail(
    reportFault(declaration, {
      code: 'state/unwritable',
      message: `\`${displayName(system, target.path)}\` cannot be written: ${failure.detail}`,
      help: failure.failure === 'exists' ? 'choose a new file' : undefined,
    }),
  );
}

/** Replaces the current state with one written by `pull`. The `file` `-` is standard input. */
export async function pushState(context: StateContext, file: string): Promise<Applied> {
  const { system, path, declaration, command, options } = context;
  const source = readInputFile(system, file, 'state/unreadable');
  if (!source.ok) return withoutChanges(path, 'failed', [source.error]);
  const pushed = readEnvelope(source.value);
  if (!pushed.ok) return withoutChanges(path, 'failed', [pushed.error]);
  const lost = new Set<string>();
  const keyring = openKeyring(system, options.vault);
  const { value, diagnostics } = await (options.isDryRun ? planChange : changeState)(system, {
    declaration,
    operation: 'state push',
    patience: options.lockTimeout * 1000,
    tool: toolName,
    declared: [],
    command,
    replacesDamaged: options.force,
    async plan(previous) {
      lost.clear();
      for (const name of lostBy(previous, pushed.value)) lost.add(name);
      const plan = planPush(context, previous, pushed.value);
      const isBackup =
        previous?.lineage === pushed.value.lineage && previous.serial > pushed.value.serial;
      if (!isBackup || hasErrors(plan.diagnostics)) return plan;
      const declared = loadInventory(system, path).value.exports.map((each) => ({
        ...each,
        waits: undefined,
      }));
      const rekeyed = await rekeyRestored(plan.value.exports, {
        keyring,
        declared,
        declaration,
        stored: previous.exports,
      });
      const content = plan.value.content && { ...plan.value.content, exports: rekeyed.value };
      return { value: { exports: rekeyed.value, content }, diagnostics: rekeyed.diagnostics };
    },
  });
  if (value === undefined) return withoutChanges(path, 'failed', diagnostics);
  return {
    path,
    ...describeChange(value, { declared: [] }, undefined),
    unknown: [],
    ignoredOutputs: [],
    notes: options.force && lost.size > 0 ? [`lost: ${[...lost].join(', ')}`] : [],
    diagnostics,
  };
}

/** The exports whose current values are missing from the pushed state. */
function lostBy(previous: State | undefined, pushed: State): readonly string[] {
  if (previous === undefined) return [];
  return changesBetween(previous.exports, pushed.exports)
    .filter(({ before }) => before !== undefined)
    .map(({ name }) => name);
}

function planPush(
  { declaration, options }: StateContext,
  previous: State | undefined,
  pushed: State,
): Outcome<StatePlan> {
  const { force, allowSensitive } = options;
  const location = locationOfState(declaration);
  const isFile = declaration.type === 'file';
  const isSame =
    previous?.lineage === pushed.lineage &&
    previous.serial === pushed.serial &&
    changesBetween(previous.exports, pushed.exports).length === 0;
  const diagnostics: Diagnostic[] = [];
  if (!(allowSensitive && isFile) && exposesSecrets(pushed.exports.values()) && !isSame)
    diagnostics.push(
      reportFault(declaration, {
        code: 'state/sensitive',
        message: `the state contains sensitive values, which would be stored unencrypted in \`${location}\``,
        help: `encrypt them with \`apply --rekey\` before you pull the state${isFile ? ', or pass `--allow-sensitive`' : ''}`,
      }),
    );
  if (previous !== undefined && !isSame && !force) {
    const lost = lostBy(previous, pushed);
    const help = `\`--force\` replaces it${lost.length === 0 ? '' : `; the values of ${lost.map((name) => `\`${name}\``).join(', ')} would be lost`}`;
    if (previous.lineage !== pushed.lineage)
      diagnostics.push(
        diagnostic(
          'state/lineage',
          declaration,
          `\`${location}\` contains a state with a different lineage`,
          { help },
        ),
      );
    else if (previous.serial >= pushed.serial)
      diagnostics.push(
        diagnostic(
          'state/older',
          declaration,
          `\`${location}\` has serial ${previous.serial}, but the pushed state has serial ${pushed.serial}`,
          { help },
        ),
      );
  }
  // Never reuse a serial: readers may have seen it, and the history may contain it.
  const serial =
    previous === undefined || isSame || previous.serial < pushed.serial
      ? pushed.serial
      : previous.serial + 1;
  return {
    value: { exports: pushed.exports, content: { ...pushed, serial } },
    diagnostics,
  };
}

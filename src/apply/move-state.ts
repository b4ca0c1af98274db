/**
 * `state pull` and `state push`: export and import a state as a single document, to move it to
 * another backend or restore a backup.
 */
import { resolve } from 'node:path';
import { diagnostic, type Diagnostic, type Outcome } from '../diagnostics/diagnostic.js';
import { readInputFile } from '../load/read-input.js';
import { changeState, planChange, type StatePlan } from '../state/change-state.js';
import { changesBetween } from '../state/changes.js';
import { locationOfState } from '../state/declaration.js';
import { envelopeText, readEnvelope } from '../state/envelope.js';
import { exposesSecrets } from '../state/protection.js';
import { readState } from '../state/read-state.js';
import type { State } from '../state/state.js';
import { displayName } from '../source/display-name.js';
import { escapeControls, escapeJson } from '../text/terminal.js';
import { describeChange, toolName } from './apply-inventory.js';
import { withoutChanges, type Applied } from '../cli/apply/print-applied.js';
import { Misuse } from '../cli/arguments/misuse.js';
import { notApplied } from './own-state.js';
import { isTerminal } from '../cli/terminal/output.js';
import { faultOf, type StateContext } from './state-context.js';

/** Prints the state, or writes it to a new file that only this user can read. */
export async function pullState(context: StateContext): Promise<string | Diagnostic> {
  const { system, path, declaration, command, options } = context;
  const { argument: file = '-' } = options;
  const read = await readState(system, declaration);
  if (read.kind === 'broken') return read.diagnostic;
  if (read.kind === 'absent') return notApplied(system, path, declaration, command);
  const text = escapeJson(envelopeText(read.state));
  if (file === '-') {
    if (!isTerminal('stdout') || !exposesSecrets(read.state.exports.values())) return text;
    return faultOf(declaration, {
      code: 'state/sensitive',
      message:
        'the state contains unencrypted sensitive values, which are not printed to a terminal',
      help: `write to a file: \`${command('state pull state.json')}\``,
    });
  }
  const target = resolve(system.cwd, file);
  const name = displayName(system.cwd, target);
  const failure = system.createFile(target, text, 0o600);
  if (failure === undefined)
    return `${escapeControls(`wrote serial ${read.state.serial} of ${read.location} to ${name}`)}\n`;
  return faultOf(declaration, {
    code: 'state/unwritable',
    message: `\`${name}\` cannot be written: ${failure.detail}`,
    help: failure.failure === 'exists' ? 'choose a new file' : undefined,
  });
}

/** Replaces the current state with one written by `pull`. */
export async function pushState(context: StateContext): Promise<Applied> {
  const { system, path, declaration, command, options } = context;
  if (options.argument === undefined)
    throw new Misuse('state push requires the FILE of a state, or - for standard input');
  const source = readInputFile(system, options.argument, 'state/unreadable');
  if (!source.ok) return withoutChanges(path, 'failed', [source.error]);
  const pushed = readEnvelope(source.value);
  if ('fault' in pushed) return withoutChanges(path, 'failed', [pushed.fault]);
  const lost = new Set<string>();
  const { value, diagnostics } = await (options.isDryRun ? planChange : changeState)(system, {
    declaration,
    operation: 'state push',
    patience: options.lockTimeout * 1000,
    tool: toolName,
    sourceDigest: '',
    command,
    replacesDamaged: options.force,
    plan: (previous) => {
      lost.clear();
      for (const name of lostBy(previous, pushed.state)) lost.add(name);
      return planPush(context, previous, pushed.state);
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
      faultOf(declaration, {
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

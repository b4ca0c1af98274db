/**
 * `state WHAT`: manages the state of an inventory and its earlier versions. The implementation is
 * loaded late: `state/run-state.ts`.
 */
import { defineCommand } from '../arguments/define-command.js';
import { flags, printsByJson, stateFlags, vaultFlags } from '../flags.js';
import { runState } from '../state/run-state.js';
import { secondsOf } from './apply.js';

export const stateCommand = defineCommand({
  name: 'state',
  summary:
    'show the state of the inventory and its earlier versions, restore one, or move the state',
  operands: {
    WHAT: {
      description: 'the action',
      values: {
        show: 'print the location, serial and lock of the state, and the applied exports',
        history: 'list the stored versions and what each one changed',
        rollback: 'restore the values set in an earlier version, as a new version',
        pull: 'print the state, or write it to a new file that only you can read',
        push: 'replace the state with a pulled file, e.g. after moving to another backend',
        purge: 'remove all earlier versions, e.g. after a secret has leaked',
        unlock: 'remove a stale lock',
      },
    },
    ARGUMENT: {
      description:
        'the serial for rollback; the file for pull and push (- is standard input or output)',
      isOptional: true,
      takesDash: true,
      offers: 'files',
    },
  },
  flags: {
    json: flags.json,
    'dry-run': {
      kind: 'boolean',
      description:
        'with rollback, push, purge and unlock: print what would change without writing anything',
    },
    force: {
      kind: 'boolean',
      description:
        'with unlock: remove the lock even if its process may still be running; with push: replace any state',
    },
    ...vaultFlags,
    'allow-sensitive': {
      ...stateFlags.allowSensitive,
      description:
        'with rollback and push: write sensitive values unencrypted to a local file that only you can read',
    },
    'lock-timeout': stateFlags.lockTimeout,
  },
  examples: ['inventory-script state history', 'inventory-script state rollback 3 --dry-run'],
  prints: printsByJson,
  run: (context, options) =>
    runState(context.system, context, {
      action: options.WHAT,
      argument: options.ARGUMENT,
      json: options.json,
      force: options.force,
      isDryRun: options['dry-run'],
      vault: {
        vaultIds: options['vault-id'],
        passwordFiles: options['vault-password-file'],
        askPassword: options['ask-vault-pass'],
        encryptVaultId: options['encrypt-vault-id'],
      },
      allowSensitive: options['allow-sensitive'],
      lockTimeout: secondsOf(options['lock-timeout'] ?? '10'),
    }),
});

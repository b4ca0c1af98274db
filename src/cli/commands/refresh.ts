/** `refresh [SOURCE…]`: fetches host sources. The implementation is loaded late: `cli/refresh/run-refresh.ts`. */
import { defineCommand } from '../arguments/define-command.js';
import { Misuse } from '../arguments/misuse.js';
import { flags, formatFlag, printsByJson } from '../flags.js';
import { runRefresh } from '../refresh/run-refresh.js';

export const refreshCommand = defineCommand({
  name: 'refresh',
  summary: 'fetch the hosts of the host sources into their snapshots, and show what changes',
  operands: {
    SOURCE: {
      description: 'a host source; by default all of them',
      isOptional: true,
      isRepeated: true,
      names: 'a host source',
      offers: 'sources',
    },
  },
  flags: {
    'dry-run': { kind: 'boolean', description: 'print what would change without writing anything' },
    check: {
      kind: 'boolean',
      description:
        'write nothing; exit with 1 if a snapshot is out of date, and with 2 after an error',
    },
    'accept-loss': {
      kind: 'boolean',
      description:
        'accept, this once, records that a guard refuses, such as more lost hosts than `expect.max_loss`',
    },
    suggest: {
      kind: 'boolean',
      description:
        'print fields, tags and an `each` entry that fit the real records; write nothing',
    },
    format: formatFlag('text', 'json'),
    json: flags.json,
  },
  examples: ['inventory-script refresh', 'inventory-script refresh ec2 --suggest'],
  prints: printsByJson,
  run(context, options) {
    const { SOURCE: names, check, suggest, format } = options;
    if (suggest && (check || options['accept-loss']))
      throw new Misuse(`--suggest cannot be combined with ${check ? '--check' : '--accept-loss'}`);
    return runRefresh(context, {
      names,
      isDryRun: options['dry-run'] || check,
      acceptsLoss: options['accept-loss'],
      check,
      suggest,
      format,
    });
  },
});

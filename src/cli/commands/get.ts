/** `get HOST PATH`: prints one value for scripts. The exit code is 1 if there is none to print. */
import { diagnostic } from '../../base/diagnostics/diagnostic.js';
import { dropOutranked, lookUpValue, plainText } from '../../tools/query/show/look-up-value.js';
import { everything } from '../../inventory/resolve/select.js';
import { nowhere } from '../../base/source/source.js';
import { defineCommand } from '../arguments/define-command.js';
import { isMisplaced, MisplacedInventory } from '../arguments/misuse.js';
import { flags, printsByFormat, formatFlag } from '../flags.js';
import { diagnosticsText, failure } from '../terminal/report-failure.js';
import { withResolvedInventory } from '../inventory/with-inventory.js';
import { readPlayFlags } from '../inventory/play-flags.js';
import { viewAsPlayDecrypted } from '../../ansible/layers/play-view.js';
import { detectOrdinary, narrowToHost, ordinaryFlags } from '../inventory/ordinary-flags.js';

export const getCommand = defineCommand({
  name: 'get',
  summary: 'print a host variable for use in scripts: strings unquoted, anything else as JSON',
  operands: {
    HOST: { description: 'a host', offers: 'hosts', names: 'a host' },
    PATH: {
      description: 'a variable or part of one: ansible_host, ntp.servers[0], a["key.with.dots"]',
    },
  },
  flags: {
    reveal: { kind: 'switch', description: 'print the value even if it is sensitive' },
    ...ordinaryFlags,
    format: formatFlag('text', 'json'),
    json: flags.json,
  },
  examples: ['inventory-script get web1 nginx.workers'],
  prints: printsByFormat({ text: 'verbatim', json: 'json' }),
  async run(given, options) {
    const context = narrowToHost(detectOrdinary(given, options), options.HOST);
    const { HOST: name, PATH: path, reveal, json } = options;
    const { system, colour } = context;
    if (isMisplaced(system, context, name)) throw new MisplacedInventory(name);
    const play = readPlayFlags(system, options);
    const selection = { ...everything, hosts: [name] };
    return await withResolvedInventory(system, context, selection, async (resolution) => {
      if (!resolution.valid) return failure(system, resolution.diagnostics, colour);
      const played = await viewAsPlayDecrypted(resolution.inventory, resolution.resolved, play);
      const {
        hosts: [host],
        inventory,
      } = played.value;
      if (host === undefined) return failure(system, resolution.diagnostics, colour);
      const value = lookUpValue(host, inventory, path, reveal);
      const warnings = dropOutranked(played.diagnostics, host, inventory, path);
      if (value.ok) {
        const stderr = diagnosticsText(system, warnings, colour);
        return { exitCode: 0, stdout: plainText(value.value, json), stderr };
      }
      const { message, help } = value.error;
      const error = diagnostic('report/no-value', nowhere, message, { help });
      return {
        exitCode: 1,
        stdout: '',
        stderr: diagnosticsText(system, [...warnings, error], colour),
      };
    });
  },
});

/** `get HOST PATH`: prints one value for scripts. The exit code is 1 if there is none to print. */
import { diagnostic } from '../../diagnostics/diagnostic.js';
import { lookUpValue, plainText } from '../../query/show/look-up-value.js';
import { everything } from '../../resolve/select.js';
import { nowhere } from '../../source/source.js';
import { defineCommand } from '../arguments/define-command.js';
import { isMisplaced, MisplacedInventory } from '../arguments/misuse.js';
import { flags, printsByFormat, formatFlag } from '../flags.js';
import { failure } from '../terminal/report-failure.js';
import { withResolvedInventory } from '../inventory/with-inventory.js';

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
    format: formatFlag('text', 'json'),
    json: flags.json,
  },
  examples: ['inventory-script get web1 nginx.workers'],
  prints: printsByFormat({ text: 'verbatim', json: 'json' }),
  async run(context, { HOST: name, PATH: path, reveal, json }) {
    const { system, colour } = context;
    if (isMisplaced(system, context, name)) throw new MisplacedInventory(name);
    const selection = { ...everything, hosts: [name] };
    return await withResolvedInventory(system, context, selection, (resolution) => {
      const { resolved, diagnostics, valid } = resolution;
      const [host] = resolved.hosts;
      if (!valid || host === undefined) return failure(system, diagnostics, colour);
      const value = lookUpValue(host, resolved.inventory, path, reveal);
      if ('problem' in value)
        return failure(
          system,
          [diagnostic('report/no-value', nowhere, value.problem, { help: value.help })],
          colour,
        );
      return { exitCode: 0, stdout: plainText(value, json), stderr: '' };
    });
  },
});

/** `render HOST [PATH]`: lists the files that the plays write on a host, or prints one. */
import { openNamedPlays } from '../../analysis/traces/named-plays.js';
import { everything } from '../../inventory/resolve/select.js';
import { detectForHost } from '../inventory/inventory-of-host.js';
import { defineCommand } from '../arguments/define-command.js';
import { isMisplaced, MisplacedInventory } from '../arguments/misuse.js';
import { disabledFlag, flags, formatFlag, printsByFormat } from '../flags.js';
import { playbooksFlag, readPlayFlags } from '../inventory/play-flags.js';
import { narrowToHost, ordinaryFlags } from '../inventory/ordinary-flags.js';
import { withResolvedInventory } from '../inventory/with-inventory.js';
import { runRender } from '../render/run-render.js';
import { failure } from '../terminal/report-failure.js';
import { withHostHelp } from '../inventory/suggest-host.js';
import { besideValuesText } from '../terminal/beside-values.js';
import { listUnknownGroups } from '../ansible/unknown-values.js';

export const renderCommand = defineCommand({
  name: 'render',
  workload: 'analysis',
  summary:
    'list the files that the plays write on a host, or print one, with holes for what only a run knows',
  operands: {
    HOST: { description: 'a host', offers: 'hosts', names: 'a host' },
    PATH: {
      description: 'a destination on the host, or a template; the end of its path is enough',
      isOptional: true,
      offers: 'files',
    },
  },
  flags: {
    strict: {
      kind: 'boolean',
      description: 'exit with 1 if a file has a hole, or a part of the plays could not be read',
    },
    reveal: {
      kind: 'boolean',
      description: 'show secrets, and with a vault password the encrypted values',
    },
    ...playbooksFlag,
    ...disabledFlag,
    ...ordinaryFlags,
    format: formatFlag('text', 'json'),
    json: flags.json,
  },
  examples: [
    'inventory-script render web1',
    'inventory-script render web1 /etc/nginx/nginx.conf',
    'inventory-script render web1 nginx.conf.j2 --playbook site.yml',
  ],
  prints: printsByFormat({ text: 'verbatim', json: 'json' }),
  prose: {},
  async run(given, options) {
    const { HOST: host, PATH: file, reveal: reveals, strict: isStrict, json } = options;
    const context = narrowToHost(await detectForHost(given, options, host), host);
    const { system, colour } = context;
    if (isMisplaced(system, context, host)) throw new MisplacedInventory(host);
    const play = readPlayFlags(system, options, context.ordinary !== undefined);
    return await withResolvedInventory(
      system,
      context,
      { ...everything, hosts: [host] },
      async ({ valid, inventory, resolved, diagnostics }) => {
        const name = resolved.hosts[0]?.host.name;
        if (!valid || name === undefined)
          return failure(system, withHostHelp(diagnostics, inventory, host), colour);
        const request = { host: name, file, reveals, openKeyring: play.openKeyring };
        const result = await runRender(context, openNamedPlays(inventory, resolved, play), {
          ...request,
          isStrict,
          json,
        });
        const doubts = besideValuesText(system, listUnknownGroups(diagnostics), colour);
        return { ...result, stderr: doubts + result.stderr };
      },
    );
  },
});

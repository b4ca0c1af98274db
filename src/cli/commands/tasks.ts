/** `tasks HOST`: lists what will run on a host, and why the rest will not. */
import { detectForHost } from '../inventory/inventory-of-host.js';
import { defineCommand } from '../arguments/define-command.js';
import { isMisplaced, MisplacedInventory } from '../arguments/misuse.js';
import { disabledFlag, flags, formatFlag, commonFlags, printsByFormat } from '../flags.js';
import { playbooksFlag, readPlayFlags } from '../inventory/play-flags.js';
import { ordinaryFlags, narrowToHost } from '../inventory/ordinary-flags.js';
import { runTasks } from '../tasks/run-tasks.js';

export const tasksCommand = defineCommand({
  name: 'tasks',
  workload: 'analysis',
  summary: 'list the tasks that will run on a host, with their arguments, and why others will not',
  operands: { HOST: { description: 'a host', offers: 'hosts', names: 'a host' } },
  flags: {
    tags: {
      kind: 'names',
      short: 't',
      value: 'TAGS',
      description: 'only the tasks with these tags, as in ansible-playbook',
      offers: 'task-tags',
    },
    'skip-tags': {
      kind: 'names',
      value: 'TAGS',
      description: 'skip the tasks with these tags',
      offers: 'task-tags',
    },
    limit: {
      kind: 'text',
      short: 'l',
      value: 'PATTERN',
      description: 'the run has only these hosts; @FILE reads one pattern per line',
      offers: 'pattern',
    },
    verbose: {
      ...commonFlags.verbose,
      description: 'also list each skipped task, with its reason',
    },
    strict: {
      kind: 'boolean',
      description: 'exit with 1 if a role, file or template could not be read',
    },
    reveal: {
      kind: 'boolean',
      description:
        'show secrets and the arguments of no_log, and with a vault password the encrypted values',
    },
    ...playbooksFlag,
    playbook: {
      ...playbooksFlag.playbook,
      description: 'list the run of this playbook, and exit with 1 if a task certainly fails',
    },
    ...disabledFlag,
    ...ordinaryFlags,
    format: formatFlag('text', 'json'),
    json: flags.json,
  },
  examples: [
    'inventory-script tasks web1',
    'inventory-script tasks web1 --playbook site.yml --tags app -v',
    'inventory-script tasks web1 --playbook site.yml --limit web1 -e ansible_os_family=Debian',
  ],
  prints: printsByFormat({ text: 'text', json: 'json' }),
  prose: {},
  async run(given, options) {
    const { HOST: host } = options;
    const context = narrowToHost(await detectForHost(given, options, host), host);
    if (isMisplaced(context.system, context, host)) throw new MisplacedInventory(host);
    const play = readPlayFlags(context.system, options, context.ordinary !== undefined);
    return await runTasks(context, { ...options, host, skipTags: options['skip-tags'], play });
  },
});

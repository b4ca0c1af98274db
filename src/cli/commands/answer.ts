/**
 * Handles calls without a command, including the forms of `--list` and `--host` that the hot path
 * does not parse.
 */
import { answerAnsible } from '../ansible/hot.js';
import { chooseCacheFlag, pluginFormat, type HotRequest } from '../ansible/hot-arguments.js';
import { answerFromCache } from '../ansible/stored.js';
import type { Context } from '../arguments/context.js';
import { defineCommand } from '../arguments/define-command.js';
import { isVerbose } from '../../base/platform/verbosity.js';
import { Misuse } from '../arguments/misuse.js';
import { commandFor } from '../../base/text/own-command.js';
import { shellWord } from '../../base/text/shell-word.js';
import { disabledFlag, operands, selection } from '../flags.js';
import type { CommandResult } from '../terminal/output.js';

export const answerCommand = defineCommand({
  name: '',
  summary: 'print the inventory for Ansible: --list for everything, --host for one host',
  operands: { FILE: operands.file },
  flags: {
    list: {
      kind: 'boolean',
      description: 'print the whole inventory as JSON, as Ansible expects it',
    },
    host: { ...selection.host, description: 'print the variables of this host' },
    tag: selection.tag,
    service: selection.service,
    ...disabledFlag,
    compact: { kind: 'boolean', description: 'print JSON on one line' },
    'no-cache': {
      kind: 'boolean',
      description: 'do not use the output cache',
    },
    'refresh-cache': {
      kind: 'boolean',
      description: 'ignore the cached output and replace it',
    },
    renew: {
      kind: 'boolean',
      description: 'like --refresh-cache, but without turning the cache on',
      isInternal: true,
    },
    'plugin-format': {
      kind: 'text',
      value: 'NUMBER',
      description: 'print the private format of the plugin',
      isInternal: true,
    },
  },
  examples: ['inventory-script inventory.yaml --list --tag net'],
  prints: 'verbatim',
  isQuick: true,
  run(context, options) {
    const { file, commandNames } = context;
    const { compact, host: hosts, tag: tags, service: services } = options;
    const cache = chooseCacheFlag((name) => options[name]);
    const format = options['plugin-format'];
    // The plugin recognizes this message by the name of the flag.
    if (format !== undefined && format !== pluginFormat)
      throw new Misuse(`--plugin-format expects ${pluginFormat}, got ${JSON.stringify(format)}`);
    const plugin = format === undefined ? undefined : true;
    if (plugin && !options.list) throw new Misuse('--plugin-format requires --list');
    if (options.list) {
      if (hosts.length > 0) throw new Misuse('--list and --host cannot be used together');
      const common = { file, commandNames, compact, cache };
      return answer(context, { kind: 'list', ...common, tags, services, plugin });
    }
    const [host] = hosts;
    if (host === undefined && file === undefined && isVerbose(context.system))
      throw new Misuse('-v is --verbose, which needs a command; did you mean --version?');
    if (host === undefined)
      throw new Misuse(
        file === undefined
          ? 'nothing to do; use --list, --host NAME or a command'
          : `nothing to do with ${file}; use --list, --host NAME or a command`,
      );
    if (hosts.length > 1)
      throw new Misuse(`--host accepts only one host here; use \`${showLine(context, options)}\``);
    if (tags.length + services.length > 0)
      throw new Misuse(
        `--host cannot be combined with --tag or --service here; use \`${showLine(context, options)}\``,
      );
    return answer(context, { kind: 'host', host, file, commandNames, compact, cache });
  },
});

/** Builds the `show` command line for the same selection. */
function showLine(
  { file }: Context,
  selected: Readonly<Record<keyof typeof selection, readonly string[]>>,
): string {
  const flags = (['host', 'tag', 'service'] as const).flatMap((name) =>
    selected[name].map((value) => `--${name} ${shellWord(value)}`),
  );
  return commandFor(file)(['show', ...flags].join(' '));
}

async function answer(
  { system, scriptPath }: Context,
  request: HotRequest,
): Promise<CommandResult> {
  return (
    answerFromCache(system, request, scriptPath) ??
    (await answerAnsible(system, request, scriptPath))
  );
}

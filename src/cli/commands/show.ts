/**
 * `show`: prints the resolved hosts as JSON, YAML or text. Warnings are left to `validate`, except
 * those about upstreams that have not been applied.
 */
import { emitJson, emitYaml } from '../../query/show/show.js';
import { emitText } from '../../query/show/show-text.js';
import type { System } from '../../base/platform/system.js';
import type { CommandRequest } from '../arguments/context.js';
import { notAppliedText } from '../terminal/beside-values.js';
import { describeMoreValues } from '../terminal/more-values.js';
import { screenWidth } from '../terminal/screen.js';
import { failure } from '../terminal/report-failure.js';
import type { CommandResult } from '../terminal/output.js';
import { defineCommand } from '../arguments/define-command.js';
import {
  disabledFlag,
  flags,
  formatFlag,
  operands,
  printsByFormat,
  selected,
  selection,
} from '../flags.js';
import { watchedOrOnce } from '../watch/watched-or-once.js';
import { counted } from '../../base/text/counted.js';
import { escapeControls, escapeJson } from '../../base/text/terminal.js';
import { describeDisabled, isDisabled } from '../../inventory/model/disabled-hosts.js';
import { refuseYaml } from '../../inventory/resolve/excess-values.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolve.js';
import type { Selection } from '../../inventory/resolve/select.js';
import { withResolvedInventory } from '../inventory/with-inventory.js';

export const showCommand = defineCommand({
  name: 'show',
  summary: 'print the resolved hosts: merged variables, transports and services',
  operands: { FILE: operands.file },
  flags: {
    ...selection,
    ...disabledFlag,
    watch: flags.watch,
    format: formatFlag('json', 'yaml', 'text'),
  },
  examples: ['inventory-script show --host web1 --format yaml'],
  prints: printsByFormat({ json: 'json', yaml: 'verbatim' }),
  run: (context, options) =>
    watchedOrOnce(context.system, options.watch, (system) =>
      runShow(system, { ...context, ...selected(options), ...options }),
    ),
});

/** The request of `show`. */
interface ShowRequest extends CommandRequest, Selection {
  readonly format: 'json' | 'yaml' | 'text';
}

/** One line for each of the first selected hosts that are disabled. */
function describeLeftOut({ withDisabled }: ResolvedInventory): string {
  const hosts = (withDisabled?.hosts ?? []).map(({ host }) => host).filter(isDisabled);
  if (hosts.length === 0) return '';
  const lines = [
    ...hosts.slice(0, maxNamed).map(describeDisabled),
    `${counted(hosts.length, 'disabled host is', 'disabled hosts are')} left out; add --include-disabled to show ${hosts.length === 1 ? 'it' : 'them'}`,
  ];
  return lines.map((line) => `inventory-script: ${escapeControls(line)}\n`).join('');
}

const maxNamed = 5;

async function runShow(system: System, request: ShowRequest): Promise<CommandResult> {
  return await withResolvedInventory(system, request, request, (resolution) => {
    const { resolved, diagnostics, valid, inventory } = resolution;
    if (!valid) return failure(system, diagnostics, request.colour);
    const { loaded, sourceFiles } = inventory;
    const tooLarge =
      request.format === 'yaml' ? refuseYaml(sourceFiles, resolved.hosts) : undefined;
    if (tooLarge !== undefined) return failure(system, [tooLarge], request.colour);
    const stderr =
      notAppliedText(system, diagnostics, request.colour) +
      describeLeftOut(resolved) +
      (loaded && !resolved.merged ? describeMoreValues(system, loaded, resolved) : '');
    if (request.format === 'text') {
      const pieces = emitText(resolved, loaded?.workspace.upstreams?.states);
      // Only a string is wrapped to the width of a terminal.
      const isWrapped = screenWidth(system, 'stdout') !== undefined;
      return { exitCode: 0, stdout: isWrapped ? [...pieces].join('') : pieces, stderr };
    }
    const stdout = request.format === 'yaml' ? emitYaml(resolved) : escaped(emitJson(resolved));
    return { exitCode: 0, stdout, stderr };
  });
}

function* escaped(pieces: Iterable<string>): Generator<string> {
  for (const piece of pieces) yield escapeJson(piece);
}

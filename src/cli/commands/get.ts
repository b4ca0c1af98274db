/** `get HOST PATH`: prints one value for scripts. The exit code is 1 if there is none to print. */
import type { OpenInventory } from '../../ansible/layers/open-inventory.js';
import { receivedValues } from '../../inventory/resolve/received-values.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { dropOutranked, lookUpValue, plainText } from '../../query/show/look-up-value.js';
import { everything } from '../../inventory/resolve/select.js';
import { nowhere } from '../../base/source/source.js';
import { detectForHost } from '../inventory/inventory-of-host.js';
import { defineCommand } from '../arguments/define-command.js';
import { isMisplaced, MisplacedInventory } from '../arguments/misuse.js';
import { disabledFlag, flags, printsByFormat, formatFlag } from '../flags.js';
import { besideValuesText } from '../terminal/beside-values.js';
import { failure } from '../terminal/report-failure.js';
import { withHostHelp } from '../inventory/suggest-host.js';
import {
  withResolvedInventory,
  findRivals,
  selectIfImplicit,
  type OpenResolution,
} from '../inventory/with-inventory.js';
import { readPlayFlags, playbooksFlag, evaluateFlag } from '../inventory/play-flags.js';
import { viewAsPlayDecrypted } from '../../ansible/layers/play-view.js';
import { narrowToHost, ordinaryFlags } from '../inventory/ordinary-flags.js';
import type { PlaybookOptions } from '../../analysis/traces/named-plays.js';
import type { Node } from '../../formats/yaml/node.js';
import type { ResolvedHost } from '../../inventory/resolve/resolved-host.js';
import { commandFor } from '../../base/text/own-command.js';
import { shellWord } from '../../base/text/shell-word.js';
import { collectFromNodes } from '../../formats/yaml/walk.js';
import { suggestPlaybook } from '../inventory/suggest-playbook.js';
import { type FoundValue, type ValueRequest, getValue } from '../../query/show/get-value.js';

export const getCommand = defineCommand({
  name: 'get',
  workload: 'analysis',
  summary: 'print a host variable for use in scripts: strings unquoted, anything else as JSON',
  operands: {
    HOST: { description: 'a host', offers: 'hosts', names: 'a host' },
    PATH: {
      description: 'a variable or part of one: ansible_host, ntp.servers[0], a["key.with.dots"]',
    },
  },
  flags: {
    reveal: { kind: 'boolean', description: 'print the value even if it is sensitive' },
    ...evaluateFlag,
    ...playbooksFlag,
    ...disabledFlag,
    ...ordinaryFlags,
    format: formatFlag('text', 'json'),
    json: flags.json,
  },
  examples: [
    'inventory-script get web1 nginx.workers',
    'inventory-script get web1 app_port --playbook site.yml',
    'inventory-script get web1 app_url --evaluate',
  ],
  prints: printsByFormat({ text: 'verbatim', json: 'json' }),
  async run(given, options) {
    const context = narrowToHost(await detectForHost(given, options, options.HOST), options.HOST);
    const { HOST: name, PATH: path, reveal, json } = options;
    const { system, colour } = context;
    if (isMisplaced(system, context, name)) throw new MisplacedInventory(name);
    const play = readPlayFlags(system, options, context.ordinary !== undefined);
    const selection = { ...everything, hosts: [name] };
    return await withResolvedInventory(system, context, selection, async (listed) => {
      const resolution = selectIfImplicit(listed, name);
      const { valid, diagnostics, inventory, resolved } = resolution;
      const [withoutFiles] = resolved.hosts;
      if (!valid || withoutFiles === undefined)
        return failure(system, withHostHelp(diagnostics, inventory, name), colour);
      const [used = path] = path.split(/[.[]/);
      const rivals = [
        ...findOverridingSources(inventory, withoutFiles, used),
        ...findRivals(inventory, resolved, { ...play, used }),
      ];
      if (rivals.length > 0) return failure(system, rivals, colour);
      const request = { path, evaluates: options.evaluate, reveals: reveal };
      const { value, warnings, notes } = await findValue(resolution, withoutFiles, play, request);
      if (value.ok) {
        const hint = !options.evaluate && holdsVault(value.value) ? vaultHint(reveal, play) : '';
        const stderr = besideValuesText(system, warnings, colour) + notes + hint;
        return { exitCode: 0, stdout: plainText(value.value, json), stderr };
      }
      const { message, help: own, isMissing } = value.error;
      const retry = (flags: string): string =>
        commandFor(given.file)(`get ${shellWord(name)} ${shellWord(path)} ${flags}`);
      const ofPlays = isMissing
        ? await suggestPlaybook({ inventory, shown: resolved, play }, path, retry)
        : undefined;
      const help = ofPlays ?? own;
      const error = diagnostic('report/no-value', nowhere, message, { help });
      return {
        exitCode: 1,
        stdout: '',
        stderr: besideValuesText(system, [...warnings, error], colour) + notes,
      };
    });
  },
});

/** A source that was not run may replace any value if it comes later, and otherwise one that the host only inherits from a group. */
function findOverridingSources(
  { notRun = [] }: OpenInventory,
  host: ResolvedHost,
  name: string,
): readonly Diagnostic[] {
  if (notRun.length === 0) return [];
  const isOwn = receivedValues(host).has(name);
  return notRun.flatMap(({ error, isLater }) => (isLater || !isOwn ? error : []));
}

/** Names the flags that are still missing. */
function vaultHint(reveal: boolean, { openKeyring }: PlaybookOptions): string {
  const password = openKeyring().isConfigured ? '' : ' --vault-password-file FILE';
  return `inventory-script: this is ciphertext; for the plain text, add --evaluate${reveal ? '' : ' --reveal'}${password}\n`;
}

function holdsVault(node: Node): boolean {
  return collectFromNodes([node], ({ kind }) => kind).includes('vault');
}

/** Without `--playbook` and `--evaluate`, no playbook is read. */
async function findValue(
  { inventory, resolved }: OpenResolution,
  withoutFiles: ResolvedHost,
  play: PlaybookOptions,
  request: ValueRequest,
): Promise<FoundValue> {
  if (play.playbooks.length > 0)
    return await getValue({ inventory, shown: resolved, play }, request);
  const { path, evaluates, reveals } = request;
  const { value: shown, diagnostics } = await viewAsPlayDecrypted(inventory, resolved, play);
  const [host = withoutFiles] = shown.hosts;
  const warnings = dropOutranked(diagnostics, host, shown.inventory, path);
  return evaluates
    ? await getValue({ inventory, shown, play }, { ...request, warnings })
    : { value: lookUpValue(host, shown.inventory, path, reveals), warnings, notes: '' };
}

/**
 * `graph [GROUP]`: prints groups and hosts as the tree of `ansible-inventory --graph`, or draws
 * hosts, tags, services and upstreams as a diagram (Mermaid, DOT, SVG).
 */
import { listDocuments, type OpenInventory } from '../../ansible/layers/open-inventory.js';
import { basename } from 'node:path';
import { readBack } from '../../ansible/output/read-back.js';
import { withUpstreamVariables } from '../../ansible/output/unknown.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { branchesOf, graphText, type TreePart } from '../../query/graph/graph-text.js';
import {
  drawPicture,
  pictureJson,
  findFocus,
  writeDot,
  writeMermaid,
  writeSvg,
  type Focus,
} from '../../query/graph/graph-picture.js';
import type { System } from '../../base/platform/system.js';
import { pushAll } from '../../base/data/arrays.js';
import { nowhere } from '../../base/source/source.js';
import { suggestion } from '../../base/text/suggest.js';
import { decideColour } from '../terminal/colour.js';
import type { CommandRequest } from '../arguments/context.js';
import { layOut } from '../graph/graphviz.js';
import { isMisplaced, MisplacedInventory, Misuse } from '../arguments/misuse.js';
import { isTerminal, type CommandResult } from '../terminal/output.js';
import { notAppliedText } from '../terminal/beside-values.js';
import { failure } from '../terminal/report-failure.js';
import { writeOutput } from '../files/write-output.js';
import { defineCommand } from '../arguments/define-command.js';
import { disabledFlag, flags, formatFlag, printsByFormat, selected, selection } from '../flags.js';
import type { Selection } from '../../inventory/resolve/select.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import { originOf } from '../files/derived-file.js';
import {
  listUnmerged,
  withResolvedInventory,
  type OpenResolution,
} from '../inventory/with-inventory.js';
import { detectOrdinary, ordinaryFlags } from '../inventory/ordinary-flags.js';
import { viewAsPlay } from '../../ansible/layers/play-view.js';
import { helpForPattern } from '../../inventory/resolve/pattern-help.js';
import { withoutRepeatedChildren } from '../../ansible/output/repeated-groups.js';

export const graphCommand = defineCommand({
  name: 'graph',
  workload: 'analysis',
  summary: 'draw a tree of groups and hosts, or a diagram of hosts, tags, services and upstreams',
  operands: {
    GROUP: {
      description: 'the group to start from; defaults to all',
      isOptional: true,
      offers: 'groups',
      names: 'a group',
    },
  },
  flags: {
    vars: { kind: 'boolean', description: 'include the variables of hosts and groups' },
    focus: {
      kind: 'names',
      value: 'NAME',
      description:
        'show only this host, tag, service, upstream or group and its connections; KIND:NAME if the name is ambiguous',
      offers: 'members',
    },
    ...selection,
    ...disabledFlag,
    ...ordinaryFlags,
    format: formatFlag('text', 'mermaid', 'dot', 'svg', 'json'),
    output: flags.output,
    force: flags.force,
  },
  examples: ['inventory-script graph --format svg -o fleet.svg'],
  prints: printsByFormat({
    text: 'tree',
    mermaid: 'verbatim',
    dot: 'verbatim',
    svg: 'verbatim',
    json: 'json',
  }),
  run(given, options) {
    const searches = options.output === undefined;
    const context = detectOrdinary(given, { ...options, searches });
    return runGraph(
      context.system,
      { ...context, ...selected(options), format: options.format },
      { ...options, group: options.GROUP, variables: options.vars },
    );
  },
});

/** The hosts that `graph` draws, and the output format. */
interface GraphRequest extends CommandRequest, Selection {
  readonly format: 'text' | 'mermaid' | 'dot' | 'svg' | 'json';
}

/** The options of `graph` in addition to the inventory and a selection. */
interface GraphOptions {
  readonly group: string | undefined;
  readonly variables: boolean;
  readonly focus: readonly string[];
  readonly output: string | undefined;
  readonly force: boolean;
}

const noAddressSpace = {
  exitCode: 1,
  stdout: '',
  stderr:
    'inventory-script: not enough address space to draw the diagram; raise the limit (`ulimit -v`), or use --format dot and Graphviz\n',
} as const satisfies CommandResult;

async function runGraph(
  system: System,
  request: GraphRequest,
  options: GraphOptions,
): Promise<CommandResult> {
  const { group, variables } = options;
  const { format } = request;
  if (variables && format !== 'text') throw new Misuse('--vars requires --format text');
  if (group !== undefined && format !== 'text')
    throw new Misuse(`GROUP requires --format text; for a diagram, use --focus ${group}`);
  if (isMisplaced(system, request, group)) throw new MisplacedInventory(group);
  return await withResolvedInventory(system, request, request, async (resolution) => {
    if (!resolution.valid) return failure(system, resolution.diagnostics, request.colour);
    const drawing = await draw(system, request, options, resolution);
    if (typeof drawing !== 'string')
      return 'exitCode' in drawing ? drawing : failure(system, [drawing], request.colour);
    const { inventory, resolved } = resolution;
    const unread = variables
      ? viewAsPlay(inventory, resolved).diagnostics
      : listUnmerged(inventory);
    const warnings = [...new Set([...resolution.diagnostics, ...unread])];
    const stderr = notAppliedText(system, warnings, request.colour);
    return await writeOutput(
      system,
      {
        ...options,
        colour: request.colour,
        origin: originOf(inventory, resolved.hosts),
      },
      { exitCode: 0, stdout: drawing, stderr },
    );
  });
}

async function draw(
  system: System,
  request: GraphRequest,
  options: GraphOptions,
  { resolved, inventory }: OpenResolution,
): Promise<string | Diagnostic | typeof noAddressSpace> {
  const ansibleView =
    resolved.inventory.upstreams.length === 0 ? resolved : withUpstreamVariables(resolved);
  const read = withoutRepeatedChildren(readBack(ansibleView), resolved.inventory);
  const unknown = (message: string, help: string | undefined): Diagnostic =>
    diagnostic('resolve/unknown-selection', nowhere, message, { help });
  const focus: Focus[] = [];
  for (const focusName of options.focus) {
    const matches = findFocus(focusName, resolved, read);
    if (!matches.ok) return unknown(matches.error.message, matches.error.help);
    pushAll(focus, matches.value);
  }
  const { format } = request;
  if (format === 'text') {
    const { group = 'all', variables, output } = options;
    if (!read.groups.has(group))
      return unknown(
        `unknown group \`${group}\``,
        helpForPattern(group) ?? suggestion(group, read.groups.keys()),
      );
    const only = focus.length === 0 ? undefined : branchesOf(focus, resolved.inventory, read);
    if (only?.groups.size === 0)
      throw new Misuse(
        'the tree shows only groups and hosts; to see upstreams, draw a diagram (`--format svg`)',
      );
    const colour =
      output === undefined &&
      decideColour({ flag: request.colour, env: system.env, isTerminal: isTerminal('stdout') });
    const hasFiles = inventory.format === 'ansible' || inventory.merged !== undefined;
    const withFiles = (): ResolvedInventory =>
      hasFiles ? ansibleView : viewAsPlay(inventory, ansibleView).value;
    return graphText(read, {
      group,
      variables: variables ? withFiles() : undefined,
      only,
      paint: colour ? painted : (_, text) => text,
      isForTerminal: output === undefined && isTerminal('stdout'),
    });
  }
  const notApplied = listNotApplied(inventory);
  const source = { resolved, documents: listDocuments(inventory), read, notApplied };
  if (format === 'json') return pictureJson(source, focus);
  const picture = drawPicture(source, focus);
  if (format === 'mermaid') return writeMermaid(picture);
  const dot = writeDot(picture);
  if (format === 'dot') return dot;
  const layout = await layOut(dot);
  return layout === undefined
    ? noAddressSpace
    : writeSvg(layout, picture, basename(inventory.path));
}

const styles: Readonly<Record<TreePart, readonly [string, string]>> = {
  frame: ['\x1b[2m', '\x1b[22m'],
  group: ['\x1b[1m', '\x1b[22m'],
  host: ['', ''],
  variable: ['\x1b[2m', '\x1b[22m'],
};

function painted(part: TreePart, text: string): string {
  const [open, close] = styles[part];
  return `${open}${text}${close}`;
}

/** The upstreams that have no state. */
function listNotApplied({ loaded }: OpenInventory): ReadonlySet<string> {
  const states = [...(loaded?.workspace.upstreams?.states ?? [])];
  return new Set(states.filter(([, state]) => state.kind === 'absent').map(([name]) => name));
}

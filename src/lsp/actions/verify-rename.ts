/**
 * Tries a rename in memory, as `--fix` tries its edits: the inventories must resolve to the same
 * hosts, groups and values, apart from the name. Also finds the uses that the edits do not reach.
 */
import { dirname, join } from 'node:path';
import { byCodePoint } from '../../base/data/order.js';
import { editedFiles } from '../../inventory/fix/edited-files.js';
import { safeName } from '../../inventory/model/safe-name.js';
import { resolvePath, type Resolution } from '../../inventory/pipeline.js';
import type { System } from '../../base/platform/system.js';
import type { ResolvedHost } from '../../inventory/resolve/resolve.js';
import { displayName } from '../../base/source/display-name.js';
import { formatLocation } from '../../base/source/position.js';
import { overlapTest } from '../../base/source/ranges.js';
import type { Node } from '../../formats/yaml/node.js';
import { embeddedCode, tokensWithSpans } from '../language/embedded-code.js';
import { spanKey, type Mention } from '../navigate/mentions.js';
import type { InventoryIndex } from '../session/analysis.js';
import type { Edit } from './edits.js';
import { listDefaults } from '../../inventory/resolve/defaults.js';
import type { Inventory } from '../../inventory/model/inventory.js';

interface PlannedRename {
  readonly mention: Mention;
  readonly name: string;
  readonly edits: readonly Edit[];
  readonly inventories: readonly InventoryIndex[];
}

/** Says what the rename would change besides the name; undefined if nothing. */
export function findSideEffect(system: System, plan: PlannedRename): string | undefined {
  const captured = findCapture(plan);
  if (captured !== undefined) return captured;
  const edits = new Map(
    plan.edits.map(({ span: { source, start, end }, text }) => [
      `${start} ${system.realPath(source.path)}`,
      { source, start, end, text },
    ]),
  );
  const files = editedFiles(system).withEdits(
    [...edits.values()].sort((a, b) => a.start - b.start),
  );
  const mask = nameMask([plan.mention.name, plan.name]);
  for (const { path } of editedInventories(plan)) {
    const [before, after] = [resolvePath(system, path), resolvePath(files.system, path)];
    const change =
      findNewError(before, after) ??
      (before.valid ? findChangedHost(before, after, mask) : undefined);
    if (change !== undefined) return `in ${displayName(system, path)}, ${change}`;
  }
  return undefined;
}

/** The places that may still mean the old name: strings in Jinja, and Ansible's files of variables. */
export function findRemainingUses(system: System, plan: PlannedRename): readonly string[] {
  const { name, kind } = plan.mention;
  const edited = new Set(plan.edits.map(({ span }) => spanKey(span)));
  const mask = nameMask([name]);
  const folder = kind === 'host' ? 'host_vars' : 'group_vars';
  const stems = kind === 'host' || kind === 'tag' ? [name, safeName(name)] : [];
  const places = editedInventories(plan).flatMap(({ path, drafts }) => [
    ...drafts
      .flatMap((draft) => embeddedCode(draft).jinja.flatMap(tokensWithSpans))
      .filter(
        ({ kind, text, span }) =>
          kind === 'string' && mask(text) !== text && !edited.has(spanKey(span)),
      )
      .map(({ span }) => formatLocation(span)),
    ...stems
      .flatMap((stem) =>
        ['', '.yml', '.yaml', '.json'].map((end) => join(dirname(path), folder, stem + end)),
      )
      .filter((file) => system.kindOf(file) !== undefined)
      .map((file) => displayName(system, file)),
  ]);
  return [...new Set(places)];
}

function editedInventories({ edits, inventories }: PlannedRename): readonly InventoryIndex[] {
  const paths = new Set(edits.map(({ span }) => span.source.path));
  return inventories.filter(({ drafts }) => drafts.some(({ source }) => paths.has(source.path)));
}

/** A template that binds the new name itself would read its own variable instead. */
function findCapture(plan: PlannedRename): string | undefined {
  const isEdited = overlapTest(plan.edits.map(({ span }) => span));
  const texts = editedInventories(plan).flatMap(({ drafts }) =>
    drafts.flatMap((draft) => embeddedCode(draft).jinja),
  );
  for (const text of texts.filter(({ node }) => isEdited(node))) {
    const tokens = tokensWithSpans(text);
    const bindsLoop = plan.name === 'loop' && tokens.some((token) => token.text === 'for');
    const isBound =
      bindsLoop || tokens.some((token) => token.kind === 'local' && token.text === plan.name);
    const read = tokens.find(({ kind, span }) => kind === 'variable' && isEdited(span));
    if (isBound && read !== undefined)
      return `the template at ${formatLocation(read.span)} has its own variable \`${plan.name}\``;
  }
  return undefined;
}

function findNewError(before: Resolution, after: Resolution): string | undefined {
  const errorsOf = ({ diagnostics }: Resolution): Resolution['diagnostics'] =>
    diagnostics.filter(({ severity }) => severity === 'error');
  const counts = new Map<string, number>();
  for (const { code } of errorsOf(before)) counts.set(code, (counts.get(code) ?? 0) + 1);
  for (const { code, message } of errorsOf(after)) {
    const count = counts.get(code) ?? 0;
    if (count === 0) return `there would be a new error: ${message}`;
    counts.set(code, count - 1);
  }
  return undefined;
}

type Mask = (text: string) => string;

/** Replaces each of the names, in either spelling, by one placeholder wherever it is a word. */
function nameMask(names: readonly string[]): Mask {
  const spellings = names
    .flatMap((name) => [name, safeName(name)])
    .sort((a, b) => b.length - a.length)
    .map((name) => name.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&').replaceAll('_', '[-_.]'));
  const pattern = new RegExp(`(?<![A-Za-z0-9])(?:${spellings.join('|')})(?![A-Za-z0-9])`, 'g');
  return (text) => text.replace(pattern, '\0');
}

function findChangedHost(before: Resolution, after: Resolution, mask: Mask): string | undefined {
  const describeAll = ({ resolved }: Resolution): (readonly [string, string])[] =>
    resolved.hosts.flatMap((host) => describeHost(host, resolved.inventory, mask));
  const [oldFacts, newFacts] = [describeAll(before), describeAll(after)];
  const missingFrom = (facts: typeof oldFacts, others: typeof oldFacts): string | undefined => {
    const texts = new Set(others.map(([, text]) => text));
    return facts.find(([, text]) => !texts.has(text))?.[0];
  };
  const subject = missingFrom(oldFacts, newFacts) ?? missingFrom(newFacts, oldFacts);
  if (subject !== undefined) return `${subject} would change`;
  return oldFacts.length === newFacts.length ? undefined : 'the number of variables would change';
}

/** What a host gets: for each part, its name in messages and a text to compare. */
function describeHost(
  host: ResolvedHost,
  inventory: Inventory,
  mask: Mask,
): (readonly [string, string])[] {
  const { name } = host.host;
  // The name of a tag ranks its `defaults`.
  const defaults = new Map(
    listDefaults(inventory, host).flatMap(({ vars }) =>
      vars.entries.map(({ key, value }) => [key, { name: key, value }] as const),
    ),
  );
  const own = [...host.variables(), ...host.composed];
  for (const variable of own) defaults.delete(variable.name);
  const groups = [
    ...host.tags,
    ...host.services.map(({ service }) => service),
    ...host.constructedGroups().map(({ group }) => ({ name: group })),
  ];
  return [
    [
      `the groups of \`${name}\``,
      `${mask(name)} ${groups
        .map((group) => mask(group.name))
        .sort(byCodePoint)
        .join()}`,
    ],
    ...[...own, ...defaults.values()].map(
      (variable) =>
        [
          `\`${variable.name}\` of \`${name}\``,
          `${mask(name)} ${mask(variable.name)}=${describeValue(variable.value, mask)}`,
        ] as const,
    ),
  ];
}

function describeValue(node: Node, mask: Mask): string {
  if (node.kind === 'list')
    return `[${node.items.map((item) => describeValue(item, mask)).join()}]`;
  if (node.kind !== 'map')
    return JSON.stringify([node.kind, 'value' in node ? mask(String(node.value)) : '']);
  const entries = node.entries.map(
    ({ key, value }) => `${mask(key)}:${describeValue(value, mask)}`,
  );
  return `{${entries.sort(byCodePoint).join()}}`;
}

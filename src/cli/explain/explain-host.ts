/**
 * `explain HOST [PATH]`. A host with conflicting tags is still explained, but the errors are printed too.
 * The exit code is 1 then, and if only plays give the variable a value.
 */
import { isOfEncryptedFile, lacksPassword } from '../../analysis/answer-model/missing-values.js';
import { resolve } from 'node:path';
import { holdsTemplate } from '@inventory-script/jinja/template-markers';
import { describeLeafResults } from '../inventory/evaluate-templates.js';
import { diagnostic, type Diagnostic, type Outcome } from '../../base/diagnostics/diagnostic.js';
import { safeName } from '../../inventory/model/safe-name.js';
import { explainLeaves, spelledKeys, type Leaf } from '../../ansible/layers/fold.js';
import {
  explainText,
  nodeText,
  type CarrierOf,
  explanationToJson,
  explainData,
  type ExplainContext,
} from '../../query/explain/explain-text.js';
import {
  membershipJson,
  membershipText,
  type MembershipKind,
} from '../../query/explain/membership.js';
import { layersOf, type Layer } from '../../ansible/layers/host-layers.js';
import { transportKinds } from '../../ansible/layers/transport-layers.js';
import { findDroppedValues, type DroppedValue } from '../../ansible/layers/dropped-values.js';
import { droppedData } from '../../query/explain/dropped-rows.js';
import { parsePath, pathText } from '../../base/text/path-text.js';
import { everything } from '../../inventory/resolve/select.js';
import type { System } from '../../base/platform/system.js';
import { nowhere } from '../../base/source/source.js';
import { suggestion } from '../../base/text/suggest.js';
import type { CommandRequest } from '../arguments/context.js';
import { notAppliedText, besideValuesText } from '../terminal/beside-values.js';
import { mentionIgnoredSetting } from '../inventory/passwords.js';
import { failure, withMistakes } from '../terminal/report-failure.js';
import { MisplacedInventory, Misuse } from '../arguments/misuse.js';
import type { CommandResult } from '../terminal/output.js';
import { openTerminal } from '../terminal/open-terminal.js';
import { hostListingText } from '../../query/explain/host-listing.js';
import { recordOriginFinder } from '../../query/explain/record-origins.js';
import {
  findOrigins,
  sortDiagnostics,
  type OpenInventory,
} from '../../ansible/layers/open-inventory.js';
import type { PlaybookOptions } from '../../analysis/traces/named-plays.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import { withHostHelp, withInventoryName } from '../inventory/suggest-host.js';
import { findRivals } from '../inventory/with-inventory.js';
import { withRecursiveHint } from '../inventory/suggest-recursive.js';
import { addIfImplicit } from '../../ansible/ordinary/implicit-localhost.js';
import { isVerbose } from '../../base/platform/verbosity.js';
import { answerText, explainInPlays, type PlayAddition } from './explain-in-plays.js';
import type { Subject } from '../../analysis/answers/ask-variable.js';
import { listUnknownGroups } from '../ansible/unknown-values.js';

/** The request of `explain HOST [PATH]`. */
interface ExplainRequest extends CommandRequest {
  readonly host: string | undefined;
  readonly path: string | undefined;
  readonly json: boolean;
  readonly play: PlaybookOptions;
}

export async function runExplain(
  system: System,
  request: ExplainRequest,
  { value: listed, diagnostics: early }: Outcome<OpenInventory>,
): Promise<CommandResult> {
  const { host = '', path, play } = request;
  const inventory = addIfImplicit(listed, host);
  const isKnown = inventory !== listed || inventory.listHosts().includes(host);
  if (!isKnown) rejectPath(system, request);
  const { value: withoutFiles, diagnostics } = inventory.select({ ...everything, hosts: [host] });
  const asked = findAskedKeys(withoutFiles, path);
  const inPlays = await explainInPlays(inventory, withoutFiles, asked, play);
  const used = asked?.[0] ?? (() => asked !== undefined);
  const rivals = findRivals(inventory, withoutFiles, { ...play, used });
  const { shown: resolved } = inPlays;
  if (!isKnown) rejectVariable(host, resolved.names);
  const [resolvedHost] = resolved.hosts;
  const faults = sortDiagnostics(inventory, [...early, ...diagnostics, ...rivals]).filter(
    (fault) => fault.severity === 'error',
  );
  if (!isKnown || resolvedHost === undefined) {
    const variables = path === undefined ? listed.select(everything).value.names : [];
    const errors = withHostHelp(withInventoryName(faults, listed), listed, host, variables);
    return withRecursiveHint(system, request, failure(system, errors, request.colour), errors);
  }
  const layers = layersOf(resolvedHost, resolved.inventory);
  const kind = findMembershipKind(request, layers);
  const conclude = (stdout: string, warnings: readonly Diagnostic[]): CommandResult => {
    const all = [...early, ...listUnknownGroups(diagnostics), ...warnings];
    const stderr = notAppliedText(system, all, request.colour);
    const result =
      faults.length === inventory.unreadSources.length
        ? { exitCode: exitCodeOf(faults), stdout, stderr }
        : { ...failure(system, faults, request.colour), stdout };
    return withMistakes(system, result, [...early, ...diagnostics], request.colour);
  };
  if (kind !== undefined)
    return conclude(
      (request.json ? membershipJson : membershipText)(kind, resolvedHost, resolved),
      [],
    );
  const leaves = findLeaves(layers, path, inPlays);
  const context = {
    originsAt: findOrigins(inventory),
    recordsAt: recordOriginFinder(resolvedHost.host.definition),
    carrierOf: carrierFinder(inventory.findCarried(host)),
    additions: await describeTemplates({ inventory, shown: resolved, play }, leaves, path),
  };
  const dropped = findDroppedValues(resolvedHost.host, path ?? '');
  const rendered = render(system, request, { leaves, layers, context, inPlays, dropped });
  if (path === undefined || leaves.length > 0 || inPlays.report?.isDisputed === true)
    return conclude(rendered.text, rendered.warnings);
  const warnings = [...faults, ...rendered.warnings];
  const error = unknownPath(host, path, layers);
  return withoutValue(system, request, inPlays, { ...rendered, warnings, error, dropped });
}

/** A variable of that name wins. */
function findMembershipKind(
  { ordinary, path }: ExplainRequest,
  layers: readonly Layer[],
): MembershipKind | undefined {
  const asked = ordinary && path === 'group_names' ? 'tags' : path;
  return membershipKinds.find(
    (kind) => kind === asked && !spelledKeys(layers, []).includes(path ?? ''),
  );
}

interface Rendered {
  readonly text: string;
  readonly warnings: readonly Diagnostic[];
}

/** If a play has a value, that is the answer, and no error denies it. The exit code is about the inventory. */
function withoutValue(
  system: System,
  { json, colour }: ExplainRequest,
  { report, hasNews, text: notes }: PlayAddition,
  {
    text,
    warnings,
    error,
    dropped,
  }: Rendered & Pick<Findings, 'dropped'> & { readonly error: Diagnostic },
): CommandResult {
  if (!json && report?.results.some(({ leaves, possible }) => leaves.length + possible.length > 0))
    return { exitCode: 1, stdout: text, stderr: besideValuesText(system, warnings, colour) };
  const stderr = besideValuesText(system, [...warnings, error], colour);
  return json
    ? {
        exitCode: 1,
        stdout: hasNews === true || notes !== '' || dropped.length > 0 ? text : '',
        stderr,
      }
    : { exitCode: 1, stdout: '', stderr: stderr + text.replace(/^.*\n/, '') };
}

interface Findings {
  readonly leaves: readonly Leaf[];
  readonly layers: readonly Layer[];
  readonly context: ExplainContext;
  readonly inPlays: PlayAddition;
  readonly dropped: readonly DroppedValue[];
}

/** A short answer counts the unread files that can affect it, so it needs no warning about any. */
function render(
  system: System,
  { host = '', path, json, colour }: ExplainRequest,
  { leaves, layers, context, inPlays, dropped }: Findings,
): Rendered {
  const { warnings, report } = inPlays;
  if (json) {
    const all = {
      ...explainData(host, leaves, path !== undefined, context),
      ...droppedData(dropped),
      ...inPlays.data,
    };
    return { text: explanationToJson(all), warnings };
  }
  if (path === undefined) {
    const layout = { terminal: openTerminal(system, colour), isVerbose: isVerbose(system) };
    const listing = hostListingText({ host, leaves, layers, context }, layout);
    return { text: listing + inPlays.text, warnings };
  }
  const keys = keysOf(layers, path) ?? [path];
  if (keys.length === 0)
    return { text: explainText(leaves, true, context) + inPlays.text, warnings };
  const unreadFiles = warnings
    .filter(isOfEncryptedFile)
    .map(({ span }) => ({ kind: 'encrypted' as const, name: span.source.name }));
  return {
    text:
      answerText({ keys, leaves, context, unreadFiles, report, dropped }, isVerbose(system)) +
      inPlays.text,
    warnings: isVerbose(system)
      ? warnings
      : mentionIgnoredSetting(system, warnings).filter((warning) => !lacksPassword(warning)),
  };
}

function findLeaves(
  layers: readonly Layer[],
  path: string | undefined,
  { leaves }: PlayAddition,
): readonly Leaf[] {
  const keys = path === undefined ? [] : keysOf(layers, path);
  return keys === undefined ? [] : (leaves ?? explainLeaves(layers, keys));
}

function exitCodeOf(faults: readonly Diagnostic[]): 0 | 1 {
  return faults.length === 0 ? 0 : 1;
}

/** Loads the evaluator only if there is a template. */
async function describeTemplates(
  subject: Subject,
  leaves: readonly Leaf[],
  path: string | undefined,
): Promise<ExplainContext['additions']> {
  return leaves.some(({ value }) => value !== undefined && holdsTemplate(nodeText(value)))
    ? await describeLeafResults(subject, leaves, path !== undefined)
    : undefined;
}

/** Throws if the HOST operand is actually the path of an inventory. */
function rejectPath(system: System, { file, host = '' }: ExplainRequest): void {
  if (file === undefined && system.kindOf(resolve(system.cwd, host)) !== undefined)
    throw new MisplacedInventory(host);
}

/** Undefined unless the path is missing, or names a variable. */
function findAskedKeys(
  { hosts, inventory }: ResolvedInventory,
  path: string | undefined,
): readonly string[] | undefined {
  if (path === undefined) return [];
  const isMembership = ['tags', 'services', 'group_names'].includes(path);
  return isMembership
    ? undefined
    : keysOf(
        hosts.flatMap((host) => layersOf(host, inventory)),
        path,
      );
}

/** Throws a `Misuse` if the HOST operand is actually a variable path. */
function rejectVariable(word: string, variables: readonly string[]): void {
  if (variables.includes(parsePath(word)?.[0] ?? ''))
    throw new Misuse(`expected a host, got the variable ${word}; put a host before it`);
}

/**
 * Returns a lookup of the group that carries each variable of a host. This requires resolving all
 * hosts.
 */
function carrierFinder(carried: ReadonlyMap<string, string>): CarrierOf {
  return (variable) => carried.get(variable) ?? carried.get(safeName(variable));
}

const membershipKinds: readonly MembershipKind[] = ['tags', 'services'];

/**
 * Splits a variable path into keys, dropping a leading `vars`. Returns undefined if the path is
 * invalid.
 */
export function keysOf(layers: readonly Layer[], path: string): readonly string[] | undefined {
  const keys = parsePath(path);
  const isPrefixed = keys?.[0] === 'vars' && !spelledKeys(layers, []).includes('vars');
  return isPrefixed ? keys.slice(1) : keys;
}

export function unknownPath(host: string, path: string, layers: readonly Layer[]): Diagnostic {
  const keys = keysOf(layers, path);
  const alternatives = findMissingKey(layers, keys ?? []);
  return diagnostic(
    'resolve/unknown-selection',
    nowhere,
    `host \`${host}\` has no variable \`${path}\``,
    {
      help:
        helpForPath(layers, path, keys) ?? suggestion(alternatives.missingPath, alternatives.paths),
    },
  );
}

/** Help for a path that does not lead to a variable. */
function helpForPath(
  layers: readonly Layer[],
  path: string,
  keys: readonly string[] | undefined,
): string | undefined {
  const list = keysOf(layers, path.replace(/(?:\[\d+\]|\.\d+)$/, ''));
  if (
    list !== undefined &&
    /(?:\[\d+\]|\.\d+)$/.test(path) &&
    explainLeaves(layers, list).some((leaf) => leaf.winners.at(-1)?.node.kind === 'list')
  ) {
    return `a list can only be explained as a whole: use \`${pathText(list)}\``;
  }
  if (keys === undefined) return 'join keys with dots, and put keys that contain dots in `["…"]`';
  const [first] = keys;
  if (first !== 'transport') return undefined;
  const ofTransport = layers.filter(({ kind }) => transportKinds.has(kind));
  const names = spelledKeys(ofTransport, []).map((name) => `\`${name}\``);
  return names.length === 0
    ? 'the host does not have a transport'
    : `a transport is converted to variables: use ${names.join(', ')}`;
}

/** The path to the first missing key, and the paths of its siblings. */
function findMissingKey(
  layers: readonly Layer[],
  keys: readonly string[],
): { readonly missingPath: string; readonly paths: readonly string[] } {
  for (let depth = 0; depth < keys.length; depth++) {
    const parentKeys = keys.slice(0, depth);
    const children = spelledKeys(layers, parentKeys);
    const missingPath = pathText(keys.slice(0, depth + 1));
    if (!children.includes(keys[depth] ?? ''))
      return { missingPath, paths: children.map((key) => pathText([...parentKeys, key])) };
  }
  return { missingPath: pathText(keys), paths: [] };
}

/**
 * `explain HOST [PATH]`: shows where each value of a host comes from and, with a path, which values
 * it overrides and why. `explain CODE` explains a diagnostic code. A host with conflicting tags is
 * still explained, but the errors are printed too and the exit code is 1.
 */
import { resolve } from 'node:path';
import { holdsTemplate } from '@inventory-script/jinja/template-markers';
import { describeTemplates, type Subject } from '../inventory/evaluate-templates.js';
import { codes } from '../../base/diagnostics/codes.js';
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
} from '../../tools/query/explain/explain-text.js';
import {
  membershipJson,
  membershipText,
  type MembershipKind,
} from '../../tools/query/explain/membership.js';
import { layersOf, type Layer } from '../../ansible/layers/host-layers.js';
import { parsePath, pathText } from '../../base/text/path-text.js';
import { everything } from '../../inventory/resolve/select.js';
import type { System } from '../../base/platform/system.js';
import { nowhere } from '../../base/source/source.js';
import { suggestion } from '../../base/text/suggest.js';
import type { CommandRequest } from '../arguments/context.js';
import { failure, notAppliedText, besideValuesText } from '../terminal/report-failure.js';
import { MisplacedInventory, Misuse } from '../arguments/misuse.js';
import type { CommandResult } from '../terminal/output.js';
import { defineCommand } from '../arguments/define-command.js';
import { flags, printsByJson } from '../flags.js';
import { runExplainAll, runExplainGroup } from '../explain/explain-all.js';
import { runExplainAt } from '../explain/explain-at.js';
import { looksLikeCode, runExplainCode } from '../explain/explain-code.js';
import { withOpenInventory } from '../inventory/with-inventory.js';
import { readPlayFlags, playbooksFlag } from '../inventory/play-flags.js';
import { recordOriginFinder } from '../../tools/query/explain/record-origins.js';
import {
  detectUnconverted,
  narrowToHost,
  unconvertedFlags,
} from '../inventory/unconverted-flags.js';
import {
  findOrigins,
  sortDiagnostics,
  type OpenInventory,
} from '../../ansible/layers/open-inventory.js';
import type { PlaybookOptions } from '../../ansible/analysis/plays/named-plays.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import { explainInPlays, type PlayAddition } from '../explain/explain-in-plays.js';

export const explainCommand = defineCommand({
  name: 'explain',
  summary:
    'show where a value comes from, why hosts are in a group, or what a diagnostic code means',
  operands: {
    HOST: {
      description: 'a host, or a code such as check/unknown-tag',
      isOptional: true,
      offers: 'hosts-or-codes',
      names: 'a host',
    },
    PATH: {
      description:
        'a variable of the host, or part of one: nginx.listen, a["key.with.dots"]; or tags, services, vars',
      isOptional: true,
    },
  },
  flags: {
    all: {
      kind: 'switch',
      description:
        'omit HOST and explain the variable PATH on all hosts, and where the project sets and reads it',
    },
    group: {
      kind: 'text',
      value: 'NAME',
      description: 'show which hosts are in this group, and why',
      offers: 'groups',
    },
    at: {
      kind: 'text',
      value: 'FILE:LINE[:COL]',
      description: 'show which hosts get the value at this position in a file',
      offers: 'files',
    },
    ...playbooksFlag,
    ...unconvertedFlags,
    json: flags.json,
  },
  examples: [
    'inventory-script explain web1 nginx.listen',
    'inventory-script explain web1 app_port --playbook site.yml',
    'inventory-script explain nginx.listen --all',
    'inventory-script explain --group web',
    'inventory-script explain check/unknown-tag',
  ],
  prints: printsByJson,
  run(given, options) {
    const context = { ...detectUnconverted(given, options), acceptsGaps: true };
    const { HOST: host, PATH: path, at: position, all, group, json } = options;
    const play = readPlayFlags(context.system, options);
    if ((group ?? position) !== undefined) rejectPlaybooks(play);
    if (group !== undefined) {
      if (all || (position ?? host) !== undefined)
        throw new Misuse('--group cannot be combined with HOST, PATH, --all or --at');
      return runExplainGroup(context, group, json);
    }
    if (all) {
      if (host === undefined || (position ?? path) !== undefined)
        throw new Misuse('--all requires a PATH, without HOST or --at');
      return runExplainAll(context, host, json, play);
    }
    if (position === undefined && host === undefined)
      throw new Misuse(
        'explain requires HOST [PATH], PATH --all, --group NAME, --at FILE:LINE, or a code',
      );
    if (position !== undefined && host !== undefined)
      throw new Misuse('--at cannot be combined with HOST or PATH');
    if (host !== undefined && isAboutCode(context.system, host)) {
      if (path !== undefined) throw new Misuse('a code cannot be combined with PATH');
      return runExplainCode(host, json);
    }
    const request = { ...narrowToHost(context, host ?? ''), json, play };
    return position === undefined
      ? withOpenInventory(context.system, request, (opened) =>
          mayBeInUnreadSource(opened.value, host)
            ? failure(context.system, opened.diagnostics, request.colour)
            : runExplain(context.system, { ...request, host, path }, opened),
        )
      : runExplainAt(context.system, request, position);
  },
});

function mayBeInUnreadSource(inventory: OpenInventory, host = ''): boolean {
  return inventory.unreadSources.length > 0 && !inventory.listHosts().includes(host);
}

function rejectPlaybooks({ playbooks }: PlaybookOptions): void {
  if (playbooks.length > 0) throw new Misuse('--playbook cannot be combined with --group or --at');
}

/**
 * True for a code, even a misspelled one, but not for an existing path such as `network/staging`.
 */
function isAboutCode(system: System, word: string): boolean {
  return (
    Object.hasOwn(codes, word) ||
    (looksLikeCode(word) && system.kindOf(resolve(system.cwd, word)) === undefined)
  );
}

/** The request of `explain HOST [PATH]`. */
interface ExplainRequest extends CommandRequest {
  readonly host: string | undefined;
  readonly path: string | undefined;
  readonly json: boolean;
  readonly play: PlaybookOptions;
}

async function runExplain(
  system: System,
  request: ExplainRequest,
  { value: inventory, diagnostics: early }: Outcome<OpenInventory>,
): Promise<CommandResult> {
  const { host = '', path, play } = request;
  const isKnown = inventory.listHosts().includes(host);
  if (!isKnown) rejectPath(system, request);
  const { value: withoutFiles, diagnostics } = inventory.select({ ...everything, hosts: [host] });
  const inPlays = await explainInPlays(
    inventory,
    withoutFiles,
    findAskedKeys(withoutFiles, path),
    play,
  );
  const { warnings: unread, view } = inPlays;
  const resolved = inPlays.leaves === undefined ? await view() : withoutFiles;
  if (!isKnown) rejectVariable(host, resolved.names);
  const [resolvedHost] = resolved.hosts;
  const faults = sortDiagnostics(inventory, [...early, ...diagnostics]).filter(
    (fault) => fault.severity === 'error',
  );
  if (!isKnown || resolvedHost === undefined) return failure(system, faults, request.colour);
  const layers = layersOf(resolvedHost, resolved.inventory);
  const asked = request.unconverted && path === 'group_names' ? 'tags' : path;
  const kind = membershipKinds.find(
    (kind) => kind === asked && !spelledKeys(layers, []).includes(path ?? ''),
  );
  const leaves = findLeaves(layers, path, inPlays);
  if (kind === undefined && path !== undefined && leaves.length === 0 && !inPlays.isDisputed) {
    const messages = [...faults, ...unread, unknownPath(host, path, layers)];
    return withoutValue(besideValuesText(system, messages, request.colour), request, inPlays);
  }
  const explainContext = {
    originsAt: findOrigins(inventory),
    recordsAt: recordOriginFinder(resolvedHost.host.definition),
    carrierOf: carrierFinder(inventory.findCarried(host)),
    additions: await explainTemplates({ inventory, view, play }, leaves, path),
  };
  const renderLeaves = (): string =>
    request.json
      ? explanationToJson({
          ...explainData(host, leaves, path !== undefined, explainContext),
          ...inPlays.data,
        })
      : explainText(leaves, path !== undefined, explainContext) + inPlays.text;
  const stdout =
    kind === undefined
      ? renderLeaves()
      : (request.json ? membershipJson : membershipText)(kind, resolvedHost, resolved);
  const stderr = notAppliedText(system, [...early, ...(kind ? [] : unread)], request.colour);
  return faults.length === inventory.unreadSources.length
    ? { exitCode: exitCodeOf(faults), stdout, stderr }
    : { ...failure(system, faults, request.colour), stdout };
}

function findLeaves(
  layers: readonly Layer[],
  path: string | undefined,
  { isDisputed, leaves }: PlayAddition,
): readonly Leaf[] {
  const keys = path === undefined ? [] : keysOf(layers, path);
  return keys === undefined || isDisputed ? [] : (leaves ?? explainLeaves(layers, keys));
}

function exitCodeOf(faults: readonly Diagnostic[]): 0 | 1 {
  return faults.length === 0 ? 0 : 1;
}

/** Loads the evaluator only if there is a template. */
async function explainTemplates(
  { inventory, view, play }: Pick<Subject, 'inventory' | 'play'> & Pick<PlayAddition, 'view'>,
  leaves: readonly Leaf[],
  path: string | undefined,
): Promise<ExplainContext['additions']> {
  return leaves.some(({ value }) => value !== undefined && holdsTemplate(nodeText(value)))
    ? await describeTemplates({ inventory, shown: await view(), play }, leaves, path !== undefined)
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

/** A value that plays see is the answer, and comes before the error. */
function withoutValue(
  error: string,
  { host, json }: ExplainRequest,
  { text, data, hasValue }: PlayAddition,
): CommandResult {
  const stdout = json && text !== '' ? explanationToJson({ host, leaves: [], ...data }) : '';
  const parts = hasValue === true ? [text, error] : [error, text];
  return { exitCode: 1, stdout, stderr: json ? error : parts.join('') };
}

/** Throws a `Misuse` if the HOST operand is actually a variable path. */
function rejectVariable(word: string, variables: readonly string[]): void {
  if (variables.includes(parsePath(word)?.[0] ?? ''))
    throw new Misuse(
      `expected a host, got the variable ${word}; put a host before it, or add --all`,
    );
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
function keysOf(layers: readonly Layer[], path: string): readonly string[] | undefined {
  const keys = parsePath(path);
  const isPrefixed = keys?.[0] === 'vars' && !spelledKeys(layers, []).includes('vars');
  return isPrefixed ? keys.slice(1) : keys;
}

function unknownPath(host: string, path: string, layers: readonly Layer[]): Diagnostic {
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
  const names =
    layers.find(({ kind }) => kind === 'transport')?.vars.entries.map(({ key }) => `\`${key}\``) ??
    [];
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

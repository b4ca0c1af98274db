/**
 * Finds the variables that a template reads through `hostvars`. It follows the *entry* of a host through filters, `set`
 * and `for`, so this template reads `zone` and `port`, and nothing else:
 *
 *     {% set peers = groups.db | map('extract', hostvars) | selectattr('zone', 'eq', 'a') %}
 *     {% for peer in peers %}{{ peer.port }}{% endfor %}
 *
 * An entry that goes anywhere else, such as into the result, is read as a whole. It may find too many reads, but never
 * too few, as long as no other file sees the names of the template.
 */
import { shortPluginName } from '../../base/text/ansible-names.js';
import { partsOf, stringOf } from '../../formats/jinja/expressions.js';
import {
  walkExpressions,
  walkStatements,
  type JinjaNode,
  type JinjaStatement,
} from '../../formats/jinja/template-files.js';
import { findExtraction, readAccess, type Access } from './read-access.js';
import { isDefaultFilter, isDefinedTest } from './read-conditions.js';
import { listBoundNames } from './read-statements.js';

export interface HostvarsRead {
  /** The variable that is read. Undefined if it may be any. */
  readonly name: string | undefined;
  /** The node that has the name. */
  readonly node: JinjaNode | undefined;
  /** True for a read of `hostvars[inventory_hostname]`. */
  readonly isOfSameHost: boolean;
}

interface HostvarsReads {
  readonly reads: readonly HostvarsRead[];
  /** True if the template binds a name to an entry, or binds `inventory_hostname`. Another file may see that name. */
  readonly bindsHosts: boolean;
  /** True if it may ask which hosts there are, also without a read, as `hostvars.db1 is defined` does. */
  readonly seesOtherHosts: boolean;
}

/**
 * What an expression gives. Undefined stands for any other value.
 * - `hostvars`: the whole of it.
 * - `entries`: a list of the entries of hosts, as from `map('extract', hostvars)`.
 * - `entry`: the variables of one host, as in `hostvars[host]`.
 * - `entry of the same host`: `hostvars[inventory_hostname]`.
 */
type Part = 'hostvars' | 'entries' | 'entry' | 'entry of the same host';

interface HostvarsSearch {
  readonly reads: HostvarsRead[];
  /** The names that hold a part anywhere in the template. Scopes are ignored, which only adds reads. */
  readonly holders: Map<string, Part>;
  /** True if the template gives `inventory_hostname` another value. */
  readonly rebindsHost: boolean;
  seesOtherHosts: boolean;
}

type Filter = JinjaNode & { readonly type: 'filter' | 'test' };

export function findHostvarsReads(statements: readonly JinjaStatement[]): HostvarsReads {
  const rebindsHost = listBoundNames(statements).has('inventory_hostname');
  const holders = new Map<string, Part>([['hostvars', 'hostvars']]);
  const search: HostvarsSearch = { reads: [], holders, rebindsHost, seesOtherHosts: false };
  searchTemplate(search, statements);
  const holderCount = holders.size;
  // `holders` starts with `hostvars` alone. If the template binds further names, a second pass is needed, since a macro
  // or a loop may use a name above the place that binds it.
  if (holderCount > 1) searchTemplate(search, statements);
  // If the second pass finds further names, give up: any variable may be read.
  if (holders.size > holderCount) noteRead(search, 'entry');
  const { reads, seesOtherHosts } = search;
  return { reads, seesOtherHosts, bindsHosts: rebindsHost || holderCount > 1 };
}

/**
 * Walks a template once. `takers` says what `if`, `set` and `for` do with the part of `hostvars` that their expression
 * gives. Any other statement reads that part as a whole.
 */
function searchTemplate(search: HostvarsSearch, statements: readonly JinjaStatement[]): void {
  const takers = new Map<JinjaNode, (part: Part) => void>();
  walkStatements(statements, (statement) => {
    // Testing a part for truth reads none of its variables.
    if (statement.type === 'if')
      for (const { test } of statement.branches) if (test) takers.set(test, () => undefined);
    if ((statement.type !== 'set' && statement.type !== 'for') || statement.targets.unpack) return;
    const [name = ''] = statement.targets.names;
    if (statement.type === 'set')
      takers.set(statement.value, (part) => {
        bind(search, name, part);
      });
    else
      takers.set(statement.iterable, (part) => {
        if (part === 'entries') bind(search, name, 'entry');
        // A loop over `hostvars` itself gives only the names of the hosts.
        else if (part !== 'hostvars') noteRead(search, part);
      });
  });
  walkExpressions(statements, (node, parent) => {
    // Only the outermost expressions start a search, since `follow` descends by itself.
    const part = parent === undefined ? follow(search, node) : undefined;
    if (part === undefined) return;
    const take = takers.get(node);
    if (take) take(part);
    else noteRead(search, part);
  });
}

/**
 * Records that a local name holds a part. A name that holds different parts is not followed, so any variable may be
 * read.
 */
function bind(search: HostvarsSearch, name: string, part: Part): void {
  const earlier = search.holders.get(name);
  if (earlier === undefined) search.holders.set(name, part);
  else if (earlier !== part) noteRead(search, 'entry');
}

/**
 * Records a read of the variable `name` from a part. Without a name, any variable may be read, so
 * `noteRead(search, 'entry')` gives up: any variable of any host.
 */
function noteRead({ reads }: HostvarsSearch, part: Part, name?: string, node?: JinjaNode): void {
  reads.push({ name, node, isOfSameHost: part === 'entry of the same host' });
}

/** Notes the reads in expressions whose values may be used in any way. */
function readWhole(search: HostvarsSearch, nodes: readonly JinjaNode[]): void {
  for (const node of nodes) {
    const part = follow(search, node);
    if (part !== undefined) noteRead(search, part);
  }
}

/** Notes the reads in an expression, and returns the part of `hostvars` that it gives. */
function follow(search: HostvarsSearch, node: JinjaNode): Part | undefined {
  const access = readAccess(node);
  if (access !== undefined) {
    const part = followAccess(search, access);
    if (part !== undefined && part !== 'entry of the same host') search.seesOtherHosts = true;
    // `'db1' in hostvars` is an access too, but it gives a boolean.
    return node.type === 'compare' ? undefined : part;
  }
  if (node.type === 'filter') return followFilter(search, node);
  if (node.type === 'attribute')
    return takeKey(search, follow(search, node.object), node.name, node);
  if (node.type === 'item') {
    readWhole(search, [node.key]);
    return takeKey(search, follow(search, node.object), stringOf(node.key), node.key);
  }
  // `peer is defined` reads no variable of `peer`, so the part that it tests is dropped.
  if (node.type === 'test' && isDefinedTest(node.name)) follow(search, node.value);
  // In `peer.items()`, the method is no variable. The object and the arguments (`partsOf` without the callee) are read.
  else if (node.type === 'call' && node.callee.type === 'attribute')
    readWhole(search, [node.callee.object, ...partsOf(node).slice(1)]);
  // A string may be evaluated once more, as the term of a lookup is.
  else if (stringOf(node)?.includes('hostvars')) noteRead(search, 'entry');
  else readWhole(search, partsOf(node));
  return undefined;
}

/**
 * Follows an access such as `peer.port`. Its `steps` are the name and then the keys. For `hostvars[host].port`, `host`
 * is set, and the steps start at `port`.
 */
function followAccess(search: HostvarsSearch, access: Access): Part | undefined {
  const { host, steps, operands, fallbacks } = access;
  readWhole(search, [...operands, ...fallbacks]);
  const [first, ...keys] = steps;
  if (host !== undefined)
    return takeKey(search, entryOf(search, host), first?.word, first?.node ?? host);
  // `loop.previtem` and `loop.nextitem` may be entries if any name besides `hostvars` holds a part. `loop` then counts
  // as a list of entries, so that its key gives an entry.
  const isNeighbour = first?.word === 'loop' && /^(?:prev|next)item$/.test(keys[0]?.word ?? '');
  const start = isNeighbour && search.holders.size > 1 ? 'entries' : undefined;
  return keys.reduce<Part | undefined>(
    (part, { word, node }) => takeKey(search, part, word, node),
    start ?? search.holders.get(first?.word ?? ''),
  );
}

function entryOf({ rebindsHost }: HostvarsSearch, host: JinjaNode): Part {
  const isSame = host.type === 'name' && host.name === 'inventory_hostname' && !rebindsHost;
  return isSame ? 'entry of the same host' : 'entry';
}

/**
 * Follows one key into a part of `hostvars`. A key of `hostvars` or of a list of entries gives an entry, and a key of
 * an entry is noted as a read. `word` is undefined for a computed key.
 */
function takeKey(
  search: HostvarsSearch,
  part: Part | undefined,
  word: string | undefined,
  key: JinjaNode,
): Part | undefined {
  if (part === 'hostvars') return entryOf(search, key);
  if (part === 'entries') return 'entry';
  if (part !== undefined) noteRead(search, part, word, key);
  return undefined;
}

/** What each filter makes of a list of entries. With `byAttribute`, the filter also reads the entries. */
const listFilters = new Map<string, { readonly gives?: Part; readonly byAttribute?: true }>([
  ['list', { gives: 'entries' }],
  ['reverse', { gives: 'entries' }],
  ['first', { gives: 'entry' }],
  ['last', { gives: 'entry' }],
  ['length', {}],
  ['count', {}],
  ['selectattr', { gives: 'entries', byAttribute: true }],
  ['rejectattr', { gives: 'entries', byAttribute: true }],
  ['sort', { gives: 'entries', byAttribute: true }],
  ['unique', { gives: 'entries', byAttribute: true }],
  ['map', { byAttribute: true }],
  ['join', { byAttribute: true }],
  ['sum', { byAttribute: true }],
]);

/**
 * Notes the reads of a filter, and returns the part that it gives. In the example of the header, `map('extract',
 * hostvars)` gives `entries`. `selectattr` gets these, reads their `zone`, and gives `entries` again.
 */
function followFilter(search: HostvarsSearch, node: Filter): Part | undefined {
  // An extraction is `extract(hostvars)`, or with `isMapped` its form with `map`. Its `container` is the name
  // `hostvars`, which is not read as a whole there.
  const extraction = findExtraction(node);
  if (extraction !== undefined) {
    search.seesOtherHosts = true;
    readWhole(
      search,
      partsOf(node).filter((part) => part !== extraction.container),
    );
    return extraction.isMapped ? 'entries' : entryOf(search, node.value);
  }
  // The parts after the first are the arguments of the filter.
  readWhole(search, partsOf(node).slice(1));
  const part = follow(search, node.value);
  if (part === undefined || isDefaultFilter(node.name)) return part;
  const filter = part === 'entries' ? listFilters.get(shortPluginName(node.name)) : undefined;
  // Any filter that the table lacks, or that gets no list of entries, may read all of its input.
  if (filter === undefined) noteRead(search, part);
  // `sort(attribute='db.port,zone')` reads `db` and `zone`. Without a written attribute, any variable may be read.
  else if (filter.byAttribute) {
    const attribute = findAttribute(node);
    for (const path of stringOf(attribute)?.split(',') ?? [undefined])
      noteRead(search, part, path?.split('.')[0], attribute);
  }
  return filter?.gives;
}

function findAttribute({ name, args }: Filter): JinjaNode | undefined {
  return name.endsWith('attr')
    ? args.positional[0]
    : args.named.find((argument) => argument.name === 'attribute')?.value;
}

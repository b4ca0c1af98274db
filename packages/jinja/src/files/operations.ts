/** What a node does with its parts, without the spelling. */
import { describeLookup, type LookupPlugin } from '../lookup-plugins.js';
import type { Node } from '../nodes.js';
import { shortName } from '../registry.js';
import { holdsTemplate } from '../template-markers.js';
import { anyPickedBy, anyPlainFile, anything, type Input, type Inputs } from './segments.js';

export function isName(node: Node, name: string): boolean {
  return node.type === 'name' && node.name === name;
}

/** Equal for nodes that give the same for the same parts. */
export function operationOf(node: Node): string {
  if ('operator' in node) return node.operator;
  if (node.type === 'compare') return node.rest.map(({ operator }) => operator).join();
  if (node.type === 'slice') return `slice ${[node.from, node.to].map(Boolean).join()}`;
  if (!('args' in node)) return node.type;
  const { named, star, starStar } = node.args;
  const name = node.type === 'call' ? '' : node.name.replace(/^.*\./, '').replace(/^d$/, 'default');
  return [
    node.type,
    name,
    Boolean(star),
    Boolean(starStar),
    ...named.map((one) => one.name),
  ].join();
}

type Call = Extract<Node, { type: 'call' }>;

/** Undefined for any other call than that of a lookup. */
function describeCall({ callee, args }: Call): LookupPlugin | undefined {
  const [plugin] = args.positional;
  if (!isLookup(callee)) return undefined;
  return describeLookup(plugin?.type === 'constant' ? String(plugin.value) : '');
}

/** What a lookup that is not known may read beside its inputs. A template in its `code` may read anything. */
export function findUnreadInput(call: Call, read: Inputs, code: string): Input | undefined {
  const plugin = describeCall(call);
  const hasReadFile = read.some(
    (one) => !('kind' in one) && one.some((part) => 'kind' in part && part.kind === 'file'),
  );
  if (plugin === undefined || plugin.writesFile === true || hasReadFile) return undefined;
  const { variables, files } = plugin;
  if (variables === 'named' || variables === 'matched') return anyPickedBy(code);
  if (typeof variables === 'string' || variables.some(({ length }) => length > 1)) return anything;
  return holdsTemplate(code) ? anything : files && anyPlainFile;
}

/** The variables that a lookup reads as its settings, as if the call named them. */
export function listSettings(call: Call): readonly Node[] {
  const { callee } = call;
  const variables = describeCall(call)?.variables ?? [];
  if (!isLookup(callee) || typeof variables === 'string') return [];
  return variables.flatMap(([name = '', rest]) => (rest === undefined ? { ...callee, name } : []));
}

function isLookup(callee: Node): callee is Extract<Node, { type: 'name' }> {
  return callee.type === 'name' && /^(?:lookup|query|q)$/.test(callee.name);
}

/** These lookups run a command, ask a server or choose by chance. */
const volatileLookup = /(?:^|\.)(?:pipe|lines|url|random_\w+)$/;

/** The filters that use chance or the clock, unless they get the argument with this name or position. */
const steadyingArguments = new Map<string, readonly [name: string, position: number]>([
  ['random', ['seed', 2]],
  ['shuffle', ['seed', 0]],
  ['random_mac', ['seed', 0]],
  ['password_hash', ['salt', 1]],
  ['vault', ['salt', 1]],
  ['strftime', ['second', 0]],
]);

/** Whether a node may give another result each time, although its parts stay the same. `code` is its text. */
export function isVolatile(node: Node, code: string): boolean {
  if (node.type === 'filter') {
    const [name, position] = steadyingArguments.get(node.name.replace(/^.*\./, '')) ?? [];
    const { positional, named } = node.args;
    if (position === undefined) return false;
    return positional.length <= position && !named.some((argument) => argument.name === name);
  }
  if (node.type !== 'call') return false;
  const [plugin] = node.args.positional;
  if (!isLookup(node.callee) || plugin?.type !== 'constant') return isName(node.callee, 'now');
  const name = shortName(String(plugin.value));
  // A password is kept in its file, so only `/dev/null` gives a new one each time.
  const isDrawn = name === 'password' ? code.includes('/dev/null') : volatileLookup.test(name);
  return isDrawn && !/\bseed\s*=/.test(code);
}

export interface Selection {
  /** It gives the variables of some hosts. */
  readonly hosts: Node;
  readonly filters: readonly Node[];
  /** The variables that the filters read. */
  readonly names: readonly string[];
}

/** Undefined unless the node only picks among the variables of hosts by fixed names. */
export function readSelection(node: Node): Selection | undefined {
  if (node.type !== 'filter') return undefined;
  const { name, args, value } = node;
  const [first, second, third] = args.positional;
  if (name === 'map' && second && isName(second, 'hostvars'))
    return third ? undefined : { hosts: node, filters: [], names: [] };
  const path = name === 'map' ? args.named.find((one) => one.name === 'attribute')?.value : first;
  const inner = /^(?:map|selectattr|rejectattr)$/.test(name) ? readSelection(value) : undefined;
  if (inner === undefined || path?.type !== 'constant') return undefined;
  return {
    ...inner,
    filters: [...inner.filters, node],
    names: [...inner.names, String(path.value).replace(/\..*/, '')],
  };
}

/** For the name of a lookup. */
export function withShortName(node: Node): Node {
  return node.type === 'constant' && typeof node.value === 'string'
    ? { ...node, value: node.value.replace(/^ansible\.builtin\./, '') }
    : node;
}

/** Whether a node is `ansible_facts`, or that key of something else, as in `hostvars[host]['ansible_facts']`. */
export function namesFacts(node: Node): boolean {
  if (node.type === 'item')
    return node.key.type === 'constant' && node.key.value === 'ansible_facts';
  return (node.type === 'name' || node.type === 'attribute') && node.name === 'ansible_facts';
}

/** Whether a node is the variables of one host, such as `hostvars[host]`. */
export function isOfHostvars(node: Node): boolean {
  return (node.type === 'item' || node.type === 'attribute') && isName(node.object, 'hostvars');
}

/**
 * Translates `proxy_jump: {host: NAME}` into ssh arguments: `-J` with the user, address and port
 * that Ansible uses for that host, preceded by the host's own jumps. If a jump host has a key file,
 * which `-J` ignores, a `ProxyCommand` is used instead. Templates, encrypted values and composed
 * values are read from the jump host's `hostvars` during the play.
 * Loads late: only inventories with jump hosts need it.
 */
import { jumpHostOf, ownJump } from '../model/default-jumps.js';
import type { Host, Inventory } from '../model/inventory.js';
import { textOf } from '../model/read.js';
import { isSensitive } from '../secrecy/secrecy.js';
import type { Node } from '../syntax/node.js';
import { isIPv6 } from '../text/address.js';
import { mayBecomeTemplate } from '@inventory-script/jinja/template-markers';
import { sshArguments, type Hop, type SshValue } from './ssh-arguments.js';
import { transportVariables } from './transport.js';

/** Looks up a merged variable of a host, ignoring its transport. */
export type VariableOf = (host: Host, name: string) => Node | undefined;

/** The hops to a host in connection order, and the unknown or sensitive values that they use. */
interface JumpRoute {
  readonly hops: readonly Hop[];
  readonly special: readonly Node[];
}

const emptyRoute: JumpRoute = { hops: [], special: [] };

/** Returns the hosts of `inventory`, with ssh arguments added to those that use a jump host. */
export function addJumpArguments(inventory: Inventory, variableOf: VariableOf): readonly Host[] {
  const byName = new Map(inventory.hosts.map((host) => [host.name, host]));
  const composed = new Set(inventory.ansible.compose.map(({ name }) => name));
  const routes = new Map<string, JumpRoute>();
  /** Stops at a cycle, which is reported elsewhere. */
  const routeThrough = (name: string, visited: ReadonlySet<string>): JumpRoute => {
    const cached = routes.get(name);
    const host = byName.get(name);
    if (cached !== undefined || host === undefined || visited.has(name))
      return cached ?? emptyRoute;
    const before = routeTo(host, new Set([...visited, name]));
    const { hop, special } = hopOf(host, variableOf, composed);
    const route = { hops: [...before.hops, hop], special: [...before.special, ...special] };
    routes.set(name, route);
    return route;
  };
  const routeTo = (host: Host, visited: ReadonlySet<string>): JumpRoute => {
    const jump = ownJump(host.definition);
    const jumpHost = jump && jumpHostOf(jump);
    if (jumpHost !== undefined) return routeThrough(jumpHost.name, visited);
    if (jump === undefined || jump.value.kind === 'null') return emptyRoute;
    const template = `${hostvarsExpression(host, 'ansible_ssh_common_args')}[${'-J '.length}:]`;
    const jumps = { text: literalText(jump.value), template, isOptional: false };
    return { hops: [{ jumps }], special: isUnknownOrSensitive(jump.value) ? [jump.value] : [] };
  };
  return inventory.hosts.map((host) => {
    const jump = ownJump(host.definition);
    if (jump === undefined || jumpHostOf(jump) === undefined) return host;
    const route = routeTo(host, new Set([host.name]));
    return { ...host, jump: argumentNode(route, sshArguments(route.hops), jump.value) };
  });
}

/**
 * Wraps the arguments in a node with the span of the jump. It is unknown if any part is unknown.
 */
function argumentNode({ special }: JumpRoute, value: string, { source, start, end }: Node): Node {
  const unknown = special.find(({ kind }) => kind === 'unknown');
  if (unknown !== undefined) return { ...unknown, source, start, end };
  const isLiteral = !value.includes('{{ ');
  return {
    kind: isLiteral && mayBecomeTemplate(value) ? 'unsafe' : 'string',
    value,
    source,
    start,
    end,
    ...(special.some(isSensitive) ? { sensitive: true } : {}),
  };
}

/** How Ansible reaches a host. */
function hopOf(
  host: Host,
  variableOf: VariableOf,
  composed: ReadonlySet<string>,
): { readonly hop: Extract<Hop, { address: SshValue }>; readonly special: readonly Node[] } {
  const transportValues = new Map(transportVariables(host).map(({ name, value }) => [name, value]));
  const special: Node[] = [];
  const partOf = (name: string): SshValue | undefined => {
    const value = transportValues.get(name) ?? variableOf(host, name);
    if (value !== undefined && isUnknownOrSensitive(value)) special.push(value);
    const template = hostvarsExpression(host, name);
    if (composed.has(name) && !transportValues.has(name))
      return { text: undefined, template, isOptional: true };
    if (value === undefined || value.kind === 'null') return undefined;
    return { text: literalText(value), template, isOptional: false };
  };
  const name = { text: host.name, template: `'${host.name}'`, isOptional: false };
  const address = partOf('ansible_host') ?? name;
  const hop = {
    address: address.isOptional
      ? {
          ...address,
          template: `(${address.template} | default(${name.template}))`,
          isOptional: false,
        }
      : address,
    isIPv6: address.text !== undefined && isIPv6(address.text),
    user: partOf('ansible_user'),
    port: partOf('ansible_port'),
    keyFile: partOf('ansible_ssh_private_key_file'),
  };
  return { hop, special };
}

function isUnknownOrSensitive(value: Node): boolean {
  return value.kind === 'unknown' || isSensitive(value);
}

function hostvarsExpression(host: Host, variable: string): string {
  return `hostvars['${host.name}']['${variable}']`;
}

/** Returns a scalar as a string, unless it is a template or could become part of one. */
function literalText(value: Node): string | undefined {
  const text = value.kind === 'int' ? String(value.value) : textOf(value);
  return text === undefined || mayBecomeTemplate(text) ? undefined : text;
}

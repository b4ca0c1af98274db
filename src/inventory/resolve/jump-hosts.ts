/**
 * Translates `proxy_jump: {host: NAME}` into ssh arguments that reach the jump host as Ansible
 * reaches it, preceded by the host's own jumps. Templates, encrypted values and composed values are
 * read from the jump host's `hostvars` during the play.
 */
import { mayBecomeTemplate } from '@inventory-script/jinja/template-markers';
import { memo, once, oncePerObject } from '../../base/data/memo.js';
import { usesSsh, type Setting } from '../model/connection.js';
import { jumpHostOf, ownJump } from '../model/jumps.js';
import { isDisabled, locateDisabling } from '../model/disabled-hosts.js';
import type { Host } from '../model/inventory.js';
import type { TransportField } from '../model/transport.js';
import { isSensitive } from '../../base/secrecy/secrecy.js';
import type { Node } from '../../formats/yaml/node.js';
import { fixedText, type ReadConnection, type WrittenConnection } from './connection-settings.js';
import type { HostWarning, Warn } from './host-warnings.js';
import { maxNestedHops, sshArguments, type Hop, type SshValue } from './ssh-arguments.js';
import { identical } from './unify.js';

/**
 * The hops through `name` in connection order. `readSettings` looks up the settings of a host.
 * Stops at a cycle or an unknown host, which are reported elsewhere.
 */
export function findHops(
  name: string,
  byName: ReadonlyMap<string, Host>,
  readSettings: (host: Host) => (setting: Setting) => SshValue | undefined,
): Hop[] {
  const hops: Hop[] = [];
  const visited = new Set<Host>();
  for (let host = byName.get(name); host !== undefined && !visited.has(host);) {
    visited.add(host);
    const read = readSettings(host);
    const jump = ownJump(host.definition);
    const hasJump = jump !== undefined && jump.value.kind !== 'null';
    hops.push({
      address: read('address') ?? { text: host.name, template: '', isOptional: false },
      user: read('user'),
      port: read('port'),
      keyFile: read('keyFile'),
      hostKeyChecking: read('hostKeyChecking'),
      timeout: read('timeout'),
      executable: read('executable'),
      sshArgs: read('sshArgs'),
      commonArgs: hasJump ? undefined : read('commonArgs'),
      extraArgs: read('extraArgs'),
    });
    const next = jump && jumpHostOf(jump);
    const args = hasJump && next === undefined ? read('commonArgs') : undefined;
    const skip = '-J '.length;
    if (args !== undefined)
      hops.push({
        jumps: { ...args, text: args.text?.slice(skip), template: `${args.template}[${skip}:]` },
      });
    host = next && byName.get(next.name);
  }
  return hops.reverse();
}

/** What decides the settings of a jump host besides its layers. */
interface JumpContext {
  /** The names of the computed variables. */
  readonly composed: ReadonlySet<string>;
  /** True if Ansible does not get the disabled hosts, so that no play has their `hostvars`. */
  readonly omitsDisabled: boolean;
  /** Reads a jump host together with its variables files. */
  readonly readGate: ReadConnection;
}

/** Adds ssh arguments to the hosts that use a jump host. */
export function addJumpArguments(
  hosts: readonly Host[],
  read: ReadConnection,
  { composed, omitsDisabled, readGate }: JumpContext,
  warn: Warn,
): readonly Host[] {
  const byName = once(() => {
    const named = new Map<string, Host>();
    for (const host of hosts) named.set(host.name, host);
    return named;
  });
  const routes = new Map<string, Route>();
  // Thousands of hosts may share the jump of a tag or of `host_defaults`.
  const prepare = oncePerObject((jump: TransportField) => {
    const name = jumpHostOf(jump)?.name;
    if (name === undefined) return undefined;
    const route = memo(routes, name, () => findRoute(name, byName(), readGate, composed));
    const gate = byName().get(name);
    const check =
      route.args === undefined
        ? () => tooManyHops(jump)
        : gate && gateChecker(jump, gate.name, readGate(gate), read);
    return { node: argumentNode(route, jump.value), check, disabledHop: route.disabledHop };
  });
  return hosts.map((host) => {
    const jump = ownJump(host.definition);
    const prepared = jump && prepare(jump);
    if (jump === undefined || prepared === undefined) return host;
    const { node, check, disabledHop } = prepared;
    const warning = check?.(host);
    if (warning !== undefined) warn(host, warning);
    if (omitsDisabled && disabledHop !== undefined && !isDisabled(host))
      warn(host, needsHostvars(jump, disabledHop));
    const { name, definition, address, implied } = host;
    return { name, definition, address, jump: node, implied };
  });
}

/** The arguments for a route, and the unknown or sensitive values that they use. */
interface Route {
  readonly args: ReturnType<typeof sshArguments>;
  readonly withoutKeys: string | undefined;
  readonly special: readonly Node[];
  /** A disabled host on the route, if the play must read one of its settings from `hostvars`. */
  readonly disabledHop: Host | undefined;
}

function findRoute(
  name: string,
  byName: ReadonlyMap<string, Host>,
  read: ReadConnection,
  composed: ReadonlySet<string>,
): Route {
  const special: Node[] = [];
  let disabledHop: Host | undefined;
  const hops = findHops(name, byName, (host) => {
    const connection = read(host);
    return (setting) => {
      const value = connection.get(setting)?.value;
      if (value !== undefined && (value.kind === 'unknown' || isSensitive(value)))
        special.push(value);
      const forPlay = readForPlay(host, connection, setting, composed);
      const isFromHostvars = forPlay && forPlay.text === undefined && value?.kind !== 'unknown';
      if (isFromHostvars && isDisabled(host)) disabledHop ??= host;
      return forPlay;
    };
  });
  const withoutKeys = sshArguments(hops.map((hop) => ({ ...hop, keyFile: undefined })))?.text;
  return { args: sshArguments(hops), withoutKeys, special, disabledHop };
}

/** A setting of a jump host. Composed variables that could win over it are tried during the play. */
function readForPlay(
  { name: host }: Host,
  connection: WrittenConnection,
  setting: Setting,
  composed: ReadonlySet<string>,
): SshValue | undefined {
  const lookUp = (variable: string): string => `hostvars['${host}']['${variable}']`;
  const written = connection.get(setting);
  const names = connection.variables[setting] ?? [];
  const rivals =
    written?.layer === 'transport'
      ? []
      : names.slice(Math.max(0, names.indexOf(written?.name ?? ''))).filter((n) => composed.has(n));
  if (rivals.length === 0) {
    const text = written && literalText(written.value, setting);
    return written === undefined || text === ''
      ? undefined
      : { text, template: lookUp(written.name), isOptional: false };
  }
  const byDefault = setting === 'address' ? [`'${host}'`] : [];
  const fallback = written ? [lookUp(written.name)] : byDefault;
  return {
    text: undefined,
    template: [...new Set([...fallback, ...rivals.map(lookUp)])].reduce(
      (weaker, stronger) => `(${stronger} | default(${weaker}))`,
    ),
    isOptional: fallback.length === 0,
  };
}

/** A single word that could become part of a template is left to the play. */
function literalText(value: Node, setting: Setting): string | undefined {
  const text = fixedText(value);
  return text !== undefined && !setting.endsWith('Args') && mayBecomeTemplate(text)
    ? undefined
    : text;
}

/** Wraps the arguments in a node with the span of the jump. It is unknown if any part is unknown. */
function argumentNode(
  { args, withoutKeys, special }: Route,
  { source, start, end }: Node,
): Host['jump'] {
  const unknown = special.find(({ kind }) => kind === 'unknown');
  if (unknown !== undefined) return { ...unknown, source, start, end };
  if (args === undefined) return undefined;
  return {
    kind: !args.isTemplate && mayBecomeTemplate(args.text) ? 'unsafe' : 'string',
    value: args.text,
    withoutKeys,
    source,
    start,
    end,
    ...(special.some(isSensitive) ? { sensitive: true } : {}),
  };
}

function tooManyHops({ value }: TransportField): HostWarning {
  return {
    code: 'check/jump-host',
    span: value,
    message: (hosts) =>
      `the route to ${hosts} has more than ${maxNestedHops} jump hosts, and some have keys or options`,
    related: [],
    help: 'describe the route in an ssh configuration file, and write its last jump host as a string',
  };
}

function needsHostvars({ value }: TransportField, hop: Host): HostWarning {
  return {
    code: 'check/jump-host',
    span: value,
    message: (hosts) =>
      `the jump to ${hosts} reads the \`hostvars\` of \`${hop.name}\`, but that host is disabled, so Ansible does not have them`,
    related: [locateDisabling(hop)],
    help: `write the address, user and key of \`${hop.name}\` without templates, \`!vault\` or \`compose\`; or enable it, and keep it out of plays with a tag`,
  };
}

/**
 * Finds what Ansible uses to reach a jump host, but ssh cannot use for a jump. Returns a function that
 * gives the warning for a host behind it; undefined if there is nothing to warn about.
 */
function gateChecker(
  jump: TransportField,
  name: string,
  gate: WrittenConnection,
  read: ReadConnection,
): ((target: Host) => HostWarning | undefined) | undefined {
  const warning = { code: 'resolve/jump-setting', span: jump.value } as const;
  const { chosenBy } = gate;
  // A transport of another type is an error of its own.
  if (!usesSsh(gate.plugin) && chosenBy !== undefined && chosenBy.layer !== 'transport')
    return () => ({
      ...warning,
      message: (hosts) => `Ansible does not reach \`${name}\`, the jump host of ${hosts}, by ssh`,
      related: [{ span: chosenBy.span, message: 'its connection is set here' }],
      help: 'if it has an ssh server too, write its address as a string: `proxy_jump: admin@192.0.2.1`',
    });
  const secret = gate.get('keyFile') ? undefined : (gate.get('key') ?? gate.get('password'));
  if (secret === undefined) return undefined;
  return (host) => {
    const target = read(host);
    const ofTarget = target.get('key') ?? target.get('password');
    if (ofTarget !== undefined && identical(ofTarget.value, secret.value)) return undefined;
    return {
      ...warning,
      message: (hosts) => `\`${secret.name}\` of \`${name}\` is not used for the jump to ${hosts}`,
      related: [{ span: secret.span, message: 'it is set here' }],
      help: `ssh can only log in to a jump host with a key file or an agent: give \`${name}\` an \`identity_file\``,
    };
  };
}

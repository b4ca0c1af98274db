/**
 * Gives each host with a route a socket of its own, and reports those that still share one. A route is a `proxy_jump`, or a
 * jump in the ssh arguments of the inventory, of the variables files beside it, or of Ansible's configuration.
 * Loads late: only inventories that may have a route need it.
 */
import { memo, once } from '../../base/data/memo.js';
import type { Diagnostic, Outcome } from '../../base/diagnostics/diagnostic.js';
import { isSensitive } from '../../base/secrecy/secrecy.js';
import { mentionsRoute } from '../../base/text/ssh-options.js';
import type { SocketFolder, SshSettings } from '../../formats/ansible-config/ssh-settings.js';
import type { Node } from '../../formats/yaml/node.js';
import { isConnectionVariable } from '../model/connection.js';
import type { Host } from '../model/inventory.js';
import { ownJump } from '../model/jumps.js';
import { findField } from '../model/transport.js';
import { connectionReader } from './connection-settings.js';
import { argumentSettings, argumentVariables, isSocketVariable } from './control-path.js';
import {
  adviseOnSocket,
  describeSharing,
  findEndpoint,
  listSharedSockets,
  type Endpoint,
  type FindVariable,
} from './endpoints.js';
import { hostDescriber } from './host-list.js';
import { warningCollector } from './host-warnings.js';
import { mergeQuietly } from './merge-hosts.js';
import { socketPlanner, type FindSocketFolder, type SocketMaker } from './plan-sockets.js';
import { valuesByAnsibleName } from './received-values.js';
import type { ResolvedHost, ResolvedInventory } from './resolved-host.js';
import { tagSetsOf } from './tag-sets.js';
import type { TransportVariable } from './transport.js';
import type { SshFiles, ValuesBeside } from './values-beside.js';

/** What the Ansible of this machine is told about ssh. */
export interface SshConfiguration {
  readonly readSettings: () => SshSettings;
  readonly findFolder: FindSocketFolder;
}

interface RouteOptions {
  readonly ssh: SshConfiguration;
  /** The names of all variables in the inventory. */
  readonly names: readonly string[];
  readonly usesMarkers: boolean;
  readonly openBeside?: () => ValuesBeside | undefined;
}

export function separateRoutes(
  selected: ResolvedInventory,
  { ssh, names, usesMarkers, openBeside }: RouteOptions,
): Outcome<ResolvedInventory> {
  const whole = withUnselected(selected, usesMarkers);
  const { inventory } = whole;
  const settings = ssh.readSettings();
  const files = openBeside?.()?.findSshFiles();
  const folders = new Map<string | undefined, SocketFolder>();
  const plan = socketPlanner(inventory, files, (variable) =>
    memo(folders, variable, ssh.findFolder),
  );
  const readEndpoint = endpointReader(whole, files, pickRoutes(settings));
  // A `ControlPath` in the arguments wins over the socket that we give.
  const hasConfiguredPath = /ControlPath/i.test(
    argumentSettings.map((name) => settings[name]).join(),
  );
  const unseparated: Endpoint[] = [];
  const planFor = (host: ResolvedHost): SocketMaker | undefined => {
    const endpoint = readEndpoint(host);
    const make = endpoint && plan(endpoint);
    if (endpoint?.route.text && (make === undefined || hasConfiguredPath))
      unseparated.push(endpoint);
    return make;
  };
  const composed = inventory.ansible.compose.map(({ name }) => name);
  const hasVariables = files !== undefined || [...names, ...composed].some(isConnectionVariable);
  const planHost = hasVariables ? planFor : oncePerTransport(planFor);
  const hosts = whole.hosts.map((resolved) => {
    const socket = planHost(resolved)?.(resolved.host, () => readEndpoint(resolved)?.get('user'));
    return socket === undefined
      ? resolved
      : { ...resolved, host: withSocket(resolved.host, socket) };
  });
  const socketFolders = [...folders].map(([variable, folder]) => ({ variable, ...folder }));
  const separated = {
    ...whole,
    hosts,
    inventory: { ...inventory, hosts: hosts.map(({ host }) => host), socketFolders },
  };
  const selectedNames = once(() => new Set(selected.hosts.map(({ host }) => host.name)));
  const isSelected = ({ name }: Host): boolean => whole === selected || selectedNames().has(name);
  return {
    value: { ...separated, hosts: hosts.filter(({ host }) => isSelected(host)) },
    diagnostics:
      unseparated.length === 0
        ? []
        : reportSharedSockets(separated, openBeside?.(), settings, isSelected),
  };
}

/** A selected host may share its socket with one that is not selected. */
function withUnselected(selected: ResolvedInventory, usesMarkers: boolean): ResolvedInventory {
  if (selected.hosts.length === selected.inventory.hosts.length) return selected;
  const byName = new Map(selected.hosts.map((resolved) => [resolved.host.name, resolved]));
  const { hosts } = mergeQuietly(selected.inventory, usesMarkers);
  return { ...selected, hosts: hosts.map((other) => byName.get(other.host.name) ?? other) };
}

/** The configured arguments that have a jump. Any others would only change the names of the sockets. */
function pickRoutes(settings: SshSettings): SshSettings {
  const withRoute = argumentSettings.filter((setting) => mentionsRoute(settings[setting] ?? ''));
  return Object.fromEntries(withRoute.map((setting) => [setting, settings[setting]]));
}

/** Reads the connection from the inventory, and the ssh arguments and the socket also from the files. */
function endpointReader(
  resolved: ResolvedInventory,
  files: SshFiles | undefined,
  configured: SshSettings,
): (host: ResolvedHost) => Endpoint | undefined {
  const setOf = tagSetsOf(resolved.inventory);
  const read = connectionReader(resolved.inventory, (host) => setOf(host.definition).tags);
  const viewOf = files?.view(resolved);
  return (resolvedHost) => {
    const { host } = resolvedHost;
    const connection = read(host);
    const inInventory: FindVariable = (name) =>
      (connection.inTransport(name) ?? connection.inLayers(name))?.value;
    const view = viewOf?.(resolvedHost);
    if (view === undefined) return findEndpoint(host, inInventory, configured);
    // The socket of the inventory's own route replaces a path or folder of `group_vars`.
    const hasOwnRoute = Boolean(findEndpoint(host, inInventory, noSettings)?.route.text);
    const withFiles: FindVariable = (name) => {
      if (!argumentVariables.includes(name) && !isSocketVariable(name)) return inInventory(name);
      const winner = hasOwnRoute ? view.findWinner(name) : view.findPossibleWinner(name);
      const isReplaced =
        hasOwnRoute && isSocketVariable(name) && winner?.file?.kind === 'group_vars';
      return winner?.file && !isReplaced ? winner.value : inInventory(name);
    };
    return findEndpoint(host, withFiles, configured);
  };
}

const noSettings: SshSettings = {};

/** Names each field, because a copy with `...` makes large inventories noticeably slower. */
function withSocket(host: Host, socket: readonly TransportVariable[]): Host {
  const { name, definition, address, jump, implied } = host;
  return { name, definition, address, jump, implied: implied ? [...implied, ...socket] : socket };
}

/** It goes by the final variables, and so may read every variables file. */
function reportSharedSockets(
  resolved: ResolvedInventory,
  beside: ValuesBeside | undefined,
  settings: SshSettings,
  isSelected: (host: Host) => boolean,
): readonly Diagnostic[] {
  const { ansible, hosts } = resolved.inventory;
  const viewOf = beside?.view(resolved);
  const endpoints = resolved.hosts.flatMap((resolvedHost) => {
    const view = viewOf?.(resolvedHost);
    const received = valuesByAnsibleName(resolvedHost, ansible);
    const findVariable: FindVariable = (name) =>
      view?.findWinner(name)?.value ?? received.get(name);
    return findEndpoint(resolvedHost.host, findVariable, settings) ?? [];
  });
  const { warn, diagnostics } = warningCollector(isSelected);
  for (const { sharers, first, second } of listSharedSockets(endpoints))
    for (const { host } of sharers)
      warn(host, {
        code: 'resolve/shared-socket',
        span: second.host.definition.name,
        message: describeSharing,
        related: [
          { span: first.host.definition.name, message: `\`${first.host.name}\` is defined here` },
        ],
        help: adviseOnSocket(
          first,
          'remove their `ansible_control_path`, so that each route gets its own socket',
        ),
        isLikelyMistake: true,
      });
  return diagnostics(hostDescriber(hosts));
}

/** For hosts whose variables have no connection setting: plans once for all with the same `proxy_jump` and `extra_args`. */
function oncePerTransport(
  plan: (host: ResolvedHost) => SocketMaker | undefined,
): (host: ResolvedHost) => SocketMaker | undefined {
  const byJump = new Map<unknown, Map<unknown, SocketMaker | undefined>>();
  const keyOf = (value: Node | undefined): unknown =>
    value?.kind === 'string' && !isSensitive(value) ? value.value : value;
  return (resolved) => {
    const { host } = resolved;
    const { transport } = host.definition;
    if (transport?.type === 'local' || transport?.type === 'plugin') return plan(resolved);
    const jump = host.jump ?? ownJump(host.definition)?.value;
    const extra = findField(transport, 'extra_args')?.value;
    const byExtra = memo(byJump, keyOf(jump), () => new Map());
    return memo(byExtra, jump === undefined ? extra : keyOf(extra), () => plan(resolved));
  };
}

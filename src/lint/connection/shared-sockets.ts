/**
 * Finds hosts that have one address behind different jump hosts. Ansible names the socket of a
 * shared ssh connection after address, port and user, so the tasks of one such host run on the other.
 * A typed inventory checks its own routes while it is resolved (`control-sockets.ts`), but not those in variables files.
 */
import { listNeeded } from '../../analysis/questions/names/needed-variables.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Foldable } from '../../base/diagnostics/folding.js';
import { spanOf, textAt } from '../../base/source/source.js';
import { someNames } from '../../base/text/some-names.js';
import type { AnsibleConfig } from '../../formats/ansible-config/read-config.js';
import { socketPathSetting, sshArgumentsSetting } from '../../formats/ansible-config/settings.js';
import type { Node } from '../../formats/yaml/node.js';
import { textOf } from '../../inventory/model/read.js';
import { argumentSettings } from '../../inventory/resolve/control-path.js';
import { findEndpoint, socketKey, type Endpoint } from '../../inventory/resolve/control-sockets.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';
import type { HostLayers } from '../play-views.js';
import { isOwnLayer } from '../precedence/typed-layers.js';
import { listTemplated } from '../templates/templated-values.js';
import { readConnection } from './host-connections.js';

interface SocketUser {
  readonly host: HostLayers;
  readonly endpoint: Endpoint;
  /** Equal for hosts that get the same socket. */
  readonly socket: string;
}

export function findSharedSockets(
  linted: LintedHosts,
  { folders }: LintedFiles,
): readonly Foldable[] {
  const isTyped = linted.inventory.loaded !== undefined;
  if (isTyped && folders.length === 0) return [];
  const config = linted.inventory.files.config();
  const findings = linted.views.all.flatMap((view) => {
    const users = view.listHosts().flatMap((host) => findSocket(host, config) ?? []);
    return [...groupedBy(users, ({ socket }) => socket).values()].flatMap((sharing) =>
      sharing.length > 1 && (!isTyped || sharing.some(hasArgumentsInFile))
        ? checkRoutes(sharing, linted)
        : [],
    );
  });
  // Each folder of playbooks has the hosts again.
  const byMessage = groupedBy(findings, ({ diagnostic: { message } }) => message);
  return [...byMessage.values()].map(([first]) => first);
}

function hasArgumentsInFile({ host }: SocketUser): boolean {
  const { get } = readConnection(host);
  return argumentSettings
    .flatMap((name) => get(name) ?? [])
    .some(({ layer }) => !isOwnLayer(layer));
}

/** Undefined for a host that shares no connection, or whose socket only a play can tell. */
function findSocket(host: HostLayers, config: AnsibleConfig): SocketUser | undefined {
  const connection = readConnection(host);
  const get: Endpoint['get'] = (setting) => connection.get(setting)?.entry.value;
  const endpoint = findEndpoint(host.host.host, { plugin: connection.plugin, get });
  if (endpoint === undefined) return undefined;
  // Any `ssh_args` replace the default ones, which turn sharing on.
  const sshArgs =
    textOf(get('sshArgs')) ?? config.get(sshArgumentsSetting)?.value ?? 'ControlMaster=auto';
  const allArgs = [sshArgs, textOf(get('commonArgs')), textOf(get('extraArgs'))].join(' ');
  if (!/^(?:auto|yes)/i.test(/ControlMaster[= ]+(\w+)/i.exec(allArgs)?.[1] ?? '')) return undefined;
  const path =
    endpoint.socket ??
    /ControlPath[= ]+(\S+)/i.exec(sshArgs)?.[1] ??
    config.get(socketPathSetting)?.value ??
    '';
  const key = socketKey({ ...endpoint, socket: path });
  const user = path === '' || /%[rC]/.test(path) ? textOf(get('user')) : undefined;
  return key === undefined ? undefined : { host, endpoint, socket: `${key} ${user ?? ''}` };
}

function checkRoutes(sharing: readonly SocketUser[], linted: LintedHosts): Foldable | [] {
  const byRoute = groupedBy(sharing, (user) => identifyRoute(user, linted));
  const [first, second] = Array.from(byRoute.values(), ([{ endpoint }]) => endpoint);
  if (first === undefined || second === undefined) return [];
  const hosts = someNames(sharing.map(({ host }) => host.name));
  const message = `${hosts} have the same address behind different jump hosts, but share an ssh control socket, so tasks can run on the wrong machine`;
  const placeOf = ({ get, host }: Endpoint) => spanOf(get('address') ?? host.definition.name);
  return {
    diagnostic: diagnostic('ansible/shared-socket', placeOf(second), message, {
      related: [{ span: placeOf(first), message: `\`${first.host.name}\` has the address here` }],
      help: 'give the hosts behind each jump their own `ansible_control_path`, such as `"%(directory)s/lab-%%C"`',
    }),
  };
}

/** A route such as `-J {{ gate }}` differs between hosts whose values of `gate` differ. */
function identifyRoute({ host, endpoint }: SocketUser, linted: LintedHosts): string {
  const { route, get } = endpoint;
  const args: readonly Node[] = route.isRelative
    ? argumentSettings.flatMap((setting) => get(setting) ?? [])
    : [];
  const values = args
    .filter((value) => textOf(value) === route.text)
    .flatMap(listNeeded)
    .map(({ name }) => listTemplated(linted).findWinner(host, name)?.value)
    .map((value) => value && (textOf(value) ?? textAt(value)));
  return [route.text, ...values].join('\n');
}

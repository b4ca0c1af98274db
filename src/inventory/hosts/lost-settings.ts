/**
 * Reports what a layer of a transport drops although it decides which machine is reached: the kind
 * or the jump of a tag, or the address of the host.
 */
import { shortPluginName } from '../../base/text/ansible-names.js';
import { findEntry } from '../../formats/yaml/node.js';
import { isInLayer } from '../model/host-owner.js';
import type { HostDefinition } from '../model/inventory.js';
import { ownJump } from '../model/jumps.js';
import {
  findField,
  hasFields,
  settingsOf,
  type Transport,
  type TransportLayer,
} from '../model/transport.js';
import { publicText } from '../resolve/connection-settings.js';
import type { HostWarning } from '../resolve/host-warnings.js';
import { findAddress, replacesKind } from './stack-transports.js';

/** The moment at which one layer of a host is put on the result of the layers below it. */
export interface Stacking {
  readonly definition: HostDefinition;
  /** All layers of the host, lowest first. */
  readonly layers: readonly TransportLayer[];
  readonly layer: TransportLayer;
  readonly lower: Transport;
  readonly higher: Transport;
}

export function findLoss(stacking: Stacking): HostWarning | undefined {
  const { lower, higher, layer } = stacking;
  if (lower.type === 'local' && higher.type === 'untyped') return findLocalAddress(stacking);
  const isReplaced =
    replacesKind(lower, higher) || (lower.type === 'untyped' && higher.type === 'local');
  if (!isReplaced) return undefined;
  return (
    findRespelledPlugin(stacking) ??
    (layer.owner === 'host' ? findReplacedTag(stacking) : undefined) ??
    (layer.owner === 'amendment' ? findDroppedAddress(stacking) : undefined) ??
    findDroppedJump(stacking)
  );
}

function findLocalAddress(stacking: Stacking): HostWarning | undefined {
  const { lower, higher } = stacking;
  const isMendedLater = listFromLayer(stacking)
    .slice(1)
    .some((later) => later.type !== 'untyped' || findField(later, 'host') !== undefined);
  const address = isMendedLater ? undefined : findAddress(higher);
  return (
    address && {
      code: 'check/transport-host',
      span: address.value,
      message: (hosts) =>
        `the address of ${hosts} would not be used: with \`type: local\`, tasks run on the machine that runs Ansible`,
      related: [{ span: lower, message: 'the type is set here' }],
      help: 'remove `host`, or add `type: ssh`',
    }
  );
}

/** `winrm` and `ansible.builtin.winrm` are one plugin to Ansible, but two kinds to us. */
function findRespelledPlugin({ lower, higher }: Stacking): HostWarning | undefined {
  const [below, above] = [nameConnection(lower), nameConnection(higher)];
  if (below === undefined || shortPluginName(below) !== shortPluginName(above ?? ''))
    return undefined;
  const repeated = new Set(settingsOf(higher).map(({ key }) => key));
  if (settingsOf(lower).every(({ key }) => repeated.has(key))) return undefined;
  return {
    code: 'resolve/transport-replaced',
    span: higher,
    message: (hosts) =>
      `${describeKind(higher)} drops the options of ${describeKind(lower)} on ${hosts}, because the two names differ`,
    related: [{ span: lower, message: 'the options are set here' }],
    help: 'to keep them, write the name of the plugin in the same way in both places',
  };
}

function findReplacedTag({ layers, lower, higher }: Stacking): HostWarning | undefined {
  const tag = layers.findLast((layer) => isInLayer(lower, layer));
  if (tag?.owner !== 'tag') return undefined;
  return {
    code: 'resolve/transport-replaced',
    span: higher,
    message: (hosts) =>
      `${describeKind(higher)} replaces the whole transport of tag \`${tag.name ?? ''}\`, ${describeKind(lower)}, on ${hosts}`,
    related: [{ span: lower, message: `\`${tag.name ?? ''}\` sets it here` }],
    help: "to keep the tag's transport, write only `host`, `port` and `user`, without `type`; if the other kind is meant, put it on a tag of a higher order",
  };
}

function findDroppedAddress(stacking: Stacking): HostWarning | undefined {
  const { definition, lower, higher } = stacking;
  const address = findAddress(lower);
  const { vars } = definition;
  const hasNewAddress =
    listFromLayer(stacking).some((later) => findField(later, 'host') ?? findAddress(later)) ||
    (vars !== undefined && findEntry(vars, 'ansible_host') !== undefined);
  if (address === undefined || hasNewAddress) return undefined;
  const repeated = higher.type === 'plugin' ? '`options: {ansible_host: …}`' : '`host`';
  return {
    code: 'resolve/transport-replaced',
    span: higher,
    message: (hosts) =>
      `${describeKind(higher)} replaces the whole transport of ${hosts}, and drops the address`,
    related: [{ span: address.value, message: 'the address is set here' }],
    help:
      higher.type === 'local'
        ? 'if its tasks should run on the machine that runs Ansible, add `# inventory-script: ignore resolve/transport-replaced`'
        : `repeat the address as ${repeated}, or put the transport on a tag, and add that tag in the amendment`,
  };
}

function findDroppedJump(stacking: Stacking): HostWarning | undefined {
  const { layers, lower, higher } = stacking;
  const jump = ownJump({ transport: lower });
  const tag = jump && layers.findLast((layer) => ownJump(layer) === jump);
  if (jump === undefined || tag?.owner !== 'tag') return undefined;
  if (listFromLayer(stacking).some(mentionsJump)) return undefined;
  return {
    code: 'resolve/transport-replaced',
    span: higher,
    message: (hosts) =>
      `${describeKind(higher)} drops the \`proxy_jump\` of tag \`${tag.name ?? ''}\`, so Ansible reaches ${hosts} without that jump host`,
    related: [{ span: jump.value, message: `\`${tag.name ?? ''}\` sets it here` }],
    help: 'if that is right, add `proxy_jump: null` to this transport',
  };
}

function mentionsJump(transport: Transport): boolean {
  return hasFields(transport) ? ownJump({ transport }) !== undefined : transport.dropsJump === true;
}

/** The transports of the layer and of those above it. */
function listFromLayer({ layers, layer }: Stacking): readonly Transport[] {
  return layers.slice(layers.indexOf(layer)).flatMap(({ transport }) => transport ?? []);
}

/** "`type: ssh`" or "`connection: winrm`". */
function describeKind(transport: Transport): string {
  const connection = nameConnection(transport);
  return connection === undefined ? `\`type: ${transport.type}\`` : `\`connection: ${connection}\``;
}

function nameConnection(transport: Transport): string | undefined {
  return transport.type === 'plugin' ? publicText(transport.connection) : undefined;
}

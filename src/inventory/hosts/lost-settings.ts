/**
 * Reports what a layer of a transport drops although it decides which machine is reached: the kind
 * or the jump of a tag, or the address of the host.
 */
import { findEntry } from '../../formats/yaml/node.js';
import { isInLayer } from '../model/host-owner.js';
import type { HostDefinition } from '../model/inventory.js';
import { ownJump } from '../model/jumps.js';
import { findField, hasFields, type Transport, type TransportLayer } from '../model/transport.js';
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
    (layer.owner === 'host' ? findReplacedTag(stacking) : undefined) ??
    (layer.owner === 'amendment' ? findDroppedAddress(stacking) : undefined) ??
    findDroppedJump(stacking)
  );
}

function findLocalAddress({ lower, higher }: Stacking): HostWarning | undefined {
  const address = findAddress(higher);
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
    help: `${higher.type === 'local' ? '' : `repeat the address as ${repeated}, or `}put the transport on a tag, and add that tag in the amendment`,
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
  const connection = transport.type === 'plugin' ? publicText(transport.connection) : undefined;
  return connection === undefined ? `\`type: ${transport.type}\`` : `\`connection: ${connection}\``;
}

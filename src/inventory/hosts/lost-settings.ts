/**
 * Reports what the layers of a transport drop although it decides which machine is reached: the kind of a
 * tag, a jump, or the address of the host. Also reports a login for ssh that reaches a plugin.
 */
import { findEntry } from '../../formats/yaml/node.js';
import { shortConnectionName } from '../model/connection.js';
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
import { replacesKind } from '../resolve/transport-kinds.js';
import { findDropper, findKindLayer, type Stacking } from './stack-layers.js';
import { findAddress } from './stack-transports.js';

/** A layer with a transport, on top of another. */
interface Meeting {
  readonly definition: HostDefinition;
  readonly stackings: readonly Stacking[];
  readonly index: number;
  readonly layer: TransportLayer;
  readonly lower: Transport;
  readonly higher: Transport;
}

const silencing = 'add `# inventory-script: ignore resolve/transport-replaced`';

export function findLosses(
  definition: HostDefinition,
  stackings: readonly Stacking[],
): readonly HostWarning[] {
  const losses: HostWarning[] = [];
  for (const [index, { layer, lower, skippedFor }] of stackings.entries()) {
    const higher = layer.transport;
    if (lower === undefined || higher === undefined || skippedFor !== undefined) continue;
    const loss = findLoss({ definition, stackings, index, layer, lower, higher });
    if (loss !== undefined) losses.push(loss);
  }
  const jump = findDroppedJump(stackings);
  // A warning that the whole transport is replaced covers its jump.
  if (jump === undefined) return losses;
  const covering = losses.find(({ span }) => span === jump.span);
  return [
    ...losses.filter((loss) => loss !== covering),
    { ...(covering ?? jump), isLikelyMistake: true },
  ];
}

function findLoss(meeting: Meeting): HostWarning | undefined {
  const { lower, higher, layer } = meeting;
  if (higher.type === 'untyped') {
    if (lower.type === 'local') return findLocalAddress(meeting);
    return lower.type === 'plugin' && layer.owner === 'tag' ? findForeignLogin(meeting) : undefined;
  }
  const isReplaced = lower.type === 'untyped' ? higher.type !== 'ssh' : replacesKind(lower, higher);
  if (!isReplaced) return undefined;
  const isSshOverPlugin = higher.type === 'ssh' && lower.type === 'plugin';
  const reportsTag = layer.owner === 'host' || (layer.owner === 'tag' && isSshOverPlugin);
  return (
    findRespelledPlugin(meeting) ??
    (reportsTag ? findReplacedTag(meeting) : undefined) ??
    (layer.owner === 'amendment' ? findDroppedAddress(meeting) : undefined)
  );
}

function findLocalAddress(meeting: Meeting): HostWarning | undefined {
  const { lower, higher } = meeting;
  const isMendedLater = listFromLayer(meeting)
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

/** The tag of a site has the login of its Linux hosts, which is seldom that of Windows or of a switch. */
function findForeignLogin(meeting: Meeting): HostWarning | undefined {
  const { stackings, index, layer, lower, higher } = meeting;
  const given = settingsOf(higher).filter(
    ({ key, value }) =>
      (key === 'user' || key === 'port') &&
      value.kind !== 'null' &&
      findDropper(stackings, index, value) === undefined,
  );
  const names = given.map(({ key }) => `\`${key}\``).join(' and ');
  return (
    given[0] && {
      code: 'resolve/transport-replaced',
      span: given[0],
      message: (hosts) =>
        `${describeOwner(layer)} has no \`type\`, so it gives its ${names} to ${describeKind(lower)} on ${hosts}`,
      related: [{ span: lower, message: 'the plugin is chosen here' }],
      help: "if that is meant for ssh, put the plugin on a tag of a higher order; otherwise, repeat the plugin's `type` and `connection`, and write it in `options`",
    }
  );
}

/** `winrm` and `ansible.builtin.winrm` are one plugin to Ansible, but two kinds to us. */
function findRespelledPlugin({ lower, higher }: Meeting): HostWarning | undefined {
  const [below, above] = [nameConnection(lower), nameConnection(higher)];
  if (below === undefined || shortConnectionName(below) !== shortConnectionName(above ?? ''))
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
    isLikelyMistake: true,
  };
}

function findReplacedTag(meeting: Meeting): HostWarning | undefined {
  const { stackings, index, lower, higher } = meeting;
  const below = stackings.slice(0, index);
  const tag =
    lower.type === 'untyped'
      ? below.findLast(({ layer }) => lower.fields.some((field) => isInLayer(field, layer)))?.layer
      : findKindLayer(below, lower);
  // Tags of one order that disagree are an error already.
  if (tag?.owner !== 'tag' || tag.order === meeting.layer.order) return undefined;
  const kind = lower.type === 'untyped' ? '' : `, ${describeKind(lower)},`;
  const isSshOverPlugin = higher.type === 'ssh' && lower.type === 'plugin';
  return {
    code: 'resolve/transport-replaced',
    span: higher,
    message: (hosts) =>
      `${describeKind(higher)} replaces the whole transport of ${describeOwner(tag)}${kind} on ${hosts}`,
    related: [{ span: tag.span, message: `\`${tag.name ?? ''}\` sets it here` }],
    help:
      meeting.layer.owner === 'tag'
        ? `to keep the plugin, give \`${tag.name ?? ''}\` the higher order; if ssh is meant, ${silencing}`
        : `to keep the tag's transport, omit \`type\`; if the other kind is meant, ${isSshOverPlugin ? silencing : 'put it on a tag of a higher order'}`,
    isLikelyMistake: higher.type !== 'local' && dropsAddress(meeting),
  };
}

function dropsAddress(meeting: Meeting): boolean {
  const { definition, lower, higher } = meeting;
  const { vars } = definition;
  const hasNewAddress =
    listFromLayer(meeting).some((later) => findField(later, 'host') ?? findAddress(later)) ||
    (vars !== undefined && findEntry(vars, 'ansible_host') !== undefined);
  const isJoined = lower.type === 'untyped' && higher.type === 'plugin';
  return findAddress(lower) !== undefined && !hasNewAddress && !isJoined;
}

function findDroppedAddress(meeting: Meeting): HostWarning | undefined {
  const { lower, higher } = meeting;
  const address = findAddress(lower);
  if (address === undefined || !dropsAddress(meeting)) return undefined;
  const repeated = higher.type === 'plugin' ? '`options: {ansible_host: …}`' : '`host`';
  return {
    code: 'resolve/transport-replaced',
    span: higher,
    message: (hosts) =>
      `${describeKind(higher)} replaces the whole transport of ${hosts}, and drops the address`,
    related: [{ span: address.value, message: 'the address is set here' }],
    help:
      higher.type === 'local'
        ? `if its tasks should run on the machine that runs Ansible, ${silencing}`
        : `repeat the address as ${repeated}, or put the transport on a tag, and add that tag in the amendment`,
    isLikelyMistake: true,
  };
}

/** The highest `proxy_jump` says what the user wants, so a lower one is never missed. */
function findDroppedJump(stackings: readonly Stacking[]): HostWarning | undefined {
  const index = stackings.findLastIndex(({ layer }) => ownJump(layer) !== undefined);
  const writer = stackings[index]?.layer;
  const jump = writer && ownJump(writer);
  if (writer === undefined || jump === undefined || jump.value.kind === 'null') return undefined;
  if (ownJump({ transport: stackings.at(-1)?.result }) === jump) return undefined;
  const dropper = findDropper(stackings, index, jump.value);
  const kind = dropper?.transport;
  // No jump can apply to a local host.
  if (kind?.type !== 'plugin') return undefined;
  const dropperIndex = stackings.findIndex(({ layer }) => layer === dropper);
  // A host that names a jump above its plugin wants one, whatever the plugin's layer confirms.
  const isContradiction = dropperIndex < index && /^(?:host|amendment)$/.test(writer.owner);
  if (!isContradiction && isConfirmed(stackings, index, dropperIndex)) return undefined;
  const message = (hosts: string): string =>
    `${describeKind(kind)} drops the \`proxy_jump\` of ${describeOwner(writer)}, so Ansible reaches ${hosts} without that jump host`;
  if (isContradiction)
    return {
      code: 'resolve/transport-replaced',
      span: jump,
      message,
      related: [{ span: kind, message: 'the plugin is chosen here' }],
      help: 'remove `proxy_jump`; if the plugin can use a proxy, set its variable for that instead',
    };
  return {
    code: 'resolve/transport-replaced',
    span: kind,
    message,
    related: [
      {
        span: jump.value,
        message: `${writer.owner === 'tag' ? `\`${writer.name ?? ''}\`` : describeOwner(writer)} sets it here`,
      },
    ],
    help: 'if that is right, add `proxy_jump: null` to this transport',
  };
}

/** Whether a layer from the dropping one upwards says that the host needs no jump. */
function isConfirmed(stackings: readonly Stacking[], writer: number, dropper: number): boolean {
  const kind = stackings[dropper]?.layer.transport;
  return stackings.some(({ layer: { transport } }, index) => {
    if (transport === undefined) return index > writer;
    if (hasFields(transport) || transport.dropsJump !== true) return false;
    // Several layers of one kind make up the transport that a layer without a type joins.
    return index > writer || (dropper < writer && kind && !replacesKind(transport, kind));
  });
}

/** The transports of the layer and of those above it. */
function listFromLayer({ stackings, index }: Meeting): readonly Transport[] {
  return stackings.slice(index).flatMap(({ layer }) => layer.transport ?? []);
}

function describeOwner({ owner, name = '' }: TransportLayer): string {
  if (owner === 'tag') return `tag \`${name}\``;
  return { host_defaults: '`host_defaults`', host: 'the host', amendment: 'an amendment' }[owner];
}

/** "`type: ssh`" or "`connection: winrm`". */
export function describeKind(transport: Transport): string {
  const connection = nameConnection(transport);
  return connection === undefined ? `\`type: ${transport.type}\`` : `\`connection: ${connection}\``;
}

function nameConnection(transport: Transport): string | undefined {
  return transport.type === 'plugin' ? publicText(transport.connection) : undefined;
}

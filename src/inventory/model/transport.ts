/**
 * How Ansible reaches a host. `host_defaults`, tags, the host and its amendments can each have a
 * transport, and `inventory/hosts/` combines these layers into one.
 */
import { spanOf, type Span } from '../../base/source/source.js';
import type { MapNode, Node, ScalarNode, UnknownNode } from '../../formats/yaml/node.js';

/** A string field of a transport: a string or an opaque vault value. */
export type TextNode = Extract<ScalarNode, { value: string }>;

/** A string field whose value may not be known yet. */
export type SettingNode = TextNode | UnknownNode;

export type Transport = LocalTransport | FieldTransport | PluginTransport;

interface LocalTransport extends Span {
  readonly type: 'local';
  /** Set by `proxy_jump: null`, which confirms that the jump of a lower layer is not needed. */
  readonly dropsJump?: true;
}

/** `untyped` is a transport without `type`. It has the fields of ssh, but sets no connection. */
export type FieldTransport = WithFields<'ssh'> | WithFields<'untyped'>;

interface WithFields<Type> extends Span {
  readonly type: Type;
  readonly fields: readonly TransportField[];
}

export interface PluginTransport extends Span {
  readonly type: 'plugin';
  readonly connection: SettingNode | undefined;
  readonly options: MapNode | undefined;
  /** Set by `proxy_jump: null`, which confirms that the jump of a lower layer is not needed. */
  readonly dropsJump?: true;
}

/** A field of an ssh transport, e.g. `port`. */
export interface TransportField extends Span {
  readonly key: string;
  readonly value: Node;
}

/** What one owner says about the transport of a host. */
export interface TransportLayer {
  readonly owner: 'host_defaults' | 'tag' | 'host' | 'amendment';
  /** The name of the tag, or of the source that an amendment names. */
  readonly name?: string | undefined;
  /** The order of the tag. */
  readonly order?: number | undefined;
  /** Set for an amendment of the tag, which lies above the layer of its definition. */
  readonly amendsTag?: true | undefined;
  /** Undefined for `transport: null`, which removes what the lower layers say. */
  readonly transport: Transport | undefined;
  readonly span: Span;
}

export function hasFields(transport: Transport | undefined): transport is FieldTransport {
  return transport?.type === 'ssh' || transport?.type === 'untyped';
}

/** The fields of a transport, or the options of its plugin. */
export function settingsOf(transport: Transport | undefined): readonly TransportField[] {
  if (transport?.type === 'plugin') return transport.options?.entries ?? [];
  return hasFields(transport) ? transport.fields : [];
}

/** A field such as `host`, even if its value is null. A plugin has options instead. */
export function findField(
  transport: Transport | undefined,
  key: string,
): TransportField | undefined {
  if (hasFields(transport))
    for (const field of transport.fields) if (field.key === key) return field;
  return undefined;
}

/** The transport of a layer as a map of its fields, or as null. */
export function transportAsValue({ transport, span: place }: TransportLayer): Node {
  const span = spanOf(place);
  if (transport === undefined) return { kind: 'null', ...span };
  const field = (key: string, value: Node | undefined): TransportField[] =>
    value ? [{ key, value, ...span }] : [];
  const { type } = transport;
  const entries = [
    ...(type === 'untyped' ? [] : field('type', { kind: 'string', value: type, ...span })),
    ...(hasFields(transport) ? transport.fields : []),
    ...(type === 'plugin'
      ? [...field('connection', transport.connection), ...field('options', transport.options)]
      : []),
  ];
  return { kind: 'map', entries, ...span };
}

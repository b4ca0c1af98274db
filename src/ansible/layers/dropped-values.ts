/**
 * The values of a transport that a host does not get, although no higher value has replaced them: another kind
 * or a null has dropped them. They are in none of its layers, so `explain` asks for them here.
 */
import type { Node } from '../../formats/yaml/node.js';
import { describeKind } from '../../inventory/hosts/lost-settings.js';
import { addOwnLayers, findDropper, stackLayers } from '../../inventory/hosts/stack-layers.js';
import { isInLayer } from '../../inventory/model/host-owner.js';
import type { Host } from '../../inventory/model/inventory.js';
import { sshFieldOf } from '../../inventory/model/transport-names.js';
import {
  settingsOf,
  type TransportField,
  type TransportLayer,
} from '../../inventory/model/transport.js';
import { transportVariables } from '../../inventory/resolve/transport.js';
import type { Contribution } from './fold.js';
import { findValue, toLayer } from './transport-layers.js';

export interface DroppedValue {
  readonly value: Node;
  readonly origin: Pick<Contribution, 'span' | 'layer'>;
  /** What the dropping layer says, such as "`connection: winrm`". */
  readonly cause: string;
  readonly dropper: Pick<Contribution, 'span' | 'layer'>;
}

/** The dropped values of a variable, highest first. */
export function findDroppedValues(host: Host, variable: string): readonly DroppedValue[] {
  const { definition } = host;
  const stackings = stackLayers(addOwnLayers(definition.inherited ?? [], definition));
  const received = transportVariables(host).find(({ name }) => name === variable)?.value;
  const winner = received ? stackings.findLastIndex(({ layer }) => isInLayer(received, layer)) : -1;
  const dropped = stackings.flatMap(({ layer }, index): DroppedValue | [] => {
    const value = index > winner ? findValue(layer, variable) : undefined;
    const field = findSetting(layer, variable);
    const dropper = field && findDropper(stackings, index, field.value);
    if (value === undefined || dropper === undefined) return [];
    const values = new Map([[variable, value]]);
    return {
      value,
      origin: { span: value, layer: toLayer(host, layer, values) },
      cause: describeCause(dropper, variable),
      dropper: { span: dropper.span, layer: toLayer(host, dropper, values) },
    };
  });
  return dropped.toReversed();
}

function findSetting({ transport }: TransportLayer, variable: string): TransportField | undefined {
  const field = sshFieldOf(variable);
  return settingsOf(transport).find(({ key }) => key === variable || key === field);
}

function describeCause(dropper: TransportLayer, variable: string): string {
  const { transport } = dropper;
  if (transport === undefined) return '`transport: null`';
  const field = findSetting(dropper, variable);
  if (field !== undefined) return `\`${field.key}${field.value.kind === 'null' ? ': null' : ''}\``;
  return transport.type === 'untyped' ? 'a field with the same meaning' : describeKind(transport);
}

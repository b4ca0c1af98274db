/** Builds the options of the `ansible` section. Missing or invalid fields get their defaults. */
import { findEntry, type Entry, type MapNode, type Node } from '../../formats/yaml/node.js';
import type { AnsibleOptions, CacheOptions, KeyedGroup, NamedExpression } from './inventory.js';
import { boolOf, entriesOf, itemsOf, textAt, textOf } from './read.js';

/** Returns the defaults if `map` is undefined. */
export function buildAnsible(map: MapNode | undefined): AnsibleOptions {
  const flag = (key: string): boolean | undefined => map && boolOf(findEntry(map, key)?.value);
  return {
    serviceGroups: flag('service_groups') ?? true,
    cache: map && buildCache(findEntry(map, 'cache')?.value),
    strict: flag('strict') ?? false,
    compose: map === undefined ? [] : entriesOf(map, 'compose').flatMap(buildExpression),
    groups: map === undefined ? [] : entriesOf(map, 'groups').flatMap(buildCondition),
    keyedGroups: map === undefined ? [] : itemsOf(map, 'keyed_groups').flatMap(buildKeyedGroup),
    leadingSeparator: flag('leading_separator') ?? true,
    variables:
      map !== undefined && textOf(findEntry(map, 'variables')?.value) === 'groups'
        ? 'groups'
        : 'hosts',
    groupVariables:
      flag('group_variables') === true ? map && findEntry(map, 'group_variables') : undefined,
    childOrder:
      map !== undefined && textOf(findEntry(map, 'child_order')?.value) === 'written'
        ? 'written'
        : 'alphabetical',
    groupNames: nameStyle(map, 'group_names', 'both'),
    variableNames: nameStyle(map, 'variable_names', 'safe'),
    unknown:
      map !== undefined && textOf(findEntry(map, 'unknown')?.value) === 'error' ? 'error' : 'undef',
  };
}

function nameStyle<Default>(
  map: MapNode | undefined,
  key: string,
  byDefault: Default,
): 'safe' | 'verbatim' | Default {
  const style = map && textOf(findEntry(map, key)?.value);
  return style === 'safe' || style === 'verbatim' ? style : byDefault;
}

function buildCache(node: Node | undefined): CacheOptions | false | undefined {
  if (node?.kind === 'map') {
    const timeout = findEntry(node, 'timeout')?.value;
    return { timeout: timeout?.kind === 'int' ? Number(timeout.value) : undefined };
  }
  const isOn = boolOf(node);
  return isOn === true ? { timeout: undefined } : isOn;
}

function buildExpression({ key: name, value, source, start, end }: Entry): NamedExpression[] {
  const text = textOf(value);
  return text === undefined
    ? []
    : [{ name, expression: { value: text, span: value }, source, start, end }];
}

/** A condition may be written as `true` or `false`, too. */
function buildCondition(entry: Entry): NamedExpression[] {
  const { key: name, value, source, start, end } = entry;
  return value.kind === 'bool'
    ? [{ name, expression: { value: String(value.value), span: value }, source, start, end }]
    : buildExpression(entry);
}

function buildKeyedGroup(node: Node): KeyedGroup[] {
  if (node.kind !== 'map') return [];
  const key = textAt(node, 'key');
  const { source, start, end } = node;
  if (key === undefined) return [];
  return [
    {
      key,
      prefix: textAt(node, 'prefix')?.value ?? '',
      separator: textAt(node, 'separator')?.value ?? '_',
      parentGroup: textAt(node, 'parent_group'),
      defaultValue: textAt(node, 'default_value'),
      trailingSeparator: boolOf(findEntry(node, 'trailing_separator')?.value) ?? true,
      trailingSeparatorSpan: findEntry(node, 'trailing_separator'),
      source,
      start,
      end,
    },
  ];
}

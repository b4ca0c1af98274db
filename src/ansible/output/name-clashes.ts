/**
 * Finds names that mean different things in inventories that Ansible reads together (`-i a -i b`).
 * Each value is compared with the first one under its name, so the work grows linearly. Messages
 * contain names, never values.
 */
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { componentData } from '../../inventory/model/component-data.js';
import { dataToJson } from '../../inventory/model/json.js';
import { serviceGroup, variableName } from '../../inventory/model/safe-name.js';
import { indexTagsByGroup } from '../../inventory/model/tag-groups.js';
import { receivedValues } from '../../inventory/resolve/received-values.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolve.js';
import { identical } from '../../inventory/resolve/unify.js';
import type { Node } from '../../formats/yaml/node.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { memo } from '../../base/data/memo.js';
import type { Span } from '../../base/source/source.js';

type DefinedValue = Node | string;

/** A host or group that one inventory defines. */
interface Definition {
  readonly kind: keyof typeof consequences;
  /** The name that Ansible receives. */
  readonly name: string;
  readonly span: Span;
  /** The name of its inventory in messages. */
  readonly file: string;
  /** The values to compare, keyed by their label in messages. */
  readonly values: () => ReadonlyMap<string, DefinedValue>;
}

const consequences = {
  host: 'Ansible merges both into one host; define it in only one inventory',
  group:
    'Ansible merges both into one group whose hosts have different values; rename one tag, or define it in a shared file',
  'service group':
    'Ansible merges both into one group whose hosts have different services; rename one service, or define it in a shared file',
};

const maxShownValues = 3;

/**
 * Warns about clashes between each inventory and earlier ones. Both maps are keyed by inventory
 * name.
 */
export function findNameClashes(
  inventories: ReadonlyMap<string, ResolvedInventory>,
): ReadonlyMap<string, readonly Diagnostic[]> {
  const definitions = [...inventories].flatMap(([file, resolved]) => definitionsOf(file, resolved));
  const warnings = new Map<string, Map<Span, Diagnostic>>();
  for (const namesakes of groupedBy(definitions, ({ kind, name }) => `${kind} ${name}`).values()) {
    if (namesakes.length === 1) continue;
    const firstValues = new Map<
      string,
      { readonly value: DefinedValue; readonly owner: Definition }
    >();
    for (const definition of namesakes) {
      const clashes = [...definition.values()].flatMap(([label, value]) => {
        const first = memo(firstValues, label, () => ({ value, owner: definition }));
        return isSame(first.value, value) ? [] : [{ label, owner: first.owner }];
      });
      const earlier = clashes[0]?.owner;
      if (earlier === undefined) continue;
      const labels = clashes.filter(({ owner }) => owner === earlier).map(({ label }) => label);
      // The hosts of a range share one definition, which gets one warning.
      const bySpan = memo(warnings, definition.file, () => new Map<Span, Diagnostic>());
      memo(bySpan, definition.span, () => warningOf(definition, earlier, labels));
    }
  }
  return new Map([...warnings].map(([file, bySpan]) => [file, [...bySpan.values()]]));
}

function isSame(left: DefinedValue, right: DefinedValue): boolean {
  return typeof left === 'string' || typeof right === 'string'
    ? left === right
    : identical(left, right);
}

function definitionsOf(
  file: string,
  { inventory, hosts }: ResolvedInventory,
): readonly Definition[] {
  const labelled = (name: string, value: Node): [string, DefinedValue] => [
    `\`${variableName(name, inventory.ansible)}\``,
    value,
  ];
  const style = { unit: '', redact: false, markTemplates: false };
  return [
    ...hosts.map((host): Definition => ({
      kind: 'host',
      name: host.host.name,
      span: host.host.definition.name,
      file,
      values: () =>
        new Map<string, DefinedValue>([
          ...[...receivedValues(host)].map(([name, value]) => labelled(name, value)),
          ['its tags', host.tags.map(({ name }) => name).join()],
          [
            'its services',
            host.services.map(({ tagService: { name, state } }) => `${name} ${state}`).join(),
          ],
        ]),
    })),
    ...[...indexTagsByGroup(inventory)].map(([name, tag]): Definition => ({
      kind: 'group',
      name,
      span: tag,
      file,
      values: () => new Map(tag.vars?.entries.map(({ key, value }) => labelled(key, value))),
    })),
    ...[...inventory.services.values()].map((service): Definition => ({
      kind: 'service group',
      name: serviceGroup(service.name),
      span: service,
      file,
      values: () =>
        new Map([
          ['its order', String(service.order)],
          ['its components', dataToJson(componentData(service.components), style, '')],
        ]),
    })),
  ];
}

function warningOf(
  { kind, name, span, file }: Definition,
  earlier: Definition,
  labels: readonly string[],
): Diagnostic {
  const rest = labels.length > maxShownValues ? ` and ${labels.length - maxShownValues} more` : '';
  return diagnostic(
    'ansible/name-clash',
    span,
    `${kind} \`${name}\` is defined differently in \`${earlier.file}\` and \`${file}\`; the differences are in ${labels.slice(0, maxShownValues).join(', ')}${rest}`,
    {
      related: [{ span: earlier.span, message: 'the other definition' }],
      help: consequences[kind],
    },
  );
}

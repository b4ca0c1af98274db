/**
 * `schema [KIND]`: prints a JSON Schema of the format for editors. If an inventory is specified,
 * the schema includes all names that can be read from it.
 */
import type { CommandRequest } from '../arguments/context.js';
import type { CommandResult } from '../terminal/output.js';
import { failure } from '../terminal/report-failure.js';
import { loadInventory, type LoadedInventory } from '../../inventory/pipeline.js';
import { jsonSchema, type SchemaNames } from '../../inventory/schema/json-schema.js';
import type { System } from '../../base/platform/system.js';
import { typeText } from '../../inventory/types/type.js';
import { formatFlag } from '../flags.js';
import { defineCommand } from '../arguments/define-command.js';
import { withInventoryPath } from '../inventory/with-inventory.js';

export const schemaCommand = defineCommand({
  name: 'schema',
  summary:
    'print a JSON Schema of the format for editors; with -i, it includes the names in that inventory',
  operands: {
    KIND: {
      description: 'the kind of file',
      isOptional: true,
      values: {
        inventory: 'the inventory itself (default)',
        included: 'an included file',
        service: 'a service file',
      },
    },
  },
  flags: { format: formatFlag('json') },
  examples: ['inventory-script schema -i inventory.yaml > inventory.schema.json'],
  prints: 'json',
  run: (context, { KIND: kind = 'inventory' }) => runSchema(context.system, context, kind),
});

const kinds = {
  inventory: 'inventory',
  included: 'included_file',
  service: 'service_file',
} as const;

type SchemaKind = keyof typeof kinds;

async function runSchema(
  system: System,
  request: CommandRequest,
  kind: SchemaKind,
): Promise<CommandResult> {
  if (request.file === undefined) return schemaResult(jsonSchema(kinds[kind]));
  return await withInventoryPath(system, request, (path) => {
    const { value: loaded, diagnostics } = loadInventory(system, path);
    if (loaded.workspace.files.length === 0) return failure(system, diagnostics, request.colour);
    return schemaResult(jsonSchema(kinds[kind], namesOf(loaded)));
  });
}

function schemaResult(schema: object): CommandResult {
  return { exitCode: 0, stdout: `${JSON.stringify(schema, null, 2)}\n`, stderr: '' };
}

function namesOf({ inventory, workspace, declarations }: LoadedInventory): SchemaNames {
  const components = [...inventory.services.values()].map((service) => service.components);
  const uniqueNames = (
    lists: (typeof components)[number]['binaries' | 'configs' | 'processes'][],
  ): string[] => [...new Set(lists.flatMap((list) => list.map(({ name }) => name)))];
  return {
    tags: [...inventory.tags.keys()],
    services: [...inventory.services.keys()],
    binaries: uniqueNames(components.map((component) => component.binaries)),
    configs: uniqueNames(components.map((component) => component.configs)),
    processes: uniqueNames(components.map((component) => component.processes)),
    types: [...((declarations?.types ?? workspace.upstreams?.types)?.names() ?? [])],
    variables: (declarations?.variables.variables ?? []).map(({ keys, type, required }) => ({
      keys,
      description: `${typeText(type)}${required ? ', required' : ''}`,
    })),
    hasUpstreams: workspace.upstreams !== undefined,
    complete: workspace.complete,
  };
}

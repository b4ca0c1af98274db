/**
 * Selects the schema that Red Hat's YAML extension uses for inventories. By default, it treats
 * every `inventory.yaml` as a static Ansible inventory and reports false errors. Our schema would
 * duplicate the language server's diagnostics, so it only applies when the server is not running;
 * otherwise the extension gets a schema that accepts everything.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { extensions, workspace } from 'vscode';
import type { Server } from './server.js';

/** The part of that extension's API that is used here. Both callbacks must be synchronous. */
export interface YamlApi {
  registerContributor(
    scheme: string,
    schemaOf: (resource: string) => string | undefined,
    contentOf: (schema: string) => string,
  ): boolean;
}

const fullSchema = 'inventory-script://schemas/inventory.json';
const openSchema = 'inventory-script://schemas/language-server.json';

/** Does nothing if the YAML extension is not installed. */
export async function contributeSchema(extensionPath: string, server: Server): Promise<void> {
  const api = await extensions.getExtension<YamlApi>('redhat.vscode-yaml')?.activate();
  api?.registerContributor(
    'inventory-script',
    (resource) => {
      if (!isInventory(resource)) return undefined;
      return ['starting', 'running'].includes(server.status().state) ? openSchema : fullSchema;
    },
    (schema) =>
      schema === fullSchema
        ? readFileSync(join(extensionPath, 'inventory.schema.json'), 'utf8')
        : '{}',
  );
}

function isInventory(resource: string): boolean {
  if (/\.inventory-script\.ya?ml$/.test(resource)) return true;
  const text =
    workspace.textDocuments.find(({ uri }) => uri.toString() === resource)?.getText() ?? '';
  if (/^(?:#!.*|plugin:[ \t]*["']?)inventory-script\b/m.test(text)) return true;
  // In Ansible's static format, `hosts` is not at the top level.
  return /\/inventory\.ya?ml$/.test(resource) && /^(?:hosts|include):/m.test(text);
}

/**
 * Finds secret sources that no service template and no variable uses. A template can request a
 * secret without naming a source, so `default` counts as used if there is any template or lookup. If a
 * template cannot be read, all sources count as used. Plays are not checked.
 */
import { diagnostic } from '../base/diagnostics/diagnostic.js';
import type { Service, Template } from '../inventory/model/inventory.js';
import { listRoleVars } from '../inventory/model/role-vars.js';
import { serviceFiles } from '../inventory/model/service-files.js';
import { variableLayers } from '../inventory/model/variable-layers.js';
import { pathFrom } from '../base/source/path-from.js';
import { plain, type Finding } from './finding.js';
import { filesOf, inventoryOf, type Linted } from './linted.js';
import { textsIn } from './texts.js';

export function findUnusedSecretSources(linted: Linted): Finding[] {
  const { secretSources, services } = inventoryOf(linted);
  const sources = [...secretSources.values()].filter(
    (source) => !linted.mayBeUsedElsewhere(source),
  );
  if (sources.length === 0) return [];
  const templates = [...services.values()].flatMap(templatesOf);
  const texts = templates.flatMap(
    (template) => template.inline?.value ?? readTemplate(linted, template) ?? [],
  );
  if (texts.length < templates.length) return [];
  const layers = [...variableLayers(filesOf(linted)), ...listRoleVars(inventoryOf(linted))];
  const variables = layers.flatMap((layer) => textsIn(layer));
  const searchedText = [...texts, ...variables].join('\n');
  if (searchedText.includes('inventory_secret_sources')) return [];
  const usesDefault = templates.length > 0 || searchedText.includes('inventory_script.core.secret');
  return sources
    .filter(
      ({ name }) =>
        !(name === 'default' && usesDefault) &&
        !new RegExp(`(?<![\\w-])${name}(?![\\w-])`).test(searchedText),
    )
    .map((secretSource) =>
      plain(
        diagnostic(
          'lint/unused-secret-source',
          secretSource,
          `secret source \`${secretSource.name}\` is unused: no service template or variable refers to it`,
          { help: 'remove it, unless plays use it' },
        ),
      ),
    );
}

function templatesOf({ components }: Service): readonly Template[] {
  return serviceFiles(components).flatMap(({ config }) => config.template ?? []);
}

function readTemplate({ read }: Linted, { file }: Template): string | undefined {
  return file === undefined ? undefined : read(pathFrom(file.span.source, file.value));
}

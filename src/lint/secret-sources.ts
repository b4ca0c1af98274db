/**
 * Finds secret sources that no service template and no variable uses. A template can request a
 * secret without naming a source, so `default` counts as used if there is any template or lookup. If a
 * template cannot be read, all sources count as used. Plays are not checked.
 */
import { diagnostic } from '../base/diagnostics/diagnostic.js';
import { listRoleVars } from '../inventory/model/role-vars.js';
import { variableLayers } from '../inventory/model/variable-layers.js';
import { plain, type Finding } from './finding.js';
import { filesOf, inventoryOf, type Linted, listServiceTemplates } from './linted.js';
import { textsIn } from './texts.js';
import { resolveDeclared } from '../base/source/path-from.js';

export function findUnusedSecretSources(linted: Linted): Finding[] {
  const { secretSources } = inventoryOf(linted);
  const sources = [...secretSources.values()].filter(
    (source) => !linted.mayBeUsedElsewhere(source),
  );
  if (sources.length === 0) return [];
  const templates = listServiceTemplates(linted);
  const texts = templates.flatMap(
    ({ inline, file }) => inline?.value ?? (file && linted.read(resolveDeclared(file))) ?? [],
  );
  if (texts.length < templates.length) return [];
  const layers = [...variableLayers(filesOf(linted)), ...listRoleVars(inventoryOf(linted))];
  const searchedText = [...texts, ...textsIn(layers)].join('\n');
  // This variable lists all sources, so whoever reads it may use any of them.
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

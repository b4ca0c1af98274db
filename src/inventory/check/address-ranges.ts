/** Warns about a range in a variable such as `ansible_host`, where nothing expands it. */
import { holdsTemplate } from '@inventory-script/jinja/template-markers';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { isAddressRange } from '../model/build-hosts.js';
import { connectionPlugins } from '../model/connection.js';
import { expandRange } from '../model/host-range.js';
import type { FileDefinitions } from '../model/inventory.js';
import { safeName } from '../model/safe-name.js';
import { variableLayers } from '../model/variable-layers.js';
import { isSensitive } from '../../base/secrecy/secrecy.js';
import { pluginOptions } from './variables.js';

const addressVariables: ReadonlySet<string> = new Set(
  Object.values(connectionPlugins).flatMap(({ address }) => address),
);

export function findAddressRanges(files: readonly FileDefinitions[]): Diagnostic[] {
  const diagnostics: Diagnostic[] = [];
  for (const { entries } of [...variableLayers(files), ...pluginOptions(files)])
    for (const { key, value } of entries) {
      if (value.kind !== 'string' || !key.startsWith('ansible') || isSensitive(value)) continue;
      if (!addressVariables.has(safeName(key)) || !isRange(value.value)) continue;
      diagnostics.push(
        diagnostic(
          'check/range-in-variable',
          value,
          `a range is not expanded in \`${key}\`, so each host gets the text \`${value.value}\` as its address`,
          { help: `write \`transport: {host: "${value.value}"}\` on the range of hosts instead` },
        ),
      );
    }
  return diagnostics;
}

function isRange(address: string): boolean {
  return isAddressRange(address) && !holdsTemplate(address) && expandRange(address).ok;
}

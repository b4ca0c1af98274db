/**
 * Fixtures as folders: `fixtures/<kind>/<case>/inventory.yaml` (and what it names) with the expected output beside
 * it. `UPDATE_GOLDEN=1` rewrites expectations; a missing one fails.
 */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { emitList } from '../src/ansible/output/list.js';
import { locateInventory } from '../src/cli/inventory/locate.js';
import { compareInventories } from '../src/diff/compare/compare.js';
import { composePage } from '../src/diff/output/compose-page.js';
import { renderText } from '../src/diff/output/render-text.js';
import type { Diagnostic } from '../src/base/diagnostics/diagnostic.js';
import { explainLeaves } from '../src/ansible/layers/fold.js';
import { explainText } from '../src/query/explain/explain-text.js';
import { layersOf } from '../src/ansible/layers/host-layers.js';
import { showJson } from '../src/query/show/show.js';
import { parsePath } from '../src/base/text/path-text.js';
import { resolvePath, validatePath } from '../src/inventory/pipeline.js';
import { reviewOf, sideOf } from './support/diff/diff-sides.js';
import {
  expectGolden,
  fixtureFolder,
  readRequest,
  systemIn,
  formatDiagnostics,
} from './support/golden.js';

/** Produces the output for each kind of fixture. `{here}` replaces the fixture's folder. */
const kinds: Readonly<Record<string, (folder: string) => string>> = {
  diagnostics: (folder) => formatDiagnostics(validated(folder)),
  list: (folder) => [...emitList(resolved(folder), false)].join(''),
  show: (folder) => showJson(resolved(folder)),
  diff: difference,
  explain: (folder) => {
    const { paths = [] } = readRequest(folder);
    const inventory = resolvePath(systemIn(folder), join(folder, 'inventory.yaml')).resolved;
    return inventory.hosts
      .map((host) => {
        const layers = layersOf(host, inventory.inventory);
        const parts = [
          explainText(explainLeaves(layers, []), false),
          ...paths.map((path) => explainText(explainLeaves(layers, parsePath(path) ?? []), true)),
        ];
        return `== ${host.host.name}\n${parts.join('--\n')}`;
      })
      .join('');
  },
};

/** The output of `diff` for `old/` and `new/`. */
function difference(folder: string): string {
  const [old, now] = ['old', 'new'].map((side) => {
    const path = join(folder, side, 'inventory.yaml');
    const resolution = resolvePath(systemIn(folder), path);
    if (!resolution.valid)
      throw new Error(
        `the fixture does not resolve:\n${formatDiagnostics(resolution.diagnostics)}`,
      );
    return {
      side: sideOf(resolution),
      name: {
        kind: 'path' as const,
        name: path,
        commit: undefined,
        path: `${side}/inventory.yaml`,
        exists: true,
      },
    };
  });
  if (old === undefined || now === undefined) throw new Error('a fixture has two sides');
  return renderText(
    composePage(reviewOf(compareInventories(old.side, now.side), { old: old.name, new: now.name })),
    { paint: (_, text) => text },
  );
}

/** Returns the diagnostics of `validate`. The inventory is located as on the command line. */
function validated(folder: string): readonly Diagnostic[] {
  const system = systemIn(folder);
  const request = readRequest(folder);
  const located = locateInventory(system, {
    file: request.file ?? 'inventory.yaml',
    scriptPath: join(folder, 'script'),
  });
  return located.ok ? validatePath(system, located.value, request).diagnostics : [located.error];
}

function resolved(folder: string): ReturnType<typeof resolvePath>['resolved'] {
  const {
    resolved: value,
    diagnostics,
    valid,
  } = resolvePath(systemIn(folder), join(folder, 'inventory.yaml'), readRequest(folder));
  if (!valid) throw new Error(`the fixture does not resolve:\n${formatDiagnostics(diagnostics)}`);
  return value;
}

for (const [kind, output] of Object.entries(kinds)) {
  describe(`fixtures: ${kind}`, () => {
    for (const name of readdirSync(fixtureFolder(kind))) {
      it(name, () => {
        const folder = fixtureFolder(kind, name);
        expectGolden(
          join(folder, kind === 'list' || kind === 'show' ? 'expected.json' : 'expected.txt'),
          output(folder),
          folder,
        );
      });
    }
  });
}

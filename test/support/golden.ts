/** Golden files: output is compared with a committed file, which `UPDATE_GOLDEN=1` rewrites. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect } from 'chai';
import { version } from '../../src/base/platform/version.js';
import type { Diagnostic } from '../../src/base/diagnostics/diagnostic.js';
import { everything, type Selection } from '../../src/inventory/resolve/select.js';
import { nodeSystem, type System } from '../../src/base/platform/system.js';
import { formatLocation } from '../../src/base/source/position.js';
import { isNowhere } from '../../src/base/source/source.js';

const fixtures = fileURLToPath(new URL('../fixtures/', import.meta.url));

/** Stands for the current version in golden files, so that a release does not change them. */
const goldenVersion = '0.1.0';

/** The folder of a kind of fixture, or of one case. */
export function fixtureFolder(kind: string, name = ''): string {
  return join(fixtures, kind, name);
}

/** The real system, seen from `folder`: messages name files relative to it. */
export function systemIn(folder: string): System {
  return { ...nodeSystem, cwd: folder, env: {} };
}

/** `request.json` of a fixture: a selection, paths to explain, and the inventory if it is not `inventory.yaml`. */
export function readRequest(
  folder: string,
): Selection & { readonly paths?: readonly string[]; readonly file?: string } {
  const path = join(folder, 'request.json');
  return existsSync(path)
    ? { ...everything, ...(JSON.parse(readFileSync(path, 'utf8')) as object) }
    : everything;
}

/**
 * Compares `actual` with the golden file at `path`. `folder` is replaced with `{here}`, and the
 * folder-dependent part of definition names with `{digest}`.
 */
export function expectGolden(path: string, actual: string, folder: string): void {
  const text = actual
    .replaceAll(folder.replace(/\/$/, ''), '{here}')
    .replaceAll(`inventory-script ${version}`, `inventory-script ${goldenVersion}`)
    .replace(/\b(inventory_service_\w+_)[0-9a-f]{8}\b/g, '$1{digest}');
  if (process.env.UPDATE_GOLDEN === '1') writeFileSync(path, text);
  if (!existsSync(path))
    throw new Error(`${path} does not exist: run with UPDATE_GOLDEN=1 to create it, then read it`);
  expect(text).to.equal(readFileSync(path, 'utf8'));
}

/** Formats one diagnostic per line, with related locations and help on separate lines. */
export function formatDiagnostics(diagnostics: readonly Diagnostic[]): string {
  return diagnostics
    .map(({ severity, code, span, message, related, help }) => {
      const lines = [
        `${isNowhere(span) ? 'command line' : formatLocation(span)} ${severity} ${code}: ${message}`,
        `  at ${JSON.stringify(span.source.text.slice(span.start, span.end))}`,
        ...related.map((each) => `  ${formatLocation(each.span)} ${each.message}`),
        ...(help === undefined ? [] : [`  help: ${help}`]),
      ];
      return `${lines.join('\n')}\n`;
    })
    .join('');
}

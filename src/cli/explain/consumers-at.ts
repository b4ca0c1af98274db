/**
 * `explain --at` for an export: lists the references to it in all inventories below the working
 * directory.
 */
import type { ExportUse } from '../../diff/inventory/exports.js';
import type { LoadedInventory } from '../../inventory/pipeline.js';
import { pathAt } from '../../formats/yaml/path-at.js';
import type { System } from '../../base/platform/system.js';
import { counted } from '../../base/text/counted.js';
import { offsetAt, formatLocation, positionAt } from '../../base/source/position.js';
import type { Span } from '../../base/source/source.js';
import { joinEscaped } from '../../base/text/terminal.js';
import { findUses } from '../../diff/inventory/consumers.js';
import { openFiles } from '../../ansible/files/files.js';

/** An export of the inventory and the references to it, ordered by file and position. */
interface ExportConsumers {
  readonly name: string;
  readonly declaration: Span;
  readonly uses: readonly ExportUse[];
}

/** Undefined if there is no export at the position. */
export function consumersAt(
  system: System,
  { workspace }: LoadedInventory,
  path: string,
  position: { readonly line: number; readonly column: number | undefined },
): ExportConsumers | undefined {
  const real = system.realPath(path);
  const document = workspace.documents.find(({ source }) => system.realPath(source.path) === real);
  if (document?.root === undefined) return undefined;
  const offset = offsetAt(document.source, position.line, position.column);
  const [section, exported] = offset === undefined ? [] : pathAt(document.root, offset);
  if (section?.key !== 'exports' || exported?.entry === undefined) return undefined;
  const { key: name } = exported.entry;
  const uses = findUses(openFiles(system), { folders: ['.'], tree: undefined }, workspace.path);
  return {
    name,
    declaration: exported.entry,
    uses: uses.ok ? uses.value.filter((use) => use.exported === name) : [],
  };
}

export function consumersText({ name, declaration, uses }: ExportConsumers): string {
  const count = `${counted(uses.length, 'reference')} below the working directory`;
  return joinEscaped([
    `${formatLocation(declaration)}  export ${name}: ${count}`,
    ...uses.map(({ reference, span }) => `${formatLocation(span)}  ${reference}`),
  ]);
}

/** `{"place", "kind": "export", "name", "consumers": [{"reference", "place"}]}` */
export function consumersJson({ name, declaration, uses }: ExportConsumers): string {
  const positionData = ({ source, start }: Span): object => ({
    file: source.path,
    ...positionAt(source, start),
  });
  const data = {
    place: positionData(declaration),
    kind: 'export',
    name,
    consumers: uses.map(({ reference, span }) => ({ reference, place: positionData(span) })),
  };
  return `${JSON.stringify(data, null, 2)}\n`;
}

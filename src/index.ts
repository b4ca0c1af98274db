/**
 * The library: `import { loadInventory, resolveHosts, nodeSystem } from 'inventory-script'`.
 * Functions do all I/O through the `System` passed to them. They never throw on invalid input;
 * problems are returned as diagnostics. They are synchronous, except that `loadApplied` and
 * `resolveApplied` return a promise if upstream states must be read. See `docs/library.md`.
 */
import { formatLocation } from './source/position.js';
import type { Span } from './source/source.js';

export { emitHost, emitList } from './ansible/list.js';
export type { Declarations } from './check/types.js';
export { describeCode, urlOfCode } from './diagnostics/catalogue.js';
export type { CodeDescription, Example } from './diagnostics/code-description.js';
export type { Code, Severity } from './diagnostics/codes.js';
export type { FormerCode } from './diagnostics/former-codes.js';
export { libraryCodes as codes } from './diagnostics/library-codes.js';
export {
  hasErrors,
  inFileOrder,
  type Diagnostic,
  type Outcome,
  type Related,
} from './diagnostics/diagnostic.js';
export { renderGithub } from './diagnostics/render-github.js';
export { renderJson } from './diagnostics/render-json.js';
export { renderSarif, type SarifOptions } from './diagnostics/render-sarif.js';
export { renderText } from './diagnostics/render-text.js';
export { isOrdinaryInventory } from './discover/ordinary-sources.js';
export type { Workspace } from './load/load.js';
export type { Host, HostDefinition, Inventory, Service, Tag } from './model/inventory.js';
export {
  loadApplied,
  loadInventory,
  resolveApplied,
  resolveHosts,
  resolvePath,
  validatePath,
  type LoadedInventory,
  type Resolution,
} from './pipeline.js';
export {
  explainLeaves,
  type Contribution,
  type Leaf,
  type Loser,
  type LossReason,
} from './query/explain/explain.js';
export { explainJson, explainText } from './query/explain/explain-text.js';
export { layersOf, type Layer } from './query/explain/layers.js';
export { showJson } from './query/show/show.js';
export { parsePath, pathText } from './text/path-text.js';
export type { ResolvedHost, ResolvedInventory } from './resolve/resolve.js';
export { everything, type Selection } from './resolve/select.js';
export type { Node } from './syntax/node.js';
export { nodeSystem, type System } from './platform/system.js';
export { formatLocation, positionAt, type Position } from './source/position.js';
export type { Source, Span } from './source/source.js';
export type { DeclaredVariable, DeclaredVariables } from './types/declared-variables.js';
export { typeToSchema, type JsonSchema } from './types/schema.js';
export { typeText, type Type } from './types/type.js';

/** @deprecated Use `formatLocation`. */
export const placeOf: (span: Span) => string = formatLocation;

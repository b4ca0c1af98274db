/**
 * The library: `import { loadInventory, resolveHosts, nodeSystem } from 'inventory-script'`.
 * Functions do all I/O through the `System` passed to them. They never throw on invalid input;
 * problems are returned as diagnostics. They are synchronous, except that `loadApplied` and
 * `resolveApplied` return a promise if upstream states must be read. See `docs/library.md`.
 */
export { emitHost, emitList } from './ansible/output/list.js';
export type { Declarations } from './inventory/check/types.js';
export { describeCode, urlOfCode } from './base/diagnostics/catalogue.js';
export type { CodeDescription, Example } from './base/diagnostics/code-description.js';
export { codes, type Code, type Severity } from './base/diagnostics/codes.js';
export {
  hasErrors,
  inFileOrder,
  type Diagnostic,
  type Outcome,
  type Related,
} from './base/diagnostics/diagnostic.js';
export { renderGithub } from './base/diagnostics/render-github.js';
export { renderJson } from './base/diagnostics/render-json.js';
export { renderSarif, type SarifOptions } from './base/diagnostics/render-sarif.js';
export { renderText } from './base/diagnostics/render-text.js';
export { isOrdinaryInventory } from './ansible/environments/find-environment.js';
export { findInventoryFormats } from './analysis/discover/inventory-formats.js';
export type { Workspace } from './inventory/load/load.js';
export type { Host, HostDefinition, Inventory, Service, Tag } from './inventory/model/inventory.js';
export {
  loadApplied,
  loadInventory,
  resolveApplied,
  resolveHosts,
  resolvePath,
  validateStrictly as validatePath,
  type LoadedInventory,
  type Resolution,
} from './inventory/pipeline.js';

export {
  explainLeaves,
  type Contribution,
  type Leaf,
  type Loser,
  type LossReason,
} from './ansible/layers/fold.js';
export { explainJson, explainText } from './query/explain/explain-text.js';
export { layersOf, type Layer } from './ansible/layers/host-layers.js';
export { showJson } from './query/show/show.js';
export { parsePath, pathText } from './base/text/path-text.js';
export type { ResolvedHost, ResolvedInventory } from './inventory/resolve/resolve.js';
export { everything, type Selection } from './inventory/resolve/select.js';
export type { Node } from './formats/yaml/node.js';
export { findRoute } from './base/platform/network-route.js';
export { nodeSystem, type System } from './base/platform/system.js';
export { formatLocation, positionAt, type Position } from './base/source/position.js';
export type { Source, Span } from './base/source/source.js';
export type { DeclaredVariable, DeclaredVariables } from './inventory/types/declared-variables.js';
export { typeToSchema, type JsonSchema } from './inventory/types/schema.js';
export { typeText, type Type } from './inventory/types/type.js';

/**
 * Loads what commands need to work on an inventory's own state: its exports, and the location of
 * the state.
 */
import { fail, ok, type Result } from '../../base/data/result.js';
import { checkState } from '../../inventory/check/state.js';
import { withoutSecrets, type Secrets } from '../../base/diagnostics/conceal.js';
import {
  type Outcome,
  diagnostic,
  hasErrors,
  type Diagnostic,
} from '../../base/diagnostics/diagnostic.js';
import { createFileStore } from '../../inventory/load/file-store.js';
import { readDeclarations } from '../../inventory/load/read-declarations.js';
import type { Inventory } from '../../inventory/model/inventory.js';
import { secretSpansOf } from '../../inventory/model/secret-spans.js';
import {
  inReadingOrder,
  loadApplied,
  loadInventory,
  type LoadedInventory,
  type AppliedOptions,
} from '../../inventory/pipeline.js';
import { spanConcealer } from '../../base/secrecy/secret-sources.js';
import {
  locationOfState,
  stateDeclarationOf,
  type StateDeclaration,
} from '../../inventory/state/declaration.js';
import { unknownIn } from '../../inventory/state/nodes.js';
import type { PublishableExport } from '../../inventory/state/publish.js';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { commandFor, type CommandFor } from '../../base/text/own-command.js';
import { startOf, type Source } from '../../base/source/source.js';
import { resolveDeclared } from '../../base/source/path-from.js';
import {
  changeState,
  planChange,
  type ChangeRequest,
  type StateChange,
} from '../../inventory/state/change-state.js';

export interface OwnState {
  readonly declared: readonly PublishableExport[];
  readonly declaration: StateDeclaration;
  /** One warning for each upstream that has not been applied. */
  readonly notApplied: readonly Diagnostic[];
  /** The secrets to redact in diagnostics about the exports. */
  readonly secrets: Secrets;
}

/**
 * Loads the exports and the state declaration of an inventory, or returns its diagnostics if it has
 * errors. With `applied`, the states of upstreams are read; with `declared`, they are not. Passing
 * options implies `applied`, and their `drafts` replace the stored states at the same locations.
 */
export async function openOwnState(
  system: System,
  path: string,
  mode: 'applied' | 'declared' | AppliedOptions,
  command: CommandFor,
): Promise<Result<OwnState, readonly Diagnostic[]>> {
  const { value: loaded, diagnostics } =
    mode === 'declared'
      ? loadInventory(system, path)
      : await loadApplied(system, path, system, mode === 'applied' ? {} : mode);
  const { files, documents, secrets } = loaded.workspace;
  const [file] = files;
  const source = documents[0]?.source;
  const declaration = file && source && stateDeclarationOf(file, startOf(source));
  if (declaration === undefined || hasErrors(diagnostics))
    return fail(inReadingOrder(loaded, diagnostics));
  return ok({
    declared: exportsOf(system, loaded, command),
    declaration: spanConcealer(secrets.spans)(declaration),
    secrets,
    notApplied: diagnostics.filter((diagnostic) => diagnostic.code === 'upstream/no-state'),
  });
}

/** Changes the state, or only plans the change. The diagnostics show none of the inventory's secrets. */
export async function changeOwnState<T>(
  system: System,
  { notApplied: warnings, secrets }: OwnState,
  request: ChangeRequest<T>,
  isDryRun: boolean,
): Promise<Outcome<StateChange<T> | undefined>> {
  const { value, diagnostics } = await (isDryRun ? planChange : changeState)(system, request);
  const causes = value === undefined ? warnings : [];
  return { value, diagnostics: withoutSecrets([...causes, ...diagnostics], secrets) };
}

/**
 * Finds the state declaration of an inventory, even if the rest has errors. Returns diagnostics if
 * the declaration itself is unreadable or invalid.
 */
export function findOwnState(
  system: System,
  path: string,
): Result<StateDeclaration, readonly Diagnostic[]> {
  const { value: files, diagnostics } = readDeclarations(createFileStore(system), path);
  const [file] = files;
  const faults = checkState(file);
  const source: Source = file?.exports[0]?.source ?? {
    path,
    name: displayName(system, path),
    text: '',
  };
  const declaration = file && stateDeclarationOf(file, startOf(source));
  const spans = secretSpansOf(files);
  return declaration === undefined || faults.length > 0
    ? fail(withoutSecrets([...diagnostics, ...faults], { spans, texts: new Set() }))
    : ok(spanConcealer(spans)(declaration));
}

/** The diagnostic for a missing state; `command` creates command lines for this inventory. */
export function notApplied(
  system: System,
  path: string,
  declaration: StateDeclaration,
  command: CommandFor,
): Diagnostic {
  const name = displayName(system, path);
  const help =
    declaration.type === 'terraform'
      ? 'apply it with Terraform or OpenTofu first'
      : `run \`${command('apply')}\` first`;
  return diagnostic(
    'state/not-applied',
    declaration,
    `\`${name}\` has not been applied yet: no state exists at \`${locationOfState(declaration)}\``,
    { help },
  );
}

function exportsOf(
  system: System,
  { inventory, exports }: LoadedInventory,
  command: CommandFor,
): readonly PublishableExport[] {
  return exports.map((ownExport) => ({
    ...ownExport,
    waits: ownExport.value && waitsOf(system, inventory, ownExport.value, command),
  }));
}

/** Explains why a value is unknown, and which upstreams must be applied first. */
function waitsOf(
  system: System,
  { upstreams }: Inventory,
  value: NonNullable<PublishableExport['value']>,
  command: CommandFor,
): PublishableExport['waits'] {
  const references = [
    ...new Map(
      unknownIn(value).flatMap((unknown) =>
        unknown.references.map((reference) => [reference.name, reference.reason] as const),
      ),
    ),
  ];
  if (references.length === 0) return undefined;
  const referencePaths = references.map(([name]) => name.split(/[.[]/));
  const commands = upstreams.flatMap(({ name, directory }) => {
    const exports = referencePaths.flatMap(([upstream, exported]) =>
      upstream === name && exported !== undefined ? [`\`--set ${exported}=…\``] : [],
    );
    if (directory === undefined || exports.length === 0) return [];
    const folder = displayName(system, resolveDeclared(directory));
    return [
      `\`${commandFor(folder)('apply')}\` (with ${[...new Set(exports)].join(' ')} for values that are not in the inventory)`,
    ];
  });
  return {
    reason: references.map(([name, reason]) => `\`${name}\` is not known: ${reason}`).join('; '),
    help: `run ${commands.join(' and ')} first, or \`${command('apply --all')}\``,
  };
}

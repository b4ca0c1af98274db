/**
 * Collects the types and variables declared in all files. Types come first, since variables refer
 * to them. Defining a name twice is an error, even in different files.
 * Loads late: only inventories with declared types or variables need it.
 */
import { diagnostic, type Diagnostic, type Outcome } from '../../base/diagnostics/diagnostic.js';
import type { Span } from '../../base/source/source.js';
import type { FileDefinitions } from '../model/inventory.js';
import { variableLayers } from '../model/variable-layers.js';
import { unknownNameHelp } from '../../formats/yaml/advice.js';
import type { Entry } from '../../formats/yaml/node.js';
import { declareTypes, type DeclaredTypes } from '../types/declare.js';
import { parseVariables, type DeclaredVariables } from '../types/declared-variables.js';
import type { TypeScope } from '../types/parse-text.js';

export interface Declarations {
  readonly types: DeclaredTypes;
  readonly variables: DeclaredVariables;
}

/**
 * Parses and checks `types` and `variables`; `outer` has the types of upstreams. If a file is
 * missing, unknown types and undeclared variables are not reported.
 */
export function checkTypes(
  files: readonly FileDefinitions[],
  complete: boolean,
  outer?: TypeScope,
): Outcome<Declarations> {
  const definitions = files.flatMap((file) => file.types);
  const types = declareTypes(definitions, outer);
  const variables = parseVariables(
    files.flatMap((file) => file.variables),
    types.value,
  );
  const diagnostics = [
    ...repeatedTypes(definitions),
    ...types.diagnostics,
    ...variables.diagnostics,
  ];
  return {
    value: { types: types.value, variables: variables.value },
    diagnostics: complete
      ? [...diagnostics, ...undeclared(files, variables.value)]
      : diagnostics.filter((diagnostic) => diagnostic.code !== 'types/unknown-type'),
  };
}

function repeatedTypes(definitions: readonly Entry[]): Diagnostic[] {
  const first = new Map<string, Entry>();
  return definitions.flatMap((definition) => {
    const before = first.get(definition.key);
    if (before === undefined) first.set(definition.key, definition);
    return before === undefined
      ? []
      : [
          diagnostic(
            'check/duplicate-definition',
            definition,
            `the type \`${definition.key}\` is defined twice`,
            { related: [{ span: before, message: 'first defined here' }] },
          ),
        ];
  });
}

/** With `"*": false`, every variable of every layer must be declared; each name is reported once. */
function undeclared(
  files: readonly FileDefinitions[],
  { variables, closedBy }: DeclaredVariables,
): Diagnostic[] {
  if (closedBy === undefined) return [];
  const declared = new Set(variables.map((variable) => variable.keys[0]));
  const reported = new Set<string>();
  const diagnostics: Diagnostic[] = [];
  for (const layer of variableLayers(files)) {
    for (const entry of layer.entries) {
      if (declared.has(entry.key) || reported.has(entry.key)) continue;
      reported.add(entry.key);
      diagnostics.push(reportUndeclared(entry, declared, closedBy));
    }
  }
  return diagnostics;
}

export function reportUndeclared(
  entry: Entry,
  declared: ReadonlySet<string>,
  closedBy: Span,
): Diagnostic {
  return diagnostic('check/undeclared-variable', entry, `undeclared variable \`${entry.key}\``, {
    related: [{ span: closedBy, message: 'undeclared variables are forbidden here' }],
    help: unknownNameHelp(entry.key, declared) ?? 'declare it below `variables`',
  });
}

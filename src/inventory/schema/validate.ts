/**
 * Validates one file against `inventory.schema.json` with ajv's compiled validator, and reports
 * each error at the offending key or value. Names are resolved later, in `inventory/check/`.
 */
import type { ErrorObject } from 'ajv';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { describeNode } from '../../formats/yaml/describe-node.js';
import type { Node } from '../../formats/yaml/node.js';
import type { FileKind } from './locate.js';
import { roleAt, rootRoles, serviceRoles, type FieldRole } from './field-roles.js';
import { validateSections } from './validate-sections.js';
import { toPlain, type Plain } from './plain.js';
import * as validators from './inventory-validator.generated.js';
import { describeErrors } from './describe-errors.js';

/** The rarely used sections, whose validator is loaded on demand. */
const { lateSections, topLevelFields } = validators;

/** Returns all schema errors in one file. */
export function validateShape(root: Node, kind: FileKind): Diagnostic[] {
  if (root.kind !== 'map') {
    return [
      diagnostic(
        'schema/wrong-type',
        root,
        `expected a map at the top of the file, got ${describeNode(root)}`,
      ),
    ];
  }
  const roles = kind === 'service_file' ? serviceRoles : rootRoles;
  const errors = runValidators(toPlain(root, roles), kind);
  const diagnostics = errors.length === 0 ? [] : describeErrors(root, kind, errors);
  if (!root.source.text.includes('!vault')) return diagnostics;
  const reportedOffsets = new Set(diagnostics.map((diagnostic) => diagnostic.span.start));
  return [
    ...diagnostics,
    ...misplacedVaults(root, '', roles, []).filter(
      (error) => !reportedOffsets.has(error.span.start),
    ),
  ];
}

function runValidators(data: Plain, kind: FileKind): readonly ErrorObject[] {
  const validate = validators[kind];
  const errors = validate(data) ? [] : (validate.errors ?? []);
  const late = lateSectionsOf(data as Readonly<Record<string, Plain>>, kind);
  return late === undefined ? errors : [...errors, ...validateSections(late)];
}

/** Picks out the sections that need the on-demand validator; undefined if there are none. */
function lateSectionsOf(
  data: Readonly<Record<string, Plain>>,
  kind: FileKind,
): Readonly<Record<string, Plain>> | undefined {
  const sections = lateSections.flatMap((name) =>
    Object.hasOwn(data, name) && topLevelFields[kind].includes(name)
      ? [[name, data[name] ?? null] as const]
      : [],
  );
  return sections.length === 0 ? undefined : Object.fromEntries(sections);
}

/**
 * Reports `!vault` values outside variables and connection settings. Names, paths and references
 * must be readable.
 */
function misplacedVaults(
  node: Node,
  key: string,
  role: FieldRole | undefined,
  diagnostics: Diagnostic[],
): Diagnostic[] {
  if (role === 'variables' || role === 'options' || role === 'free') return diagnostics;
  if (node.kind === 'vault' && role !== 'setting') {
    diagnostics.push(
      diagnostic(
        'schema/wrong-type',
        node,
        `\`${key}\` cannot be a \`!vault\` value: inventory-script must be able to read it`,
      ),
    );
  } else if (node.kind === 'list') {
    for (const item of node.items) misplacedVaults(item, key, roleAt(role, '*'), diagnostics);
  } else if (node.kind === 'map') {
    for (const entry of node.entries)
      misplacedVaults(entry.value, entry.key, roleAt(role, entry.key), diagnostics);
  }
  return diagnostics;
}
